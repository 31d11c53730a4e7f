# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change goes through CI: drift, a stale plan, the approved plan, and the report of the result. The tests depend on their order."""

import json
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines
from stories.playing import Ansible, Run

PASSWORD, KEY = "reviewed-password", "reviewed-key"
LABEL = "<script>alert(1)</script>{{ 7 * 191 }}"
TAGS = ("--tags", "networks,services,stacks")


def inventory(password: str = PASSWORD, key: str = KEY) -> dict[str, Any]:
    """In place of the services of the lab, which stay in the swarm."""
    service = {"name": "review", "image": "meshwork-lab:1", "env": {"PASSWORD": password}, "secrets": ["review_key"], "networks": ["back"]}
    return {"swarm_services": [service], "swarm_secrets": [{"name": "review_key", "content": key}]}


def site(ansible: Ansible, folder: Path, variables: dict[str, Any], *arguments: str) -> Run:
    (folder / "variables.json").write_text(json.dumps(variables))
    return ansible.playbook("site.yml", "-e", f"@{folder}/variables.json", *arguments)


@pytest.fixture(scope="module")
def folder(cluster: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    yield tmp_path_factory.mktemp("review")
    cleanup = "docker service rm review; docker secret rm review_key; docker node update --label-rm note node2"
    cluster.shell(cluster.manager, cleanup, check=False)


@pytest.mark.usefixtures("unchanged")
def test_drift_fails_and_is_no_error(ansible: Ansible, folder: Path) -> None:
    options = ("--check", "--diff", "-e", "site_fail_on_changes=true", "-e", f"site_plan_markdown_path={folder}/plan.md", *TAGS)
    broken = site(ansible, folder, {"swarm_services": [{"name": "review", "replicas": "many"}]}, *options)
    assert (broken.returncode, broken.plan["status"], "Drift" in broken.output) == (2, "error", False), broken.output
    drift = site(ansible, folder, inventory(), *options)
    assert (drift.refused().partition(":")[0], drift.plan["status"]) == ("Drift", "changes")
    assert drift.shows("In the swarm, but not in the inventory: services agent, api, web"), drift.output
    assert not {"front", "back", "ingress"} & {each["name"] for each in drift.plan["unlisted"]}
    (folder / "plan.json").write_text(json.dumps(drift.plan))
    text = (folder / "plan.md").read_text()
    assert "+ swarm: create service review" in text and '"PASSWORD": "(hidden)"' in text
    assert [each for each in (PASSWORD, KEY) if each in text + json.dumps(drift.plan) + drift.output] == []


@pytest.mark.usefixtures("unchanged")
def test_a_plan_with_other_hidden_values_is_refused(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    stale = site(ansible, folder, inventory("other-password", "other-key"), "-e", f"site_approved_plan={folder}/plan.json", *TAGS)
    first, *differences = stale.refused().splitlines()
    assert (first.partition(":")[0], stale.plan["status"]) == ("Stale plan", "stale")
    assert len(differences) == 2 and all("with other values, which can be hidden ones" in line for line in differences), differences
    assert "other-" not in stale.output and "review_key" not in cluster.shell(cluster.manager, "docker secret ls")


def test_the_approved_plan_is_applied(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    site(ansible, folder, inventory(), "-e", f"site_approved_plan={folder}/plan.json", *TAGS).succeeded()
    node, container = cluster.container("review")
    shown = cluster.shell(node, f"docker exec {container} sh -c 'echo $PASSWORD; cat /run/secrets/review_key'")
    assert shown.split() == [PASSWORD, KEY]


def test_the_report_shows_the_swarm_without_a_secret(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    cluster.shell(cluster.manager, f"docker node update --label-add 'note={LABEL}' node2")
    files = {"report_path": "swarm.html", "verify_junit_path": "verify.xml", "doctor_junit_path": "doctor.xml"}
    ansible.playbook("report.yml", "-e", json.dumps({name: str(folder / file) for name, file in files.items()})).succeeded()
    page = (folder / "swarm.html").read_text()
    names = cluster.shell(cluster.manager, "docker service ls --format '{{.Name}}'; docker node ls --format '{{.Hostname}}'").split()
    expected = [*(f"<b>{name}</b>" for name in names), "10.20.2.0/24", "8080/tcp", "root CA", "No problems found"]
    assert [each for each in expected if each not in page] == []
    assert "note=&lt;script&gt;alert(1)&lt;/script&gt;{{ 7 * 191 }}" in page
    assert [each for each in (PASSWORD, KEY, "SWMTKN", "-----BEGIN", "scrypt", "<script") if each in page] == []
    for suite in (ET.parse(folder / name).getroot() for name in ("verify.xml", "doctor.xml")):
        assert len(list(suite.iter("testcase"))) >= 4 and not list(suite.iter("failure"))


@pytest.mark.usefixtures("unchanged")
def test_changes_of_hosts_are_planned_the_same_twice(ansible: Ansible, folder: Path) -> None:
    def variables(password: str) -> dict[str, Any]:
        daemon = {"log-driver": "splunk", "log-opts": {"splunk-url": "https://splunk.example", "splunk-token": password}}
        return {"engine_daemon": daemon, "engine_allow_interruption": True, "swarm_published": [{"port": 8080, "sources": ["peers"]}]}

    reviewed = site(ansible, folder, variables(PASSWORD), "--check").succeeded()
    assert {"engine", "firewall"} <= set(reviewed.plan["roles"]) and PASSWORD not in json.dumps(reviewed.plan)
    (folder / "hosts.json").write_text(json.dumps(reviewed.plan))
    stale = site(ansible, folder, variables("other"), "--check", "-e", f"site_approved_plan={folder}/hosts.json")
    differences = stale.refused().splitlines()[1:]
    assert len(differences) == 1 and "daemon.json" in differences[0], differences
