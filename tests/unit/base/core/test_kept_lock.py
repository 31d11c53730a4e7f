# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An operation keeps the lock of the swarm between its modules, and a run that has lost it stops."""

import itertools
import os
import time
from dataclasses import replace
from unittest.mock import Mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import apply_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_lock import HostLock, this_process
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, EngineUnreachable, NoLeader
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import HELD, LOST, STALE_SECONDS, LockLost
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.kept_lock import Renewal
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.lock import NAME, SwarmLock

from .test_one_run import ALICE, BOB, WEB, locks, second_manager, swarm

OPERATION = {**ALICE, "lock": HELD}
STOPPED = {"services": [{"name": "web", "image": "nginx:1.27", "replicas": 0}]}


@pytest.fixture
def engine(run_module, tmp_path, monkeypatch):
    monkeypatch.setattr(apply_lock, "FILE", str(tmp_path / "lock"))
    monkeypatch.setattr(time, "monotonic", run_module.clock)
    return swarm()


@pytest.fixture
def lock(run_module, engine):
    """Runs a step of the module `_lock`. Alice's operation has taken the lock, and has stopped a service."""

    def step(name, run=ALICE):
        result = run_module("_lock", engine, {"step": name, "_run": run})
        # more time passes than the reservation of the host lasts
        os.utime(apply_lock.FILE)
        return result

    assert step("take")["lock"] == HELD
    assert run_module("services", engine, {**STOPPED, "_run": OPERATION})["changed"]
    os.utime(apply_lock.FILE)
    return step


def replicas(engine):
    return [service["Spec"]["Mode"]["Replicated"]["Replicas"] for service in engine.get("/services")]


def remove_lock(engine):
    for config in engine.get("/configs"):
        engine.do(Call("DELETE", f"/configs/{config['ID']}"))


def elsewhere(engine, run):
    return SwarmLock(engine, replace(this_process(run, "services"), boot="another"))


@pytest.mark.parametrize("run", [BOB, {**BOB, "deploy": {"claims": ["stack shop"]}}], ids=["site", "deploy"])
def test_no_other_run_starts_while_the_operation_works_on_a_worker(lock, engine, run):
    other = elsewhere(second_manager(engine), run)
    for _call in range(3):
        assert other.take().user == "alice@laptop"
        assert lock("renew")["lock"] == HELD
    lock("release")
    assert locks(engine) == []


def fail_reads(engine, monkeypatch, errors):
    """Let the next reads of the lock fail."""
    get = engine.get
    remaining = iter(errors)

    def failing(path, query=None):
        error = next(remaining, None) if path == "/configs" else None
        if error:
            raise error
        return get(path, query)

    monkeypatch.setattr(engine, "get", failing)


NO_LEADER = NoLeader("GET /configs", 500, "The swarm does not have a leader")
LOST_LEADER = NoLeader("GET /configs", 503, "rpc error: code = Unavailable")


@pytest.mark.parametrize("error", [NO_LEADER, LOST_LEADER, EngineError("GET /configs", 500, "raft"), EngineUnreachable("no Engine")])
def test_an_operation_gets_its_lock_after_a_failed_read(run_module, engine, monkeypatch, error):
    fail_reads(engine, monkeypatch, [error])
    assert run_module("_lock", engine, {"step": "take", "_run": ALICE})["lock"] == HELD
    assert [labels["user"] for labels in locks(engine)] == ["alice@laptop"]


@pytest.mark.parametrize("error", [NO_LEADER, LOST_LEADER])
def test_a_module_takes_its_lock_after_an_election(run_module, engine, monkeypatch, error):
    fail_reads(engine, monkeypatch, [error])
    locked = []
    engine.interfere = lambda call: locked.append(bool(locks(engine))) if call.path == "/services/create" else None
    run_module("services", engine, {**WEB, "_run": ALICE})
    assert locked == [True]


def test_an_operation_fails_if_the_swarm_stays_without_a_leader(run_module, engine, monkeypatch):
    fail_reads(engine, monkeypatch, itertools.repeat(NO_LEADER))
    result = run_module("_lock", engine, {"step": "take", "_run": ALICE})
    assert result["failed"]
    assert result["msg"].startswith("The run cannot lock the swarm, also after 60 s: Docker refused GET /configs: The swarm does not")


def test_an_operation_fails_if_its_manager_is_none_anymore(run_module, engine):
    del engine.node["ManagerStatus"]
    assert "no active manager" in run_module("_lock", engine, {"step": "take", "_run": ALICE})["msg"]


def test_a_repair_learns_why_it_has_no_lock(run_module, engine, monkeypatch):
    fail_reads(engine, monkeypatch, itertools.repeat(NO_LEADER))
    result = run_module("_lock", engine, {"step": "take", "required": False, "_run": ALICE})
    assert (result["failed"], result["lock"]) == (False, "")
    assert "does not have a leader" in result["problem"]


@pytest.mark.usefixtures("lock")
@pytest.mark.parametrize("required", [True, False])
def test_a_failed_read_does_not_let_an_operation_pass_another_one(run_module, engine, monkeypatch, required):
    fail_reads(engine, monkeypatch, [NO_LEADER])
    renewing = SwarmLock(engine, this_process(ALICE, ""))

    def sleep(seconds):
        run_module.clock.sleep(seconds)
        renewing.renew(write=True)

    monkeypatch.setattr(time, "sleep", sleep)
    result = run_module("_lock", engine, {"step": "take", "required": required, "_run": BOB})
    assert result["failed"]
    assert "alice@laptop" in result["msg"]


@pytest.mark.usefixtures("lock")
def test_the_lock_does_not_expire_during_one_renewal(run_module, engine, monkeypatch):
    other = elsewhere(engine, BOB)
    holders = []

    def sleep(seconds):
        run_module.clock.sleep(seconds)
        holders.append(other.take())

    monkeypatch.setattr(time, "sleep", sleep)
    assert run_module("_lock", engine, {"step": "renew", "_run": ALICE})["lock"] == HELD
    assert run_module.clock.now > STALE_SECONDS
    assert {holder.user for holder in holders} == {"alice@laptop"}


def test_the_lock_of_a_killed_operation_expires_and_is_not_renewed_again(lock, engine, run_module):
    assert run_module("services", engine, {**WEB, "_run": BOB})["changed"]
    assert STALE_SECONDS <= run_module.clock.now < STALE_SECONDS + 5
    assert lock("renew")["lock"] == LOST and locks(engine) == []
    result = run_module("services", engine, {**STOPPED, "_run": OPERATION})
    assert "the run has lost its lock" in result["msg"] and replicas(engine) == [2]


@pytest.mark.parametrize("module_has_ended", [True, False])
def test_a_canceled_operation_is_unlocked_after_its_last_module(lock, engine, monkeypatch, module_has_ended):
    monkeypatch.setattr(apply_lock, "process_has_ended", lambda _process: module_has_ended)
    lock("abandon")
    assert (locks(engine) == []) == module_has_ended


def test_a_run_releases_only_its_own_lock(lock, engine):
    lock("release", BOB)
    assert len(locks(engine)) == 1


@pytest.mark.usefixtures("lock")
def test_a_failed_step_leaves_the_lock_to_its_rescue(engine, run_module):
    engine.managed().failing["nginx:1.27"] = 1
    assert run_module("services", engine, {**WEB, "wait_timeout": 2, "_run": OPERATION})["failed"]
    assert not run_module("services", engine, {**STOPPED, "_run": OPERATION})["failed"]


@pytest.mark.usefixtures("lock")
def test_the_host_stays_locked_while_docker_restarts():
    holders = set()

    def connect():
        holders.add(HostLock(this_process(BOB, "services")).take().user)
        raise EngineUnreachable("no Engine")

    assert (Renewal(connect, this_process(ALICE, "")).run(), holders) == (HELD, {"alice@laptop"})


@pytest.mark.parametrize("earlier_run", [None, BOB], ids=["no lock", "an earlier lock"])
@pytest.mark.parametrize("old_answers", [1, 5])
@pytest.mark.parametrize("state", [HELD, LOST])
def test_what_a_manager_answers_while_it_replays_its_log_does_not_count(lock, engine, monkeypatch, earlier_run, old_answers, state):
    past = [{"Spec": {"Name": NAME, "Labels": this_process(earlier_run, "").shown()}}] if earlier_run else []
    remaining = [past] * old_answers
    get = engine.get

    def replaying(path, query=None):
        if not remaining:
            return get(path, query)
        return remaining.pop() if path == "/configs" else {"Swarm": {"LocalNodeState": "pending"}}

    if state == LOST:
        remove_lock(engine)
    monkeypatch.setattr(engine, "get", replaying)
    assert lock("renew")["lock"] == state
    assert not remaining


@pytest.mark.usefixtures("lock")
def test_the_time_without_a_leader_does_not_count(engine, run_module, monkeypatch):
    other = elsewhere(engine, BOB)
    assert other.take()

    def no_leader(*_arguments):
        raise NoLeader("GET /configs", 500, "no leader")

    with monkeypatch.context() as patch, pytest.raises(NoLeader):
        patch.setattr(engine, "get", no_leader)
        other.take()
    run_module.clock.sleep(STALE_SECONDS)
    assert other.take() and locks(engine)


def test_a_module_starts_no_step_after_another_run_has_taken_its_lock(engine, run_module):
    run_module("services", engine, {"services": [{"name": "old", "image": "nginx:1.27"}]})
    other = elsewhere(engine, BOB)

    def take_over(call):
        if call.method == "DELETE" and call.path.startswith("/services"):
            engine.interfere = None
            remove_lock(engine)
            other.take()

    engine.interfere = take_over
    result = run_module("services", engine, {"services": [{"name": "old", "state": "absent"}, *WEB["services"]], "_run": ALICE})
    assert "lost its lock, and starts no further step. Another run has it: ansible by bob@ci" in result["msg"]
    assert replicas(engine) == [] and [labels["user"] for labels in locks(engine)] == ["bob@ci"]
    other.release(reserve=False)


def test_a_deploy_that_has_lost_its_place_does_not_queue_again(engine, run_module):
    result = run_module("services", engine, {**WEB, "_run": {**OPERATION, "deploy": {"claims": ["service web"]}}})
    assert "lost its lock" in result["msg"] and (replicas(engine), locks(engine)) == ([], [])


@pytest.mark.usefixtures("engine")
def test_a_worker_starts_no_step_after_the_loss():
    host = HostLock(this_process(ALICE, "_switch_data"))
    host.resume(LOST)
    with pytest.raises(LockLost):
        host.take()


@pytest.mark.usefixtures("lock")
def test_a_run_that_waits_leaves_its_manager_to_the_operation(engine):
    assert apply_lock.take_all([HostLock(this_process(BOB, "services")), elsewhere(engine, BOB)])
    assert HostLock(this_process(ALICE, "nodes")).take() is None


@pytest.mark.usefixtures("lock")
@pytest.mark.parametrize(("run", "left"), [(ALICE, 1), (BOB, 0)])
def test_a_restore_discards_the_lock_of_the_backup(engine, run, left):
    elsewhere(engine, run).discard_foreign()
    assert len(locks(engine)) == left


@pytest.mark.usefixtures("lock")
@pytest.mark.parametrize("is_renewed", [True, False])
def test_a_lock_lasts_as_long_as_it_is_renewed(engine, run_module, is_renewed):
    own, other = SwarmLock(engine, this_process(ALICE, "")), elsewhere(engine, BOB)
    for _round in range(3):
        own.renew(write=is_renewed)
        other.take()
        run_module.clock.sleep(0.7 * STALE_SECONDS)
    assert bool(locks(engine)) == is_renewed


@pytest.mark.usefixtures("lock")
def test_a_manager_accepts_the_loss_that_another_one_has_seen(engine):
    own = SwarmLock(engine, this_process(ALICE, ""))
    own.resume(LOST)
    with pytest.raises(LockLost):
        own.confirm()


def test_a_module_that_has_not_renewed_its_lock_does_not_create_it_again(engine, run_module):
    run_module.clock.sleep(1000)
    own = elsewhere(engine, ALICE)
    assert own.take() is None
    run_module.clock.sleep(STALE_SECONDS + 1)
    remove_lock(engine)
    with pytest.raises(LockLost):
        own.confirm()
    own.release(reserve=False)


@pytest.mark.usefixtures("lock")
def test_a_restore_discards_a_lock_whatever_its_run_is_called(engine):
    elsewhere(engine, {**BOB, "id": "zzz"}).discard_foreign()
    assert locks(engine) == []


@pytest.mark.parametrize(
    ("boot", "error", "ended"),
    [("b", ProcessLookupError, True), ("a", ProcessLookupError, False), ("c", ProcessLookupError, False), ("b", PermissionError, False)],
)
def test_only_a_missing_process_of_this_host_has_ended(monkeypatch, boot, error, ended):
    monkeypatch.setattr(apply_lock.os, "kill", Mock(side_effect=error))
    holder = this_process(ALICE, "")
    assert apply_lock.has_ended(replace(holder, boot=boot), replace(holder, boot="b")) == ended
