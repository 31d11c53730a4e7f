# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One run at a time: the locks of hosts and swarms, and modules that are interrupted."""

import os
import signal
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import apply_lock as host_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_lock import HostLock, this_process
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import Interrupted, NoLeader
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import RESERVED_SECONDS
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.read_controller import Controller
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import LOCK_SECONDS
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import lock as swarm_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.lock import NAME, STALE_SECONDS, SwarmLock
from fakes.engine import Delays, FakeEngine
from fakes.module import Clock, Runner

ALICE = {"id": "laptop/1", "user": "alice@laptop", "command": "ansible-playbook site.yml", "playbook": True}
BOB = {"id": "ci/2", "user": "bob@ci", "command": "ansible", "playbook": False}
WEB = {"services": [{"name": "web", "image": "nginx:1.27", "replicas": 2}]}
SPEC = {
    "Name": "web",
    "Mode": {"Replicated": {"Replicas": 1}},
    "TaskTemplate": {"ContainerSpec": {"Image": "nginx:1.27"}},
    "EndpointSpec": {"Mode": "vip"},
}


def swarm(delays: Delays | None = None) -> FakeEngine:
    engine = FakeEngine(delays=delays or Delays())
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    engine.done.clear()
    return engine


def second_manager(first: FakeEngine) -> FakeEngine:
    second = FakeEngine("10.0.0.12", "node2", hosts=first.hosts)
    token = first.get("/swarm")["JoinTokens"]["Manager"]
    second.do(Call("POST", "/swarm/join", body={"RemoteAddrs": ["10.0.0.11:2377"], "JoinToken": token}))
    return second


def locks(engine: FakeEngine) -> list[dict[str, str]]:
    return [each["Spec"]["Labels"] for each in engine.get("/configs") if each["Spec"]["Name"] == NAME]


@pytest.fixture(autouse=True)
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The lock file of a host without other runs."""
    path = tmp_path / "lock"
    monkeypatch.setattr(host_lock, "FILE", str(path))
    return path


@pytest.fixture
def clocked(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> Runner:
    """Time passes only while the module sleeps."""
    monkeypatch.setattr(time, "monotonic", run_module.clock)
    return run_module


# --- the lock of a host


def test_modules_of_one_run_share_the_lock_and_another_run_gets_its_holder() -> None:
    first, second, other = (HostLock(this_process(run, "services")) for run in (ALICE, ALICE, BOB))
    assert first.take() is None and first.take() is None and second.take() is None
    held = other.take()
    assert held and (held.user, held.process) == ("alice@laptop", str(os.getpid()))
    first.release(reserve=False)
    assert other.take(), "the second module still has the lock"
    second.release(reserve=False)
    assert other.take() is None
    assert first.take()


def test_the_lock_stays_reserved_between_two_tasks_of_a_playbook(file: Path) -> None:
    first, other = HostLock(this_process(ALICE, "networks")), HostLock(this_process(BOB, "services"))
    first.take()
    first.release(reserve=True)
    held = other.take()
    assert held and (held.user, held.process) == ("alice@laptop", ""), "the process has ended"
    following = HostLock(this_process(ALICE, "services"))
    assert following.take() is None
    following.release(reserve=True)
    later = file.stat().st_mtime - RESERVED_SECONDS - 1
    os.utime(file, (later, later))
    assert other.take() is None


def test_the_lock_is_released_if_the_process_is_killed(file: Path) -> None:
    program = (
        "import sys, time; sys.path.insert(0, sys.argv[1])\n"
        "from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import apply_lock as lock\n"
        "lock.FILE = sys.argv[2]\n"
        "print(lock.HostLock(lock.this_process({'id': 'laptop/1', 'user': 'alice@laptop'}, 'services')).take(), flush=True)\n"
        "time.sleep(60)\n"
    )
    folder = next(path for path in sys.path if path.endswith(".build/collections"))
    with subprocess.Popen([sys.executable, "-c", program, folder, str(file)], stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout and process.stdout.readline() == "None\n"
        lock = HostLock(this_process(BOB, "services"))
        held = lock.take()
        assert held and held.process == str(process.pid)
        process.kill()
        process.wait()
        assert lock.take() is None


def test_a_user_who_cannot_write_the_file_works_without_the_lock(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(host_lock, "FILE", "/nowhere/lock")
    lock = HostLock(this_process(ALICE, "services"))
    assert lock.take() is None
    lock.release(reserve=True)


# --- the lock of a swarm


def test_a_change_takes_and_releases_the_lock_of_the_swarm(run_module: Runner) -> None:
    engine = swarm()
    seen: list[dict[str, str]] = []
    engine.interfere = lambda call: seen.extend(locks(engine)) if call.path == "/services/create" else None
    assert run_module("services", engine, {**WEB, "_run": ALICE, "_ansible_module_name": "meshwork.swarm.services"})["changed"]
    assert [(each["user"], each["command"], each["module"]) for each in seen] == [("alice@laptop", "ansible-playbook site.yml", "services")]
    assert locks(engine) == []


def test_check_mode_and_a_run_without_changes_take_no_lock(run_module: Runner) -> None:
    engine = swarm()
    run_module("services", engine, {**WEB, "_run": ALICE}, check=True)
    assert engine.done == []
    run_module("services", engine, {**WEB, "_run": ALICE})
    engine.done.clear()
    assert not run_module("services", engine, {**WEB, "_run": ALICE})["changed"]
    assert engine.done == []


def running(engine: FakeEngine, monkeypatch: pytest.MonkeyPatch, clock: Clock, until: float = float("inf")) -> SwarmLock:
    """A module of Alice's run on another host. It updates its lock until it is killed at the time `until`."""
    holder = this_process(ALICE, "networks")
    lock = SwarmLock(engine, replace(holder, host="node1", boot="another"))
    assert lock.take() is None
    engine.done.clear()

    def sleep(seconds: float) -> None:
        clock.sleep(seconds)
        if clock.now < until:
            lock._hold()

    monkeypatch.setattr(time, "sleep", sleep)
    return lock


@pytest.mark.parametrize(("name", "options"), [("services", WEB), ("cluster", {"task_history_retention_limit": 2})])
def test_a_second_run_fails_on_every_manager(name: str, options: dict[str, Any], clocked: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    other = second_manager(engine)
    running(engine, monkeypatch, clocked.clock)
    result = clocked(name, other, {**options, "_run": BOB})
    assert (result["failed"], result["changed"], clocked.clock.now) == (True, False, LOCK_SECONDS)
    reason = "this swarm: another run is in progress: ansible-playbook site.yml by alice@laptop (module networks on node1, since "
    assert result["msg"].startswith(reason)
    assert result["msg"].endswith(f"Run again when it has finished, or stop it with `kill {os.getpid()}` on node1.")
    assert other.done == [Call("POST", "/swarm/join", body=other.done[0].body)]


def test_a_run_waits_for_another_one_and_plans_again(clocked: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    lock = running(engine, monkeypatch, clocked.clock)

    def sleep(seconds: float) -> None:
        clocked.clock.sleep(seconds)
        if clocked.clock.now == 20:
            engine.do(Call("POST", "/services/create", body=SPEC))
            lock.release(reserve=False)

    monkeypatch.setattr(time, "sleep", sleep)
    result = clocked("services", engine, {**WEB, "_run": BOB})
    assert (result["failed"], [step["action"] for step in result["steps"]]) == (False, ["update"])
    assert 19 + RESERVED_SECONDS <= clocked.clock.now < LOCK_SECONDS
    assert locks(engine) == []


@pytest.mark.parametrize(("busy", "failed"), [(2 * LOCK_SECONDS, False), (10**6, True)])
def test_a_wait_outlasts_managers_that_are_too_busy_for_the_lock(clocked: Runner, busy: float, failed: bool) -> None:
    engine = swarm(Delays(task_start=40))
    options = {**WEB, "wait_timeout": 300, "_run": ALICE}
    first = clocked("services", engine, {**options, "_progress": {}})
    assert first["progress"]["applied"]

    def time_out(call: Call) -> None:
        if clocked.clock.now < busy:
            raise NoLeader(str(call), 500, "rpc error: code = DeadlineExceeded desc = context deadline exceeded")

    engine.interfere = time_out
    assert clocked("services", engine, {**options, "_progress": first["progress"]})["failed"] == failed
    assert min(busy, 300) <= clocked.clock.now < 320


def test_an_abandoned_lock_expires(clocked: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    running(engine, monkeypatch, clocked.clock, until=5)
    assert clocked("services", engine, {**WEB, "_run": BOB})["changed"]
    assert STALE_SECONDS <= clocked.clock.now < LOCK_SECONDS
    assert locks(engine) == []


def test_the_lock_of_an_ended_process_on_this_host_is_removed_immediately(clocked: Runner) -> None:
    engine = swarm()
    ended = subprocess.Popen(["true"])
    ended.wait()
    assert SwarmLock(engine, replace(this_process(ALICE, "networks"), process=str(ended.pid))).take() is None
    assert clocked("services", engine, {**WEB, "_run": BOB})["changed"]
    assert clocked.clock.now < 5


def test_modules_of_one_run_share_the_lock_of_the_swarm(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    monkeypatch.setattr(swarm_lock, "UPDATE_SECONDS", 0.05)
    first = SwarmLock(engine, this_process(ALICE, "networks"))
    assert first.take() is None
    assert run_module("services", engine, {**WEB, "_run": ALICE})["changed"]
    time_out = time.monotonic() + 60
    while not locks(engine) and time.monotonic() < time_out:
        pass
    assert locks(engine), "the first module takes the lock again after the second one has released it"
    first.release(reserve=False)
    assert locks(engine) == []


def test_a_new_swarm_needs_no_lock(run_module: Runner) -> None:
    engine = FakeEngine()
    assert run_module("cluster", engine, {"_run": ALICE})["changed"]
    assert locks(engine) == []


# --- modules that are interrupted


class Interruption(Controller):
    """Ansible is killed after a number of Engine calls."""

    def __init__(self, engine: FakeEngine, calls: int) -> None:
        super().__init__()
        self._engine = engine
        self._calls = calls

    def check(self) -> None:
        self._signaled = self._engine.calls >= self._calls
        super().check()


def interrupted(monkeypatch: pytest.MonkeyPatch, engine: FakeEngine, calls: int) -> None:
    monkeypatch.setattr(reconcile, "Controller", lambda: Interruption(engine, engine.calls + calls))


def test_a_wait_ends_with_ansible(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm(Delays(task_start=10**6))
    interrupted(monkeypatch, engine, 30)
    result = run_module("services", engine, {**WEB, "wait_timeout": 600, "_run": ALICE})
    assert (result["failed"], result["changed"]) == (True, True)
    assert result["msg"] == "The module was interrupted and ended between two steps. Run again to continue."
    assert run_module.clock.now < 20
    assert locks(engine) == [], "the next run does not wait"


def test_no_step_is_applied_after_the_end_of_ansible(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    nodes = [{"id": engine.node_id, "labels": {"zone": "a"}}]
    interrupted(monkeypatch, engine, 0)
    result = run_module("nodes", engine, {"nodes": nodes})
    assert (result["failed"], result["changed"], engine.done) == (True, False, [])


def test_suspended_ports_are_published_again_after_the_end_of_ansible(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = swarm()
    published = {
        **SPEC,
        "EndpointSpec": {"Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress"}]},
    }
    engine.do(Call("POST", "/services/create", body=published))
    for _read in range(10):
        engine.get("/tasks")
    engine.done.clear()
    monkeypatch.setattr(reconcile, "Controller", lambda: Interruption(engine, engine.calls + 10))
    run_module("ingress_network", engine, {"subnets": [{"subnet": "10.44.0.0/24"}], "replace": "in_use"})
    changed = [call.path.partition("/")[2].partition("/")[0] for call in engine.done]
    assert list(dict.fromkeys(changed)) == ["services", "networks", "nodes"] and changed[-1] == "services"
    assert engine.get("/services")[0]["Spec"]["EndpointSpec"]["Ports"][0]["PublishedPort"] == 8080


def test_a_closed_connection_or_a_signal_interrupts_the_module() -> None:
    ours, theirs = os.pipe()
    stdout = os.dup(1)
    os.dup2(theirs, 1)
    try:
        with Controller() as controller:
            controller.check()
            os.close(ours)
            with pytest.raises(Interrupted):
                controller.check()
    finally:
        os.dup2(stdout, 1)
        os.close(stdout)
        os.close(theirs)
    before = signal.getsignal(signal.SIGTERM)
    with Controller() as controller:
        os.kill(os.getpid(), signal.SIGTERM)
        with pytest.raises(Interrupted):
            controller.check()
    assert signal.getsignal(signal.SIGTERM) == before
