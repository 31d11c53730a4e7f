# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The swarm loses its leader during a run: the managers elect another one, and the run is completed."""

from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, NoLeader
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.waiting import ELECTION, despite_elections
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read as read_membership
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.refusal import NO_LEADER

from .test_reconcile import RUNS, furnished

LOST = (
    NO_LEADER,
    "rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status",
    "rpc error: code = Unavailable desc = transport is closing",
)
CONTENT = {"name": "key", "content": "a"}
CHANGES = [*RUNS, ("secrets", furnished, {"secrets": [CONTENT]}), ("configs", furnished, {"configs": [CONTENT]})]


def steps(result: dict[str, Any]) -> list[tuple[str, str]]:
    """The steps of a run, sorted."""
    return sorted((step["action"], step["item"]) for step in result["steps"])


def lose_leader(engine: FakeEngine, message: str, applied: bool) -> None:
    """Lose the leader during the first change of the swarm, after or before the change is `applied`."""

    def lose(call: Call) -> None:
        if engine.swarm is None or len(engine.done) > 1:
            return
        if applied:
            engine._answer(lambda: engine._change(call, call.body), call)
        engine.swarm.electing = 10
        raise client._refused(str(call), 500, message)

    engine.interfere = lose


@pytest.mark.parametrize("applied", [False, True], ids=["not applied", "applied"])
@pytest.mark.parametrize("message", LOST, ids=["no leader", "lost", "unavailable"])
@pytest.mark.parametrize(("name", "build", "options"), CHANGES)
def test_a_run_is_completed_after_the_loss_of_the_leader(
    name: str, build: Callable[[], FakeEngine], options: dict[str, Any], message: str, applied: bool, run_module: Runner
) -> None:
    results = []
    for lost in (False, True):
        engine = build()
        own = {"nodes": [{**each, "id": engine.node_id} for each in options["nodes"]]} if "nodes" in options else {}
        if lost:
            lose_leader(engine, message, applied)
        results.append(run_module(name, engine, {**options, **own}))
    undisturbed, disturbed = results
    assert (disturbed["failed"], disturbed["changed"]) == (undisturbed["failed"], undisturbed["changed"]), disturbed
    assert steps(disturbed) == steps(undisturbed)


def test_a_run_waits_for_the_end_of_an_election(run_module: Runner) -> None:
    engine = furnished()
    engine.managed().electing = 20
    result = run_module("services", engine, {"services": [{"name": "web", "replicas": 3}]})
    assert (result["failed"], result["changed"]) == (False, True), result
    engine.managed().electing = 20
    assert run_module("cluster_info", engine, {"gather": ["nodes"]})["nodes"]


def test_a_swarm_without_a_leader_is_an_error_after_a_minute(run_module: Runner) -> None:
    engine = furnished()
    engine.managed().electing = 10**6
    result = run_module("services", engine, {"services": [{"name": "web", "replicas": 3}]})
    assert result["msg"].startswith("services: this manager reaches no leader. Its swarm has 1 manager (10.0.0.11:2377). ")
    assert ELECTION <= run_module.clock.now <= ELECTION + 1


@pytest.mark.parametrize(("others", "waits"), [(("10.0.0.12:2377",), True), ((), False)])
def test_a_run_waits_for_an_election_only_if_a_majority_is_reachable(
    others: tuple[str, ...], waits: bool, monkeypatch: pytest.MonkeyPatch, run_module: Runner
) -> None:
    engine = furnished()
    engine.on_this_host = True
    for number in (2, 3):
        node = engine.managed().nodes[engine.node_id]
        manager = {**node["ManagerStatus"], "Addr": f"10.0.0.1{number}:2377"}
        engine.managed().nodes[f"n{number}"] = {**node, "ID": f"n{number}", "ManagerStatus": manager}
    monkeypatch.setattr(read_membership, "answering", lambda _asked: others)
    engine.managed().electing = 10**6
    message = run_module("services", engine, {"services": [{"name": "web", "replicas": 3}]})["msg"]
    assert ("the playbook recover" in message, "Do not force a new cluster" in message) == (not waits, waits)
    assert (run_module.clock.now >= ELECTION) == waits


@pytest.mark.parametrize("path", ["/swarm/join", "/swarm/leave"])
def test_an_unreachable_manager_is_not_a_lost_leader(path: str) -> None:
    refused = client._refused(f"POST {path}", 500, LOST[2])
    assert isinstance(refused, EngineError) and not isinstance(refused, NoLeader)
    assert isinstance(client._refused(f"POST {path}", 500, NO_LEADER), NoLeader)


def test_an_election_has_its_own_minute(run_module: Runner) -> None:
    """The leader can be lost long after the start of a run, such as between two waits of a replacement."""
    attempts: list[float] = []

    def act() -> str:
        attempts.append(run_module.clock.now)
        if len(attempts) == 1:
            run_module.clock.sleep(2 * ELECTION)
            raise NoLeader("POST /networks/create", 500, NO_LEADER)
        return "done"

    assert despite_elections(act) == "done"
