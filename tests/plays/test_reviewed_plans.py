# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change goes through CI with the real modules: drift, a stale plan and the approved plan. No plan shows a hidden value."""

import base64
import json
from typing import Any, NamedTuple

import pytest

from plays.scenarios import TREE, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
PASSWORD, KEY = "reviewed-password", "reviewed-key"
BUILT = {
    "swarm_settings": {"default_addr_pool": ["10.30.0.0/16"]},
    "swarm_networks": [{"name": "back"}],
    "swarm_services": [{"name": "web", "image": "web:1"}],
}
TAGS = ("--tags", "networks,services,stacks")


class Reviewed(NamedTuple):
    """A run of site. `created` has the bodies of the services and secrets that it has created."""

    returncode: int
    output: str
    plan: dict[str, Any]
    markdown: str
    created: dict[str, Any]

    def shows(self, value: str) -> bool:
        return value in self.output + json.dumps(self.plan) + self.markdown


def with_service(password: str = PASSWORD, key: str = KEY) -> dict[str, Any]:
    service = {"name": "review", "image": "review:1", "env": {"PASSWORD": password}, "secrets": ["review_key"], "networks": ["back"]}
    return {**BUILT, "swarm_services": [service], "swarm_secrets": [{"name": "review_key", "content": key}]}


def with_host_settings(token: str) -> dict[str, Any]:
    daemon = {"log-driver": "splunk", "log-opts": {"splunk-url": "https://splunk.example", "splunk-token": token}}
    return {**BUILT, "engine_daemon": daemon, "engine_allow_interruption": True, "swarm_published": [{"port": 8080, "sources": ["peers"]}]}


def review(stage: Stage) -> dict[str, Reviewed]:
    runs = {}

    def play(name: str, variables: dict[str, Any], *arguments: str, approved: str = "") -> None:
        plan, markdown, start = stage.project / f"{name}.json", stage.project / f"{name}.md", len(stage.swarm.writes)
        files = {"site_plan_path": str(plan), "site_plan_markdown_path": str(markdown)}
        if approved:
            files["site_approved_plan"] = str(stage.project / f"{approved}.json")
        ended = stage.play("site", variables, "-e", json.dumps(files), *arguments)
        calls = [write.call for write in stage.swarm.writes[start:]]
        created = {call.path.split("/")[1]: call.body for call in calls if call.path in ("/services/create", "/secrets/create")}
        runs[name] = Reviewed(*ended, json.loads(plan.read_text()), markdown.read_text(), created)

    with stage.hosts(workers=()):
        stage.prepare("site", BUILT)
        for_drift = ("--check", "--diff", "-e", "site_fail_on_changes=true", *TAGS)
        play("broken", {**BUILT, "swarm_services": [{"name": "review", "replicas": "many"}]}, *for_drift)
        play("drift", with_service(), *for_drift)
        play("hosts", with_host_settings(PASSWORD), "--check")
        play("stale-hosts", with_host_settings("other-token"), "--check", approved="hosts")
        play("stale", with_service("other-password", "other-key"), *TAGS, approved="drift")
        play("approved", with_service(), *TAGS, approved="drift")
    return runs


@pytest.fixture(scope="module")
def runs() -> dict[str, Reviewed]:
    return play_scenario(TREE, review)


def differences(stale: Reviewed) -> list[str]:
    """Return the lines of a refusal that name the changes."""
    assert (stale.returncode, stale.plan["status"], stale.created, stale.shows("other-")) == (2, "stale", {}, False), stale.output
    return [line for line in stale.output.splitlines() if "with other values" in line or "only in the" in line]


def test_drift_fails_and_is_no_error(runs: dict[str, Reviewed]) -> None:
    broken, drift = runs["broken"], runs["drift"]
    assert (broken.returncode, broken.plan["status"], "Drift" in broken.output) == (2, "error", False), broken.output
    assert (drift.returncode, drift.plan["status"], "Drift" in drift.output, drift.created) == (2, "changes", True, {}), drift.output
    assert [each["name"] for each in drift.plan["unlisted"]] == ["web"]
    assert "In the swarm, but not in the inventory: service web" in drift.output
    assert "+ swarm: create service review" in drift.markdown and '"PASSWORD": "(hidden)"' in drift.markdown
    assert not drift.shows(PASSWORD) and not drift.shows(KEY)


def test_a_plan_with_other_hidden_values_is_refused(runs: dict[str, Reviewed]) -> None:
    lines = differences(runs["stale"])
    assert len(lines) == 2 and all("with other values" in line for line in lines), runs["stale"].output


def test_the_approved_plan_is_applied(runs: dict[str, Reviewed]) -> None:
    approved = runs["approved"]
    assert approved.returncode == 0, approved.output
    assert approved.created["services"]["TaskTemplate"]["ContainerSpec"]["Env"] == [f"PASSWORD={PASSWORD}"]
    assert base64.b64decode(approved.created["secrets"]["Data"]).decode() == KEY


def test_changes_of_hosts_are_planned_the_same_twice(runs: dict[str, Reviewed]) -> None:
    reviewed = runs["hosts"]
    assert reviewed.returncode == 0 and {"engine", "firewall"} <= set(reviewed.plan["roles"]), reviewed.output
    assert not reviewed.shows(PASSWORD)
    (line,) = differences(runs["stale-hosts"])
    assert "daemon.json" in line
