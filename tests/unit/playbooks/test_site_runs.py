# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module runs of the playbook site. Each one costs a host a second or two, and each different module costs the controller as much."""

import pytest

from . import conftest
from .conftest import CHANGED, Node, Play, Played

OBJECTS = {
    "swarm_networks": [{"name": "front"}],
    "swarm_services": [{"name": "web", "image": "nginx:1.27", "networks": ["front"]}],
}
OF_EACH_HOST = ["cluster_info", "_preflight_host", "_host_plan", "host", "firewall"]
"""The modules of a new host before it becomes a member."""


def runs(done: Played, host: str) -> list[str]:
    return [call.module for call in done.calls if call.host == host]


def first_site(play: Play, refusing: str = "", **changed: dict) -> Played:
    nodes = {"m1": Node("manager", swarm="", refusing=refusing), "w1": Node(swarm=""), "w2": Node(swarm="")}
    on_each_host = {"*": {}, "host": CHANGED, "firewall": CHANGED, **changed}
    on_manager = {"cluster": {"steps": [{"action": "init", "description": "create a swarm"}]}, "networks": CHANGED, "services": CHANGED}
    volumes = {"swarm_volumes": [{"name": "data"}]} if "volumes" in changed else {}
    return play("site", nodes, plans={"*": on_each_host, "m1": on_manager}, **OBJECTS, **volumes)


def test_the_module_runs_of_a_first_site(play: Play) -> None:
    """The simulated manager never becomes a live one, so the comparison of the ports after the services is missing here."""
    done = first_site(play)
    assert done.returncode == 0, done.output
    assert runs(done, "w1") == runs(done, "w2") == [*OF_EACH_HOST, "membership", "cluster_info"]
    assert runs(done, "m1") == [*OF_EACH_HOST, "cluster", "cluster_info", "cluster_info", "networks", "services"]


@pytest.mark.parametrize(("failing", "later"), [("host", "firewall"), ("networks", "services")])
def test_a_first_site_ends_with_its_first_failure(play: Play, failing: str, later: str) -> None:
    done = first_site(play, refusing=failing)
    assert done.returncode == 2, done.output
    assert "The host has refused." in done.text
    assert failing in runs(done, "m1")
    assert later not in runs(done, "m1")


def test_a_new_swarm_with_secrets_and_without_services_gets_its_networks(play: Play) -> None:
    on_manager = {"cluster": {"steps": [{"action": "init", "description": "create a swarm"}]}, "networks": CHANGED, "secrets": CHANGED}
    objects = {"swarm_networks": OBJECTS["swarm_networks"], "swarm_secrets": [{"name": "key", "content": "of-the-shop"}]}
    done = play("site", {"m1": Node("manager", swarm="")}, plans={"*": {"*": {}}, "m1": on_manager}, **objects)
    assert done.returncode == 0, done.output
    assert "networks" in runs(done, "m1")


def test_networks_do_not_pass_a_phase_that_is_before_the_services(play: Play) -> None:
    done = first_site(play, volumes=CHANGED)
    assert done.returncode == 0, done.output
    assert [module for module in runs(done, "m1") if module in ("networks", "volumes", "services")][:2] == ["networks", "volumes"]
    assert ("m1", "networks") in done.runs


def test_the_first_services_of_a_swarm_are_compared(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers
    no_services = {"failed": False, "check_results": {"answers": [], "remote_checks": [], "fingerprints": {}, "verified": True}}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "_answers": no_services})
    done = play("site", {"m1": Node("manager")}, plans={"*": {"*": {}, "services": CHANGED}}, **OBJECTS)
    assert done.returncode == 0, done.output
    assert runs(done, "m1")[-2:] == ["services", "_answers"]
    assert done.of("_answers")["m1"]["request"]["only_services"] == []


def test_a_converged_site_takes_two_module_runs_on_each_host_with_any_kind_of_object(play: Play) -> None:
    nodes = {"m1": Node("manager"), "m2": Node("manager"), "w1": Node()}
    contents = {"swarm_secrets": [{"name": "password", "content": "x"}], "swarm_configs": [{"name": "web", "content": "x"}]}
    done = play("site", nodes, plans={"*": {"*": {}}}, swarm_volumes=[{"name": "data"}], **contents, **OBJECTS)
    assert done.returncode == 0, done.output
    assert {host: runs(done, host) for host in nodes} == {host: ["cluster_info", "_host_plan"] for host in nodes}
