# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs of modules with a fake Engine: check mode, retries, timeouts, errors, and the number of Engine calls."""

import copy
from collections.abc import Callable
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, OutOfSequence
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import POLL_SECONDS, ROUNDS
from fakes.authority import root
from fakes.engine import Delays, FakeEngine
from fakes.module import Runner

BACK = {"name": "back", "subnets": [{"subnet": "10.20.1.0/24"}], "encrypted": True}
WEB = {"name": "web", "image": "nginx:1.27", "replicas": 2, "networks": [{"name": "back"}]}


def new_swarm(delays: Delays | None = None) -> FakeEngine:
    """The Engine of the only manager of a new swarm."""
    engine = FakeEngine(delays=delays or Delays())
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    engine.done.clear()
    engine.calls = 0
    return engine


def furnished() -> FakeEngine:
    """The same with a network and a service."""
    engine = new_swarm()
    engine.do(
        Call(
            "POST",
            "/networks/create",
            body={
                "Name": "back",
                "Driver": "overlay",
                "IPAM": {"Config": [{"Subnet": "10.20.1.0/24"}]},
                "Options": {"encrypted": ""},
                "Labels": {"io.meshwork.swarm.owned": "true"},
            },
        )
    )
    for _read in range(5):
        engine.get("/networks")
    spec = {
        "Name": "web",
        "Labels": {"io.meshwork.swarm.owned": "true"},
        "Mode": {"Replicated": {"Replicas": 2}},
        "TaskTemplate": {"ContainerSpec": {"Image": "nginx:1.27"}, "Networks": [{"Target": "back"}]},
        "EndpointSpec": {"Mode": "vip"},
    }
    engine.do(Call("POST", "/services/create", body=spec))
    engine.done.clear()
    engine.calls = 0
    return engine


RUNS: list[tuple[str, Callable[[], FakeEngine], dict[str, Any]]] = [
    ("cluster", FakeEngine, {"advertise_addr": "eth0", "labels": {"a": 1}}),
    ("cluster", new_swarm, {"task_history_retention_limit": 2}),
    ("cluster", new_swarm, {"task_history_retention_limit": 5}),
    ("cluster", FakeEngine, {"signing_ca_cert": root("own")[0], "signing_ca_key": root("own")[1]}),
    ("cluster", new_swarm, {"signing_ca_cert": root("own")[0], "signing_ca_key": root("own")[1], "labels": {"a": 1}}),
    ("cluster", new_swarm, {"external_cas": [{"url": "https://ca.lab:8888/sign"}]}),
    ("nodes", new_swarm, {"nodes": [{"id": "OWN", "labels": {"zone": "a"}, "availability": "drain"}]}),
    ("networks", new_swarm, {"networks": [BACK, {"name": "front"}]}),
    ("networks", furnished, {"networks": [BACK]}),
    ("networks", furnished, {"networks": [{"name": "back", "state": "absent"}]}),
    ("networks", furnished, {"networks": [{**BACK, "encrypted": False}]}),
    ("ingress_network", new_swarm, {"subnets": [{"subnet": "10.44.0.0/24"}], "mtu": 1400}),
    ("services", furnished, {"services": [{**WEB, "name": "other"}, {"name": "web", "replicas": 4}]}),
    ("services", furnished, {"services": [WEB]}),
    ("services", furnished, {"services": [{**WEB, "name": "other"}], "exclusive": True}),
]


def planned(result: dict[str, Any]) -> dict[str, Any]:
    """The result of a run without the objects: only the Engine knows some of their values, such as IDs."""
    return {name: value for name, value in result.items() if name not in ("cluster", "membership", "networks")}


@pytest.mark.parametrize(("name", "build", "options"), RUNS)
def test_check_mode_returns_the_same_as_a_real_run(
    name: str, build: Callable[[], FakeEngine], options: dict[str, Any], run_module: Runner
) -> None:
    engine = build()
    own = {"nodes": [{**each, "id": engine.node_id} for each in options["nodes"]]} if "nodes" in options else {}
    twin = copy.deepcopy(engine)
    dry = run_module(name, twin, {**options, **own}, check=True)
    real = run_module(name, engine, {**options, **own})
    assert dry.keys() == real.keys()
    assert planned(dry) == planned(real)
    assert twin.done == []
    assert bool(engine.done) == real["changed"]
    again = run_module(name, engine, {**options, **own})
    assert real["failed"] or (again["changed"], again["steps"], again["diff"]) == (False, [], [])


def test_check_mode_returns_the_same_for_a_joining_host(run_module: Runner) -> None:
    results = []
    for check in (True, False):
        manager = new_swarm()
        joining = FakeEngine("10.0.0.12", "node2", hosts=manager.hosts)
        token = manager.get("/swarm")["JoinTokens"]["Worker"]
        results.append(run_module("membership", joining, {"remote_addrs": ["10.0.0.11:2377"], "join_token": token}, check=check))
    assert planned(results[0]) == planned(results[1])
    assert results[0]["changed"]
    assert results[1]["membership"]["node_id"] == joining.node_id


def test_an_update_out_of_sequence_is_planned_again(run_module: Runner) -> None:
    engine = new_swarm()

    def other_client(_call: Call) -> None:
        if len(engine.done) == 1 and engine.swarm:
            engine.swarm.cluster["Spec"]["Labels"] = {"by": "another client"}
            engine.swarm.bump(engine.swarm.cluster)

    engine.interfere = other_client
    result = run_module("cluster", engine, {"task_history_retention_limit": 2})
    assert (result["failed"], result["changed"], len(engine.done)) == (False, True, 2)
    assert len(result["steps"]) == 1
    assert len(result["diff"]) == 2, "the first plan is not in the diff, since it was not applied"
    assert engine.get("/swarm")["Spec"]["Labels"] == {"by": "another client"}
    assert engine.get("/swarm")["Spec"]["Orchestration"] == {"TaskHistoryRetentionLimit": 2}


def test_another_client_that_keeps_changing_the_swarm_is_an_error(run_module: Runner) -> None:
    engine = new_swarm()

    def always(call: Call) -> None:
        raise OutOfSequence(str(call), 500, "rpc error: code = Unknown desc = update out of sequence")

    engine.interfere = always
    result = run_module("cluster", engine, {"task_history_retention_limit": 2})
    assert (result["failed"], result["changed"], result["steps"]) == (True, False, [])
    assert len(engine.done) == ROUNDS
    reason = "Another client changed the swarm during each of 5 attempts. Run again when it has finished. Last error: "
    assert result["msg"].startswith(reason) and "update out of sequence" in result["msg"]


WITH_PROBLEM = [
    ("networks", {"networks": [{"name": "new"}, {"name": "back", "state": "absent"}]}),
    ("services", {"services": [{"name": "web", "replicas": 9}, {"name": "new", "image": "x", "networks": [{"name": "nonesuch"}]}]}),
    ("cluster", {"subnet_size": 26, "task_history_retention_limit": 1}),
]


@pytest.mark.parametrize(("name", "options"), WITH_PROBLEM)
@pytest.mark.parametrize("check", [True, False])
def test_nothing_changes_if_one_item_has_a_problem(name: str, options: dict[str, Any], check: bool, run_module: Runner) -> None:
    engine = furnished()
    result = run_module(name, engine, options, check=check)
    assert (result["failed"], result["changed"], result["steps"], engine.done) == (True, False, [], [])


def test_a_timeout_names_the_object(run_module: Runner) -> None:
    engine = new_swarm(Delays(allocation=10**6))
    result = run_module("networks", engine, {"networks": [BACK], "wait_timeout": 7})
    assert (result["failed"], result["changed"]) == (True, True)
    assert result["msg"].startswith("Timed out after 7 s: ") and "network back" in result["msg"]
    assert 7 <= run_module.clock.now <= 7 + POLL_SECONDS


def test_a_busy_host_is_read_less_often_during_a_long_wait(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine, clock, pauses = new_swarm(Delays(allocation=10**6)), run_module.clock, []
    read = engine.get

    def slow(path: str, query: Any = None) -> Any:
        clock.now += 0.3
        return read(path, query)

    def sleep(seconds: float) -> None:
        pauses.append(seconds)
        clock.sleep(seconds)

    monkeypatch.setattr(engine, "get", slow)
    monkeypatch.setattr(reconcile.time, "sleep", sleep)
    run_module("networks", engine, {"networks": [BACK], "wait_timeout": 60})
    assert (pauses[0], pauses[-1]) == (POLL_SECONDS, reconcile.MAX_POLL_SECONDS)
    assert pauses == sorted(pauses)


def test_the_wait_after_a_step_has_the_same_timeout(run_module: Runner) -> None:
    engine = new_swarm(Delays(lingering=10**6))
    result = run_module("ingress_network", engine, {"subnets": [{"subnet": "10.44.0.0/24"}], "wait_timeout": 3})
    assert (result["failed"], result["changed"], len(result["steps"])) == (True, True, 1)
    assert result["msg"].startswith("Timed out after 3 s: ") and "ingress network" in result["msg"]
    assert 3 <= run_module.clock.now <= 3 + POLL_SECONDS


def test_a_timeout_shows_the_tasks_of_a_service(run_module: Runner) -> None:
    engine = furnished()
    engine.delays.task_start = 10**6
    result = run_module("services", engine, {"services": [{"name": "web", "image": "nginx:1.28"}], "wait_timeout": 5})
    assert (
        result["msg"]
        == "Timed out after 5 s: service web: 0 of 2 tasks running, task 1 preparing on node1, task 2 preparing on node1."
        + " wait_timeout sets this time."
    )


def test_a_run_does_not_wait_for_an_update_that_was_rolled_back(run_module: Runner) -> None:
    engine = furnished()
    engine.delays.task_start = 10**6
    engine.managed().update_outcome = "rollback_completed"
    result = run_module("services", engine, {"services": [{"name": "web", "image": "nginx:1.28"}], "wait_timeout": 500})
    assert result["failed"] and "service web: " in result["msg"]
    assert run_module.clock.now == 0


def test_an_error_returns_the_applied_steps(run_module: Runner) -> None:
    engine = new_swarm()

    def refuse_third(call: Call) -> None:
        if len(engine.done) == 3:
            raise EngineError(str(call), 500, "rpc error: code = ResourceExhausted desc = no space left on device")

    engine.interfere = refuse_third
    result = run_module("networks", engine, {"networks": [{"name": name} for name in ("one", "two", "three", "four")]})
    assert (result["failed"], result["changed"]) == (True, True)
    assert [step["item"] for step in result["steps"]] == ["network one", "network two"]
    assert result["msg"].startswith('Docker refused "create ') and "network three" in result["msg"]
    assert result["msg"].endswith("(POST /networks/create): rpc error: code = ResourceExhausted desc = no space left on device (HTTP 500)")


def test_a_network_can_be_removed_while_docker_removes_it(run_module: Runner) -> None:
    engine = furnished()
    run_module("services", engine, {"services": [{"name": "web", "state": "absent"}]})
    engine.delays.lingering = 20
    network = next(each for each in engine.get("/networks") if each["Name"] == "back")
    engine.do(Call("DELETE", f"/networks/{network['Id']}"))
    result = run_module("networks", engine, {"networks": [{"name": "back", "state": "absent"}]})
    assert not result["failed"], result


def test_a_run_waits_until_a_promoted_manager_is_reachable(run_module: Runner) -> None:
    manager = new_swarm()
    other = FakeEngine("10.0.0.12", "node2", hosts=manager.hosts)
    tokens = manager.get("/swarm")["JoinTokens"]
    run_module("membership", other, {"remote_addrs": ["10.0.0.11:2377"], "join_token": tokens["Worker"]})
    result = run_module("nodes", manager, {"nodes": [{"id": other.node_id, "role": "manager"}]})
    assert (result["failed"], result["changed"]) == (False, True)
    assert manager.swarm and manager.swarm.nodes[other.node_id]["ManagerStatus"]["Reachability"] == "reachable"


def test_managers_are_demoted_only_after_new_managers_are_reachable(run_module: Runner) -> None:
    manager = new_swarm(Delays(promotion=6))
    other = FakeEngine("10.0.0.12", "node2", hosts=manager.hosts)
    token = manager.get("/swarm")["JoinTokens"]["Worker"]
    run_module("membership", other, {"remote_addrs": ["10.0.0.11:2377"], "join_token": token})
    third = FakeEngine("10.0.0.13", "node3", hosts=manager.hosts)
    token = manager.get("/swarm")["JoinTokens"]["Manager"]
    run_module("membership", third, {"role": "manager", "remote_addrs": ["10.0.0.11:2377"], "join_token": token})
    promoted_before: list[bool] = []

    def record(call: Call) -> None:
        if manager.node_id in call.path and third.swarm:
            promoted_before.append("ManagerStatus" in third.swarm.nodes[other.node_id])

    third.interfere = record
    roles = [{"id": other.node_id, "role": "manager"}, {"id": manager.node_id, "role": "worker"}]
    result = run_module("nodes", third, {"nodes": roles})
    assert (result["failed"], [step["action"] for step in result["steps"]]) == (False, ["promote", "demote"]), result
    assert promoted_before == [True]
    assert third.swarm and "ManagerStatus" not in third.swarm.nodes[manager.node_id]
    refused = run_module("nodes", third, {"nodes": [{"id": other.node_id, "role": "worker"}, {"id": third.node_id, "role": "worker"}]})
    assert refused["msg"] == "node node2: it is the last manager. Promote another node first."


def test_a_slow_join_continues_in_the_background(run_module: Runner) -> None:
    manager = new_swarm()
    slow = FakeEngine("10.0.0.12", "node2", delays=Delays(join=6), hosts=manager.hosts)
    token = manager.get("/swarm")["JoinTokens"]["Manager"]
    result = run_module("membership", slow, {"role": "manager", "remote_addrs": ["10.0.0.11:2377"], "join_token": token})
    assert (result["failed"], result["changed"]) == (False, True)
    assert slow.get("/info")["Swarm"]["ControlAvailable"]
    late = FakeEngine("10.0.0.13", "node3", delays=Delays(join=10**6), hosts=manager.hosts)
    options = {"role": "manager", "remote_addrs": ["10.0.0.11:2377"], "join_token": token, "wait_timeout": 4}
    result = run_module("membership", late, options)
    assert result["msg"].startswith("Timed out after 4 s: ") and "pending" in result["msg"]


def test_a_failed_leave_is_repeated(run_module: Runner) -> None:
    engine = new_swarm()

    def once(call: Call) -> None:
        if len(engine.done) == 1:
            raise EngineError(str(call), 500, "context deadline exceeded")

    engine.interfere = once
    result = run_module("membership", engine, {"state": "left", "force": True})
    assert (result["failed"], result["changed"], len(engine.done)) == (False, True, 2)
    assert engine.get("/info")["Swarm"]["LocalNodeState"] == "inactive"


def _many(kind: str, count: int) -> dict[str, Any]:
    if kind == "networks":
        return {"networks": [{"name": f"net{number}", "subnets": [{"subnet": f"10.{number}.0.0/24"}]} for number in range(20, 20 + count)]}
    if kind == "services":
        return {"services": [{"name": f"svc{number}", "image": "nginx:1.27", "networks": [{"name": "back"}]} for number in range(count)]}
    return {"nodes": [{"id": f"n{number}", "labels": {"zone": "a"}} for number in range(count)]}


@pytest.mark.parametrize(("kind", "calls"), [("networks", 6), ("services", 7), ("nodes", 3)])
def test_the_number_of_calls_does_not_depend_on_the_number_of_objects(kind: str, calls: int, run_module: Runner) -> None:
    counted = {}
    for count in (1, 10, 100):
        engine = furnished()
        for number in range(count) if kind == "nodes" else ():
            node = engine.swarm.nodes[engine.node_id] if engine.swarm else {}
            engine.swarm.nodes[f"n{number}"] = {**node, "ID": f"n{number}", "Spec": {**node["Spec"]}} if engine.swarm else {}
        options = _many(kind, count)
        first = run_module(kind, engine, options)
        assert len(first["steps"]) == count, first.get("msg")
        for _read in range(10):
            engine.get("/networks")
        engine.calls = 0
        assert not run_module(kind, engine, options)["changed"]
        counted[count] = engine.calls
    assert counted == {1: calls, 10: calls, 100: calls}


def test_services_reads_only_the_lists_that_it_needs(run_module: Runner) -> None:
    engine = new_swarm()
    alone = {"services": [{"name": "web", "image": "nginx:1.27"}]}
    assert run_module("services", engine, alone)["changed"]
    paths: list[str] = []
    get = engine.get
    engine.get = lambda path, query=None: (paths.append(path), get(path, query))[1]  # type: ignore[method-assign, func-returns-value]
    assert not run_module("services", engine, alone)["changed"]
    assert paths == ["/info", "/services", "/networks", "/configs", "/tasks", "/nodes"], "unproved releases, the tasks, and the nodes"
    paths.clear()
    assert not run_module("services", engine, {**alone, "wait": False})["changed"]
    assert paths == ["/info", "/services", "/networks", "/configs", "/tasks"], "the last release that worked, and tasks with old ports"
    paths.clear()
    published = {"name": "web", "publish": [{"target_port": 80, "published_port": 8080}]}
    assert run_module("services", engine, {"services": [published], "wait": False}, check=True)["changed"]
    assert paths[:7] == ["/info", "/services", "/networks", "/nodes", "/tasks", "/configs", "/tasks"], "the addresses of the routing mesh"
    assert paths[7:] == ["/tasks", "/images/nginx:1.27/json"], "whether the new tasks must wait for a slow registry"
