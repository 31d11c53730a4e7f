# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A wait during which another client changes the service, and a wait for the tasks of removed services."""

import copy

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import end_failed_release
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine

GOOD = {"name": "web", "image": "web:1", "replicas": 1}
BAD = {**GOOD, "image": "web:bad"}


class Swarm:
    """Three nodes. `later` is what another client does after some seconds of the next run."""

    def __init__(self, monkeypatch):
        self.runner = Runner(monkeypatch)
        self.engine = SchedulingEngine.with_three_nodes()
        self.state = self.engine.managed()
        self.state.failing["web:bad"] = 1
        self.later = None
        monkeypatch.setattr(rollout, "monotonic", self.runner.clock)
        monkeypatch.setattr("time.sleep", self._sleep)
        assert not self.deploy(GOOD)["failed"]

    def _sleep(self, seconds):
        self.runner.clock.sleep(seconds)
        if self.later and self.seconds >= 2:
            change, self.later = self.later, None
            change(self)

    @property
    def seconds(self):
        return self.runner.clock() - self._began

    @property
    def web(self):
        return next(iter(self.state.services.values()))

    @property
    def image(self):
        return self.web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]

    def deploy(self, entry, timeout=120, **options):
        """Run the module as its action plugin does. `lines` collects the progress."""
        self._began = self.runner.clock()
        self.lines = []
        while True:
            result = self.runner("services", self.engine, {"services": [entry], "wait_timeout": timeout, **options})
            self.lines += result.get("progress", {}).get("lines", {}).values()
            if "until" not in result.get("progress", {}):
                return result
            options["_progress"] = result["progress"]

    def update(self, query=(), replicas=1, **container):
        spec = copy.deepcopy(self.web["Spec"])
        spec["TaskTemplate"]["ContainerSpec"].update(container)
        spec["Mode"] = {"Replicated": {"Replicas": replicas}}
        self.engine.do(Call("POST", f"/services/{self.web['ID']}/update", {"version": self.web["Version"]["Index"], **dict(query)}, spec))


@pytest.fixture
def swarm(monkeypatch):
    return Swarm(monkeypatch)


def fix(swarm):
    swarm.update(Image="web:fixed")


@pytest.mark.parametrize("options", [{}, {"_progress": {}}], ids=["one run", "with progress"])
@pytest.mark.parametrize("on_failure", ["fail", "rollback"])
def test_a_fix_by_hand_ends_the_wait_and_stays(swarm, options, on_failure):
    swarm.later = fix

    result = swarm.deploy({**BAD, "on_failure": on_failure}, **options)

    assert result["failed"] and "service web: another client has changed its image" in result["msg"]
    assert swarm.seconds < 10 and swarm.image == "web:fixed"
    assert "new release" not in end_failed_release(result, {}, pytest.fail)["msg"]


def test_rollback_all_spares_the_service_of_the_other_client(swarm):
    swarm.later = fix
    result = swarm.deploy({**BAD, "on_failure": "rollback_all"})
    result["_release"]["updated"].append("api")
    returned = []

    end_failed_release(result, {"": ["web", "api"]}, lambda options: returned.extend(options["_roll_back"]) or {})

    assert returned == ["api"]


@pytest.mark.parametrize(
    ("change", "text"),
    [
        (lambda swarm: swarm.update(query={"rollback": "previous"}), "rolled it back"),
        (lambda swarm: swarm.update(replicas=0), "scaled it"),
        (lambda swarm: swarm.engine.do(Call("DELETE", f"/services/{swarm.web['ID']}")), "removed it"),
    ],
    ids=["rollback", "scale", "rm"],
)
def test_the_message_says_what_the_other_client_did(swarm, change, text):
    swarm.later = change

    assert f"service web: another client has {text}" in swarm.deploy(BAD)["msg"]
    assert swarm.seconds < 10


def test_a_run_that_only_waits_does_not_overwrite_the_fix(swarm):
    swarm.deploy(BAD, timeout=1)
    swarm.later = fix

    result = swarm.deploy(BAD)

    assert "another client has changed its image" in result["msg"] and swarm.image == "web:fixed"


def test_the_rollback_of_docker_is_no_other_client(swarm):
    swarm.state.update_outcome = "rollback_completed"

    message = swarm.deploy(BAD)["msg"]

    assert "rollback_completed" in message and "another client" not in message


def test_a_change_of_an_unmanaged_option_does_not_fail_the_run(swarm):
    swarm.state.delays.task_start = 60
    swarm.later = lambda swarm: swarm.update(replicas=2, Env=["A=1"])

    result = swarm.deploy({"name": "web", "image": "web:2"})

    assert not result["failed"] and swarm.later is None


def test_no_rollback_undoes_the_change_of_an_unmanaged_option(swarm):
    swarm.later = lambda swarm: swarm.update(Env=["A=1"])

    assert swarm.deploy({**BAD, "on_failure": "rollback"}, timeout=20)["failed"]
    assert swarm.web["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] == ["A=1"]


def test_a_scaled_service_is_still_rolled_back_and_keeps_its_replicas(swarm):
    swarm.later = lambda swarm: swarm.update(replicas=2)

    assert swarm.deploy({**BAD, "on_failure": "rollback"}, timeout=20)["failed"]
    assert (swarm.image, swarm.web["Spec"]["Mode"]) == ("web:1", {"Replicated": {"Replicas": 2}})


def remove_but_keep_its_task(swarm, state):
    """Return the result of the removal, and the node of the task."""
    (task,) = swarm.state.tasks
    task["Status"]["State"] = state
    remove = swarm.engine._remove_service

    def keep_task(identity):
        remove(identity)
        swarm.state.tasks.append(task)

    swarm.engine._remove_service = keep_task
    node = swarm.state.nodes[task["NodeID"]]["Description"]["Hostname"]
    return swarm.deploy({"name": "web", "state": "absent"}, _progress={}), node


def test_the_wait_for_a_removed_service_names_its_task(swarm):
    result, node = remove_but_keep_its_task(swarm, "running")

    assert f"Timed out after 120 s: tasks of removed services have not stopped: web.1 on {node} (running)" in result["msg"]
    assert f"waiting for the end of web.1 on {node} (running)" in swarm.lines


def test_a_task_that_never_started_is_not_waited_for(swarm):
    result, _node = remove_but_keep_its_task(swarm, "assigned")

    assert not result["failed"] and swarm.seconds < 20
    assert swarm.runner.warnings == []
