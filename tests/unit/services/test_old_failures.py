# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run waits only for what it can still change: not for an old failure, and not for the service of a drained node."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work
from fakes import documents
from fakes.scheduling import SchedulingEngine

from .test_dead_node import cut_power

WEB = {"name": "web", "image": "web:1", "check_image": False}
HOTFIX = WEB | {"image": "web:2"}
BAD = {"name": "bad", "image": "bad:1", "check_image": False}
CACHE = {"name": "cache", "image": "cache:1", "check_image": False, "mounts": [{"source": "cache", "target": "/data"}]}
DATABASE = {"name": "db", "image": "postgres:17", "check_image": False, "networks": [{"name": "back"}]}
DATABASE["mounts"] = [{"source": "db", "target": "/var/lib/postgresql/data"}]
DEPLOY = {"_spares_failing": True}
DRAINED = {"_drained": ["node2"]}


class Swarm:
    def __init__(self, run_module):
        self.run_module = run_module
        self.engine = SchedulingEngine.with_three_nodes()
        self.seconds = 0.0

    def run(self, *services, check=False, **options):
        began = self.run_module.clock.now
        result = self.run_module("services", self.engine, {"services": list(services), "wait_timeout": 300, **options}, check=check)
        self.seconds = self.run_module.clock.now - began
        return result

    def tasks(self, image):
        return [task for task in self.engine.managed().tasks if task["Spec"]["ContainerSpec"]["Image"] == image]

    def crash(self, image):
        for task in self.tasks(image):
            documents.start_task(task, 1)

    def unplace(self, image):
        for task in self.tasks(image):
            task.update(NodeID="", Status={"State": "pending", "Err": "no suitable node"})

    def node(self, hostname):
        return next(node for node in self.engine.managed().nodes.values() if node["Description"]["Hostname"] == hostname)

    def drain(self, check=False, **options):
        entry = {"id": self.node("node2")["ID"], "availability": "drain"}
        return self.run_module("nodes", self.engine, {"nodes": [entry], **options}, check=check)


@pytest.fixture
def swarm(run_module, monkeypatch):
    monkeypatch.setattr(work, "monotonic", run_module.clock)
    return Swarm(run_module)


@pytest.fixture
def drained(swarm):
    """The cache is pinned to node2, which is drained."""
    assert not swarm.run(CACHE)["failed"] and not swarm.run(CACHE)["failed"]
    swarm.node("node2")["Spec"]["Availability"] = "drain"
    swarm.unplace("cache:1")
    return swarm


@pytest.mark.parametrize("event", [Swarm.crash, Swarm.unplace])
def test_an_old_failure_is_named_within_seconds_of_the_other_work(swarm, event):
    assert not swarm.run(WEB, BAD)["failed"]
    event(swarm, "bad:1")

    result = swarm.run(HOTFIX, BAD)

    assert result["failed"] and "service bad: 0 of 1 tasks running" in result["msg"] and swarm.seconds < 20
    assert "It did not run before this run either" in result["failures"]["bad"][-1]
    assert result["_release"]["updated"] == ["web"] and result["_release"]["failed"] == ["bad"]


@pytest.mark.parametrize(("state", "is_completed"), [("rejected", True), ("failed", False)])
def test_a_retry_completes_an_update_that_only_a_failed_pull_has_paused(swarm, state, is_completed):
    assert not swarm.run(WEB | {"replicas": 2})["failed"]
    old = swarm.tasks("web:1")[0]
    assert not swarm.run(HOTFIX | {"replicas": 2})["failed"]
    old["DesiredState"], old["Status"]["State"] = "running", "running"
    first = swarm.tasks("web:2")[0]
    first["DesiredState"], first["Status"]["State"] = "shutdown", state
    (service,) = swarm.engine.managed().services.values()
    service["UpdateStatus"] = {"State": "paused"}

    result = swarm.run(HOTFIX | {"replicas": 2})

    assert (not result["failed"], old["DesiredState"] == "shutdown") == (is_completed, is_completed)


def test_no_rollback_returns_to_a_first_release_that_never_ran(swarm):
    swarm.engine.managed().failing["web:1"] = 1
    assert swarm.run(WEB)["failed"] and not swarm.run(HOTFIX)["failed"]
    result = swarm.run({"name": "web", "_earlier_release": True})
    assert result["failed"] and "cannot undo its last deploy, which created web" in result["msg"]


def test_a_service_that_an_earlier_phase_has_disturbed_gets_the_whole_time(swarm):
    assert not swarm.run(BAD)["failed"]
    swarm.crash("bad:1")
    assert "Timed out after 300 s" in swarm.run(BAD, _unready=[])["msg"]


def test_a_task_that_only_names_a_service_waits_for_the_whole_time(swarm):
    assert not swarm.run(BAD)["failed"]
    swarm.crash("bad:1")
    assert "Timed out after 300 s" in swarm.run({"name": "bad"})["msg"]


def test_an_old_failure_that_starts_again_is_waited_for(swarm):
    assert not swarm.run(BAD)["failed"]
    swarm.crash("bad:1")
    managed = swarm.engine.managed()
    managed.delays.task_start = 400
    swarm.tasks("bad:1")[0]["DesiredState"] = "shutdown"
    (service,) = managed.services.values()
    managed.begin(service, 1, swarm.node("node2")["ID"])
    assert not swarm.run(BAD)["failed"] and swarm.seconds > 20


@pytest.mark.parametrize(
    ("started", "way", "recovers"),
    [
        (DATABASE, "this task", True),
        (DATABASE, "an earlier phase", True),
        (DATABASE, "an earlier run", False),
        (DATABASE | {"networks": [{"name": "front"}]}, "this task", False),
        (WEB | {"networks": [{"name": "back"}]}, "this task", False),
    ],
    ids=["its database", "an earlier phase", "an earlier run", "another network", "no database"],
)
def test_an_old_failure_gets_the_whole_time_if_the_run_starts_its_database(swarm, monkeypatch, started, way, recovers):
    """The database has no health check, so its task runs long before it answers."""
    client = BAD | {"networks": [{"name": "back"}]}
    assert not swarm.run_module("networks", swarm.engine, {"networks": [{"name": "back"}, {"name": "front"}]})["failed"]
    assert not swarm.run(client, *[started] * (way != "this task"))["failed"]
    swarm.crash("bad:1")
    (task,), answers_at = swarm.tasks("bad:1"), swarm.run_module.clock.now + 60
    get = swarm.engine.get

    def get_with_recovery(*arguments, **options):
        if swarm.run_module.clock.now >= answers_at:
            documents.start_task(task, None)
        return get(*arguments, **options)

    monkeypatch.setattr(swarm.engine, "get", get_with_recovery)
    options = {"_unready": ["bad"], "_changed_earlier": ["db"]} if way == "an earlier phase" else {}

    result = swarm.run(client, *[started] * (not options), **options)

    assert (not result["failed"], swarm.seconds > 30) == (recovers, recovers), result.get("msg")


@pytest.mark.parametrize("event", [Swarm.crash, Swarm.unplace])
def test_a_deploy_of_other_services_succeeds_and_names_it(swarm, event):
    assert not swarm.run(WEB, BAD)["failed"]
    event(swarm, "bad:1")

    result = swarm.run(HOTFIX, BAD, **DEPLOY)

    assert not result["failed"] and swarm.seconds < 5
    assert any(warning.startswith("service bad: it did not run before this deploy either") for warning in swarm.run_module.warnings)


def test_a_hotfix_gets_through_while_a_node_is_off(swarm):
    elsewhere = {"placement": {"constraints": ["node.hostname==node2"]}}
    assert not swarm.run(WEB, BAD | elsewhere)["failed"]
    cut_power(swarm.engine, "node2")
    assert not swarm.run(HOTFIX, BAD | elsewhere, **DEPLOY)["failed"]
    assert any("it is pinned to node2, which is down" in warning for warning in swarm.run_module.warnings)


def test_the_retry_of_a_release_that_never_worked_fails_at_once(swarm):
    swarm.engine.managed().failing["bad:1"] = 1
    assert swarm.run(WEB, BAD, **DEPLOY)["failed"]
    assert swarm.run(HOTFIX, BAD, **DEPLOY)["failed"] and swarm.seconds < 20


def test_a_crash_loop_that_began_with_a_release_changes_nothing(swarm):
    swarm.engine.managed().failing["bad:1"] = 1
    assert swarm.run(BAD)["failed"]
    result = swarm.run(BAD)
    assert (result["failed"], result["changed"]) == (True, False) and swarm.seconds < 20


def test_a_release_that_recovers_during_this_wait_is_verified(swarm, monkeypatch):
    swarm.engine.managed().failing["bad:1"] = 1
    assert swarm.run(BAD)["failed"]
    (task,), runs_at = swarm.tasks("bad:1"), swarm.run_module.clock.now + 3
    get = swarm.engine.get

    def get_with_recovery(*arguments, **options):
        if swarm.run_module.clock.now >= runs_at:
            documents.start_task(task, None)
        return get(*arguments, **options)

    monkeypatch.setattr(swarm.engine, "get", get_with_recovery)

    assert [step["action"] for step in swarm.run(BAD)["steps"]] == ["check"]
    assert not swarm.run(BAD)["changed"]


def test_a_task_that_only_waits_undoes_no_rollback(swarm):
    assert not swarm.run(WEB)["failed"]
    result = swarm.run(HOTFIX, _only_waits=True)
    assert "another run has changed it since the plan" in result["msg"] and not swarm.tasks("web:2")


def test_a_drain_of_the_inventory_needs_consent_to_stop_a_service(swarm):
    assert not swarm.run(CACHE)["failed"] and not swarm.run(CACHE)["failed"]

    refusal = swarm.drain(_site={"keeps_services": True})["msg"]

    assert refusal.startswith("service cache: the drain of node2 would stop it, because it is pinned to the node of its volume cache.")
    assert "swarm_allow_interruption=true" in refusal and "meshwork.swarm.disposable" in refusal
    assert swarm.node("node2")["Spec"]["Availability"] == "active"
    assert not swarm.drain(check=True)["failed"]


def test_the_first_advice_for_a_folder_that_stops_a_drain_is_to_mount_it_read_only(swarm):
    folder = {"type": "bind", "source": "/srv/settings", "target": "/etc/cache"}
    assert not swarm.run(CACHE | {"mounts": [folder]})["failed"] and not swarm.run(CACHE | {"mounts": [folder]})["failed"]

    refusal = swarm.drain(_site={"keeps_services": True})["msg"]

    assert refusal.startswith("service cache:") and refusal.index("`:ro`") < refusal.index("swarm_allow_interruption")
    assert not swarm.run(CACHE | {"mounts": [folder | {"read_only": True}]})["failed"]
    assert not swarm.drain(check=True, _site={"keeps_services": True})["failed"]


@pytest.mark.parametrize(
    ("entry", "options"), [(CACHE | {"labels": {"meshwork.swarm.disposable": "cache"}}, {}), (CACHE, {"accept_data_loss": ["cache"]})]
)
def test_a_drain_needs_no_consent_for_a_service_that_moves(swarm, entry, options):
    assert not swarm.run(CACHE)["failed"] and not swarm.run(CACHE)["failed"] and not swarm.run(entry)["failed"]
    result = swarm.drain(check=True, _site={"keeps_services": True}, **options)
    assert not result["failed"], result["msg"]


@pytest.mark.parametrize("check", [False, True])
def test_the_service_of_a_drained_node_is_neither_a_failure_nor_drift(drained, check):
    result = drained.run(CACHE, check=check, **DRAINED)
    assert (result["failed"], result["changed"], drained.seconds) == (False, False, 0)
    assert drained.run_module.warnings == []


ON_NODE2 = {"placement": {"constraints": ["node.hostname == node2"]}}


@pytest.mark.parametrize("mode", ["replicated", "global"])
@pytest.mark.parametrize("exists", [False, True], ids=["new service", "new placement"])
def test_a_service_for_drained_nodes_only_is_refused(drained, mode, exists):
    entry = WEB | {"mode": mode}
    assert not exists or not drained.run(entry, **DRAINED)["failed"]

    result = drained.run(entry | ON_NODE2, **DRAINED)

    assert (result["failed"], result["changed"]) == (True, False)
    assert result["msg"].startswith("service web: no task would run") and "node2" in result["msg"]
    assert "swarm_availability: active" in result["msg"]


@pytest.mark.parametrize(("entry", "options"), [(WEB | ON_NODE2 | {"replicas": 0}, {}), (WEB | ON_NODE2, {"wait": False})])
def test_a_service_that_need_not_run_yet_can_name_a_drained_node(drained, entry, options):
    assert not drained.run(entry, **DRAINED, **options)["failed"]


def test_a_service_that_a_drain_has_stopped_can_get_a_new_image(drained):
    result = drained.run(CACHE | {"image": "cache:2"}, **DRAINED)
    assert (result["failed"], result["changed"]) == (False, True), result.get("msg")


def test_a_drain_excuses_no_replica_of_a_new_service_also_in_a_retry(drained, monkeypatch):
    start_task = documents.start_task

    def start_two_tasks(task, code=None):
        start_task(task, code)
        if task["Slot"] == 3:
            task.update(NodeID="", Status={"State": "pending", "Err": "no suitable node (max replicas per node limit exceed)"})

    monkeypatch.setattr(documents, "start_task", start_two_tasks)
    for _attempt in range(2):
        result = drained.run(WEB | {"replicas": 3, "placement": {"replicas_max_per_node": 1}}, **DRAINED)
        assert result["failed"] and "2 of 3 tasks running" in result["msg"]


def test_a_new_global_service_whose_only_node_is_down_fails_also_in_a_retry(swarm):
    cut_power(swarm.engine, "node2")
    for _attempt in range(2):
        result = swarm.run(WEB | ON_NODE2 | {"mode": "global"})
        assert result["failed"] and "node2, which is down" in result["msg"]


def test_a_drain_that_the_inventory_lacks_fails_at_once(drained):
    result = drained.run(CACHE)
    assert "it is pinned to node2, which is drained" in result["msg"] and drained.seconds < 5
    assert "swarm_availability" in " ".join(result["failures"]["cache"])
