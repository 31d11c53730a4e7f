# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deploys run together unless they claim the same object, and exclude all other runs."""

import subprocess
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.action._lock import end_reservation
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import apply_lock
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_lock import HostLock, has_ended, this_process
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import HELD, STALE_SECONDS, Holder, LockLost
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import LOCK_SECONDS
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import plain
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.lock import SwarmLock
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import CheckRequest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.waiting.send_checks import SwarmChecks
from fakes.engine import FakeEngine
from fakes.module import Runner, run_in_phases

OPERATION = {"id": "laptop/1", "user": "alice@laptop", "command": "ansible-playbook reboot.yml", "playbook": True}


class Deploy:
    """The module runs of one playbook, which deploys a service with the name of its stack."""

    def __init__(self, run_module: Runner, engine: FakeEngine, stack: str, tag: int = 1) -> None:
        self._run_module = run_module
        self._engine = engine
        self.ticket = {"claims": [f"stack {stack}"], "seconds": 300}
        self.run = {"id": f"ci/{stack}{tag}", "user": f"job{tag}@ci", "command": f"stack {stack}", "playbook": True, "deploy": self.ticket}
        self.options = {"services": [{"name": stack, "image": f"web:{tag}"}]}

    def plan(self, **wait: Any) -> dict[str, Any]:
        plans = [{"name": "services", "module": "services", "options": self.options}]
        return run_in_phases(self._run_module, self._engine, "_host_plan", {"plans": plans, "_run": {**self.run, **wait}})

    def apply(self) -> dict[str, Any]:
        return self._run_module("services", self._engine, {**self.options, "_run": self.run})

    def end(self) -> None:
        assert run_in_phases(self._run_module, self._engine, "_unlock", {"_run": self.run})["unlocked"]


Start = Callable[..., Deploy]


@pytest.fixture
def engine(run_module: Runner, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeEngine:
    monkeypatch.setattr(apply_lock, "FILE", str(tmp_path / "lock"))
    monkeypatch.setattr(time, "monotonic", run_module.clock)
    monkeypatch.setattr(plain, "_listens", lambda *_arguments: False)
    swarm = FakeEngine()
    swarm.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    return swarm


@pytest.fixture
def deploy(run_module: Runner, engine: FakeEngine) -> Start:
    return lambda *arguments: Deploy(run_module, engine, *arguments)


def test_two_stacks_deploy_together_and_the_last_one_frees_the_swarm(deploy: Start, engine: FakeEngine) -> None:
    slow = deploy("slow")
    shop = deploy("shop")
    operation = this_process(OPERATION, "nodes")
    assert slow.plan()["locked"] and shop.plan()["locked"]
    assert slow.apply()["changed"] and shop.apply()["changed"]
    slow.end()
    assert HostLock(operation).take()
    other = SwarmLock(engine, operation).take()
    assert other and "a deploy is in progress: stack shop by job1@ci" in other.refusal("this swarm")
    assert "kill" not in other.refusal("this swarm")
    shop.end()
    assert HostLock(operation).take() is None
    assert engine.get("/configs") == []


def test_deploys_of_one_stack_run_in_their_order_and_plan_after_the_wait(deploy: Start) -> None:
    first, second, third = (deploy("shop", tag) for tag in (1, 2, 3))
    first.plan()
    assert second.plan()["waits_for"].startswith("stack shop by job1@ci")
    assert "plans" not in third.plan()
    first.apply()
    first.end()
    assert third.plan()["waits_for"].startswith("stack shop by job2@ci")
    (step,) = second.plan(queue_timeout=1)["plans"]["services"]["steps"]
    assert "from 'web:1' to 'web:2'" in step["description"]


def test_a_deploy_waits_longer_than_a_module_and_then_leaves_the_queue(deploy: Start, run_module: Runner, engine: FakeEngine) -> None:
    first = deploy("shop", 1)
    first.plan()
    result = deploy("shop", 2).plan(queue_timeout=200)
    assert result["msg"].startswith("Timed out after 200 s waiting for another deploy: stack shop by job1@ci")
    assert run_module.clock.now == 200
    first.end()
    assert engine.get("/configs") == []


def test_a_deploy_that_claims_everything_runs_alone(deploy: Start) -> None:
    deploy("shop").plan()
    pruning = deploy("blog")
    pruning.ticket["claims"] = ["*"]
    assert pruning.plan()["waits_for"].startswith("stack shop")
    assert deploy("wiki").plan()["waits_for"].startswith("stack blog")


def test_a_deploy_without_changes_writes_nothing(deploy: Start, engine: FakeEngine) -> None:
    shop = deploy("shop")
    shop.apply()
    shop.end()
    engine.done.clear()
    assert shop.plan()["plans"]["services"]["steps"] == []
    assert engine.done == []


def test_a_failed_module_keeps_the_place_for_the_rollback(deploy: Start, engine: FakeEngine) -> None:
    shop = deploy("shop")

    def refuse_services(call: Call) -> None:
        if call.path == "/services/create":
            raise EngineError(str(call), 500, "no space left on device")

    engine.interfere = refuse_services
    result = shop.apply()
    assert result["failed"] and "no space left" in result["msg"]
    assert "waits_for" in deploy("shop", 2).plan()


@pytest.mark.parametrize("boot", [{}, {"boot": "of another manager"}])
def test_the_ticket_of_a_killed_deploy_expires(boot: dict[str, str], deploy: Start, run_module: Runner, engine: FakeEngine) -> None:
    SwarmLock(engine, replace(this_process(deploy("shop", 1).run, "services"), **boot))._hold()
    assert deploy("shop", 2).plan(queue_timeout=200)["locked"]
    assert run_module.clock.now == STALE_SECONDS


def test_a_deploy_that_arrives_while_the_last_one_leaves_keeps_its_lock(deploy: Start, engine: FakeEngine) -> None:
    leaving = deploy("shop")
    leaving.plan()
    arriving = SwarmLock(engine, this_process(deploy("blog").run, "plan"))

    def arrive(call: Call) -> None:
        if call.method == "DELETE":
            engine.interfere = lambda _call: None
            arriving._hold()

    engine.interfere = arrive
    leaving.end()
    assert [ticket.command for ticket in arriving.deploys()] == ["stack blog"]


def test_a_run_with_the_lock_alone_excludes_deploys(
    deploy: Start, run_module: Runner, engine: FakeEngine, monkeypatch: pytest.MonkeyPatch
) -> None:
    operation = SwarmLock(engine, this_process(OPERATION, "nodes"))
    operation._hold()

    def sleep(seconds: float) -> None:
        run_module.clock.sleep(seconds)
        operation._hold()

    monkeypatch.setattr(time, "sleep", sleep)
    assert "another run is in progress: ansible-playbook reboot.yml" in deploy("shop").plan(queue_timeout=200)["msg"]
    assert run_module.clock.now == LOCK_SECONDS


def test_a_release_without_a_queue_sees_a_run_that_has_not_ended(deploy: Start, engine: FakeEngine) -> None:
    """Up to 1.3.0, a run reads only these labels, and removes the lock if its process has ended."""
    deploy("shop").plan()
    (config,) = engine.get("/configs")
    holder = Holder.read(config["Spec"]["Labels"])
    assert (config["Spec"]["Name"], holder.run, holder.process) == ("meshwork.swarm.lock", "deploys", "")
    assert not has_ended(holder, this_process(OPERATION, "nodes"))


@pytest.mark.parametrize(("ending", "free"), [("laptop/1", True), ("laptop/", False), ("it's $another", False)])
def test_a_playbook_ends_only_its_own_reservation(ending: str, free: bool, deploy: Start) -> None:
    lock = HostLock(this_process(OPERATION, "nodes"))
    lock.take()
    lock.release(reserve=True)
    subprocess.run(["sh", "-c", end_reservation(ending, apply_lock.FILE)], check=True, timeout=60)
    assert ("plans" in deploy("shop").plan()) is free


def test_only_its_own_controller_can_end_the_ticket_of_a_canceled_deploy(deploy: Start) -> None:
    canceled, again, elsewhere = (deploy("shop", tag) for tag in (1, 2, 3))
    canceled.ticket.update(controller="laptop", controller_process=7)
    again.ticket.update(controller="laptop", controller_process=8)
    elsewhere.ticket.update(controller="runner", controller_process=7)
    canceled.plan()
    assert again.plan()["neighbors"] == {canceled.run["id"]: 7}
    assert elsewhere.plan()["neighbors"] == {}
    assert again.plan(queue_timeout=0, ended=[canceled.run["id"]])["locked"]


def test_an_operation_neither_passes_nor_blocks_a_deploy_between_its_modules(
    deploy: Start, run_module: Runner, engine: FakeEngine, monkeypatch: pytest.MonkeyPatch
) -> None:
    shop = deploy("shop")
    shop.plan()
    # a user without sudo cannot reserve the host
    Path(apply_lock.FILE).touch()
    host_lock = HostLock(this_process(shop.run, "services"))

    def sleep(seconds: float) -> None:
        run_module.clock.sleep(seconds)
        assert host_lock.take() is None
        host_lock.release(reserve=False)

    monkeypatch.setattr(time, "sleep", sleep)
    result = run_module("cluster", engine, {"task_history_retention_limit": 2, "_run": OPERATION})
    assert result["msg"].startswith("this swarm: a deploy is in progress: stack shop")


def test_a_deploy_renews_its_ticket_while_an_older_release_has_the_host(deploy: Start, engine: FakeEngine) -> None:
    shop = deploy("shop")
    shop.plan()
    Path(apply_lock.FILE).touch()
    older = HostLock(this_process(OPERATION, "nodes"))
    assert older.take() is None
    engine.done.clear()
    assert shop.apply()["msg"].startswith("this host: another run is in progress")
    assert engine.done[0].path.startswith("/configs/")
    older.release(reserve=False)


def fail_and_wait(run_module: Runner, engine: FakeEngine, run: dict[str, Any], meanwhile: Callable[[], None], **context: Any) -> Any:
    """Deploy a release of shop that crashes, with an automatic rollback. Call `meanwhile` once, after 20 s of its wait."""
    engine.managed().failing["web:2"] = 1
    sleep, calls = time.sleep, [meanwhile]

    def pause(seconds: float) -> None:
        sleep(seconds)
        if calls and run_module.clock.now >= 20:
            calls.pop()()

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(time, "sleep", pause)
        entry = {"name": "shop", "image": "web:2", "on_failure": "rollback"}
        return run_module("services", engine, {"services": [entry], "wait_timeout": 60, "_run": {**run, "lock": HELD}, **context})


def begin(kind: str, deploy: Start, engine: FakeEngine) -> dict[str, Any]:
    """Deploy the first release, and return a run that has the lock."""
    first, second = deploy("shop", 1), deploy("shop", 2)
    first.apply()
    first.end()
    if kind == "deploy":
        second.plan()
        return second.run
    lock = SwarmLock(engine, this_process(OPERATION, ""))
    assert lock.take() is None
    lock.resume(HELD)
    lock.release(reserve=True)
    return OPERATION


def rollback_lock(deploy: Start, engine: FakeEngine, stack: str = "shop") -> SwarmLock:
    return SwarmLock(engine, this_process(deploy(stack, 3).run, "plan"))


@pytest.mark.parametrize("kind", ["site", "deploy"])
def test_a_rollback_takes_the_lock_of_a_run_that_only_waits(kind: str, deploy: Start, run_module: Runner, engine: FakeEngine) -> None:
    run, rollback = begin(kind, deploy, engine), rollback_lock(deploy, engine)

    result = fail_and_wait(run_module, engine, run, lambda: rollback.take_offer(lambda: True), _unready=[])

    assert "the run has lost its lock, and starts no further step" in result["msg"] and run_module.clock.now < 25
    assert [step["action"] for step in result["steps"]] == ["update"]
    assert rollback.is_taken and [ticket.run for ticket in rollback.deploys()] == ["ci/shop3"]
    rollback.release(reserve=False)


@pytest.mark.parametrize(
    ("kind", "stack", "has_steps", "context"),
    [("site", "shop", True, {}), ("site", "shop", False, {"_unready": []}), ("deploy", "blog", True, {"_unready": []})],
    ids=["an operation", "a rollback without steps", "a rollback of another stack"],
)
def test_a_run_keeps_a_lock_that_no_rollback_needs_or_may_have(
    kind: str, stack: str, has_steps: bool, context: dict[str, Any], deploy: Start, run_module: Runner, engine: FakeEngine
) -> None:
    run, rollback = begin(kind, deploy, engine), rollback_lock(deploy, engine, stack)

    result = fail_and_wait(run_module, engine, run, lambda: rollback.take_offer(lambda: has_steps), **context)

    assert [step["action"] for step in result["steps"]] == ["update", "rollback"]
    assert not any(label.startswith("waits.") for config in engine.get("/configs") for label in config["Spec"]["Labels"])


@pytest.mark.parametrize("is_rollback", [False, True])
def test_only_a_rollback_passes_a_deploy_that_waits(is_rollback: bool, deploy: Start, engine: FakeEngine) -> None:
    SwarmLock(engine, this_process(begin("deploy", deploy, engine), "services")).offer(only_waits=True)
    assert deploy("shop", 3).plan(is_rollback=is_rollback).get("locked", False) == is_rollback


def test_a_comparison_verifies_nothing_after_a_rollback_has_taken_its_lock(deploy: Start, engine: FakeEngine) -> None:
    request = CheckRequest(ports=False, only_services=[], lock_of=begin("site", deploy, engine)["id"])
    rollback = rollback_lock(deploy, engine)
    SwarmChecks(engine, replace(request, keeps_waiting=True)).run()
    rollback.take_offer(lambda: True)
    rollback.release(reserve=False)
    with pytest.raises(LockLost):
        SwarmChecks(engine, replace(request, verifies=["shop"])).run()
