# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A build that its registry has deleted stops no task."""

import re
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import OPEN_ENGINE
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_status import read_builds, read_swarm
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.read_swarm import read_impact
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.status import Status, status_lines
from fakes.engine import Json
from fakes.module import Runner
from fakes.refusal import Refusal
from fakes.scheduling import SchedulingEngine
from fakes.week import run_on_running

TAG = "registry.example.org/notes:1"
NOTES = {"name": "notes", "image": TAG, "secrets": [{"source": "token"}]}
DEPLOY = "`ansible-playbook meshwork.swarm.service -e service=notes`"
LOGIN = {"server": "registry.example.org", "username": "ci", "password": "planted-password"}


class Notes:
    """The service notes on node1. The other two nodes have never run it."""

    def __init__(self, run: Runner) -> None:
        self.run, self.engine = run, SchedulingEngine.with_three_nodes()
        self.registry = self.engine.distribution
        self.registry.builds[TAG] = "one"
        assert not self.rotate("first")["failed"] and not self.deploy()["failed"]
        self.first = self.image()

    def deploy(self, follows: bool = False, **changes: object) -> Json:
        options = {"services": [{**NOTES, **changes}], "wait_timeout": 20, "_compare_tags": follows}
        return self.run("services", self.engine, options)

    def rotate(self, content: str, **options: object) -> Json:
        return self.run("secrets", self.engine, {"secrets": [{"name": "token", "content": content}], **options})

    def image(self) -> str:
        (service,) = self.engine.get("/services")
        return str(service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"])

    def clean_up(self) -> None:
        self.registry.builds[TAG] = "two"
        self.registry.missing.add(self.first)

    def keep_on_the_manager(self) -> None:
        self.engine.images[self.first] = {"Id": "sha256:first"}

    def set_nodes(self, availability: str, *names: str) -> Json:
        return self.run("nodes", self.engine, {"nodes": [{"name": name, "availability": availability} for name in names]})


@pytest.fixture
def notes(run_module: Runner) -> Notes:
    return Notes(run_module)


WAYS = {
    "update": lambda notes: notes.deploy(env={"VERSION": "3"}),
    "move": lambda notes: notes.deploy(placement={"constraints": ["node.hostname == node3"]}),
    "scale": lambda notes: notes.run("services", notes.engine, {"services": [{"name": "notes", "replicas": 3}]}),
    "restart": lambda notes: run_on_running(notes.run, notes.engine, "restart", "service", "notes"),
    "secret": lambda notes: notes.rotate("second"),
}


@pytest.mark.parametrize("way", WAYS)
def test_new_tasks_are_refused_and_the_advised_deploy_gets_through(notes: Notes, way: str) -> None:
    notes.clean_up()
    starts = len(notes.engine.starts)
    result = WAYS[way](notes)
    assert result["failed"] and "node3" in result["msg"] and DEPLOY in result["msg"]
    assert len(notes.engine.starts) == starts
    assert not notes.deploy(follows=True)["failed"] and notes.image() != notes.first
    assert not WAYS[way](notes)["failed"]


def test_an_entry_that_no_playbook_of_ours_has_gets_through_with_the_advised_digest(notes: Notes) -> None:
    notes.clean_up()
    (image,) = re.findall(r"in a play or a role, write `image: (\S+)`", WAYS["update"](notes)["msg"])
    assert not notes.deploy(image=image, env={"VERSION": "3"})["failed"]
    assert notes.image() == image != notes.first


@pytest.mark.parametrize("way", ["update", "scale", "restart", "secret"])
@pytest.mark.parametrize("case", ["only the tag has moved", "the registry is down", "no other node takes tasks"])
def test_a_build_that_is_not_known_to_be_missing_is_no_obstacle(notes: Notes, way: str, case: str) -> None:
    notes.registry.builds[TAG] = "two"
    if case == "the registry is down":
        notes.registry.error = Refusal(500, "connection refused")
    if case == "no other node takes tasks":
        notes.clean_up()
        notes.set_nodes("pause", "node2", "node3")
    assert not WAYS[way](notes)["failed"] and notes.image() == notes.first


@pytest.mark.parametrize("way", ["update", "restart", "secret"])
def test_an_ended_task_does_not_prove_that_its_node_has_the_build(notes: Notes, way: str) -> None:
    tasks = notes.engine.managed().tasks
    (running,) = [task for task in tasks if task["Status"]["State"] == "running"]
    for node in notes.engine.get("/nodes"):
        ended = {"ID": f"ended{node['ID']}", "NodeID": node["ID"], "DesiredState": "shutdown"}
        tasks.insert(0, {**running, **ended, "Status": {**running["Status"], "State": "shutdown"}})
    notes.clean_up()
    assert DEPLOY in WAYS[way](notes)["msg"]


def test_a_build_that_its_registry_blocks_is_lost(notes: Notes) -> None:
    notes.registry.error = Refusal(500, "unknown: current image with 3 vulnerabilities cannot be pulled due to configured policy")
    message = WAYS["restart"](notes)["msg"]
    assert "3 vulnerabilities" in message and "Allow this build in the registry" in message


def test_the_replacement_of_a_network_is_refused_before_its_first_step(notes: Notes) -> None:
    notes.run("networks", notes.engine, {"networks": [{"name": "back"}]})
    assert not notes.deploy(networks=[{"name": "back"}])["failed"]
    options = {"networks": [{"name": "back", "internal": True, "replace": "rolling"}]}
    assert not notes.run("networks", notes.engine, options, check=True)["failed"]
    notes.clean_up()
    result = notes.run("networks", notes.engine, options)
    assert DEPLOY in result["msg"] and not result["changed"]


def test_an_unchanged_run_asks_no_registry(notes: Notes) -> None:
    notes.clean_up()
    notes.registry.asked.clear()
    assert not notes.deploy()["changed"] and not notes.rotate("first")["changed"]
    assert notes.registry.asked == []


def test_the_rotation_asks_with_the_logins_of_the_inventory(notes: Notes) -> None:
    notes.clean_up()
    notes.registry.passwords = {LOGIN["password"]}
    result = notes.rotate("second", _registries=[LOGIN])
    assert DEPLOY in result["msg"] and "planted" not in str(result)


def test_the_refusal_of_a_rollback_first_names_a_way_to_the_earlier_build(notes: Notes) -> None:
    notes.keep_on_the_manager()
    notes.clean_up()
    notes.deploy(follows=True)
    message = run_on_running(notes.run, notes.engine, "rollback", "service", "notes")["msg"]
    assert message.index("set the availability of node2") < message.index("set another `image`") and "newest build" not in message
    notes.set_nodes("pause", "node2", "node3")
    assert not run_on_running(notes.run, notes.engine, "rollback", "service", "notes")["failed"]
    assert notes.image() == notes.first


def test_a_release_that_runs_and_has_failed_its_checks_returns_to_a_lost_build(notes: Notes) -> None:
    notes.keep_on_the_manager()
    notes.clean_up()
    # a playbook judges the ports after the module, and only then verifies the release
    passed = {"name": "check /health of service notes", "service": "notes", "node": "node1", "state": "passed", "is_check": True}
    options = {"services": [NOTES], "_compare_tags": True, "_noted": [passed]}
    assert notes.run("services", notes.engine, options)["changed"]
    result = run_on_running(notes.run, notes.engine, "rollback", "service", "notes")
    assert not result["failed"], result["msg"]
    assert notes.image() == notes.first


def test_a_service_that_is_down_returns_to_a_lost_build(notes: Notes) -> None:
    notes.clean_up()
    notes.engine.managed().failing["registry.example.org/notes:2"] = 1
    assert notes.deploy(image="registry.example.org/notes:2")["failed"]
    assert not run_on_running(notes.run, notes.engine, "rollback", "service", "notes")["failed"]
    assert notes.image() == notes.first


@pytest.mark.parametrize(("node", "is_allowed"), [("node1", False), ("node1", True), ("node2", False)])
def test_the_drain_of_a_reboot_is_an_interruption_if_it_moves_a_task(notes: Notes, node: str, is_allowed: bool) -> None:
    notes.clean_up()
    (node_id,) = [each["ID"] for each in notes.engine.get("/nodes") if each["Description"]["Hostname"] == node]
    params = {"batches": [[node_id]], "away": "restart", "resumed": [], "undrained": [], "storage": {}, "allow_interruption": is_allowed}
    result = read_impact(SimpleNamespace(params={**params, "docker_host": "tcp://127.0.0.1:9", "timeout": 1, OPEN_ENGINE: notes.engine}))
    assert (DEPLOY in str(result["problems"])) == (node == "node1" and not is_allowed)
    assert ("no longer has its build" in str(result["downtimes"])) == is_allowed


def test_a_drain_of_the_inventory_needs_consent_if_it_moves_a_task_with_a_lost_build(notes: Notes) -> None:
    def drain(node: str, keeps_services: bool = True) -> Json:
        options = {"nodes": [{"name": node, "availability": "drain"}], "_site": {"keeps_services": keeps_services}}
        return notes.run("nodes", notes.engine, options, check=True)

    assert not drain("node1")["failed"]
    notes.clean_up()
    message = drain("node1")["msg"]
    assert message.index(DEPLOY) < message.index("swarm_allow_interruption") and "set the availability" not in message
    assert not drain("node2")["failed"] and not drain("node1", keeps_services=False)["failed"]


def test_status_shows_a_moved_tag_and_a_lost_build(notes: Notes) -> None:
    def line() -> tuple[str, str]:
        builds = read_builds(notes.engine, {"builds": ["notes"]})
        status = Status({"node1": {"clock": 0, "swarm": read_swarm(notes.engine)}}, "node1", builds=builds)
        text, color = status_lines(status)[-1]
        return text.partition(" (")[2], color

    assert line() == ("", "")
    notes.registry.builds[TAG] = "two"
    assert line() == ("the tag has moved)", "")
    notes.clean_up()
    assert line() == ("the tag has moved; the registry has lost this build; new tasks can fail on node2, node3)", "red")
