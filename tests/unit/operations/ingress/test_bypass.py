# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bypass of the ingress network: its stages on a simulated manager, and its plan and rules on a node."""

import copy
import time
from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import waiting
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress import node
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.apply_node import attach
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.names import NAME
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.node import BypassRoute, NodeBypass
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.published import REQUESTED, is_interrupted, published, specs, subnets

STAGES = ("prepare", "replace", "finish")


def options(engine: FakeEngine, stage: str = "prepare", requested: Any = REQUESTED, **bypass: Any) -> dict[str, Any]:
    return {**requested, "_stage": stage, "_bypass": {"enabled": True, "nodes": [engine.node_id], **bypass}}


def service(engine: FakeEngine, name: str) -> dict[str, Any]:
    return next(each for each in engine.managed().services.values() if each["Spec"]["Name"] == name)


def with_front(engine: FakeEngine, **network: Any) -> FakeEngine:
    """The service web is also on the overlay network front."""
    engine.do(Call("POST", "/networks/create", body={"Name": "front", "Driver": "overlay", "Attachable": True, **network}))
    for _read in range(5):
        engine.get("/networks")
    web = service(engine, "web")
    spec = {**web["Spec"], "TaskTemplate": {**web["Spec"]["TaskTemplate"], "Networks": [{"Target": "front", "Aliases": ["www"]}]}}
    engine.do(Call("POST", f"/services/{web['ID']}/update", {"version": web["Version"]["Index"]}, spec))
    for _read in range(10):
        engine.get("/networks")
    return engine


def temporary(engine: FakeEngine) -> list[str]:
    return sorted(each["Name"] for each in engine.managed().networks.values() if each["Name"].startswith(NAME))


def role(run_module: Runner, engine: FakeEngine, requested: Any = REQUESTED, **bypass: Any) -> list[dict[str, Any]]:
    """The results of the tasks that the role runs on the manager."""
    results = []
    for stage in STAGES:
        results.append(run_module("ingress_network", engine, options(engine, stage, requested, **bypass)))
        assert not results[-1]["failed"], results[-1]["msg"]
        if "_bypass" not in results[0]:
            break
    return results


def warnings(run_module: Runner, engine: FakeEngine, monkeypatch: pytest.MonkeyPatch, **bypass: Any) -> str:
    found: list[str] = []
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.warn", lambda _module, text: found.append(text))
    assert not run_module("ingress_network", engine, options(engine, **bypass), check=True)["failed"]
    return "\n".join(found)


def test_the_stages_apply_what_check_mode_shows_and_leave_nothing(run_module: Runner) -> None:
    engine = with_front(published())
    before = specs(engine)
    planned = run_module("ingress_network", copy.deepcopy(engine), options(engine), check=True)
    assert "_bypass" not in planned
    applied = [step["description"] for result in role(run_module, engine) for step in result["steps"]]
    assert applied == [step["description"] for step in planned["steps"] if "_ingress_bypass" not in step["call"]]
    assert [step["action"] for step in planned["steps"] if "_ingress_bypass" in step["call"]] == ["create", "remove"]
    assert not any("do not answer" in step["impact"] for step in planned["steps"])
    assert (specs(engine), subnets(engine), temporary(engine)) == (before, ["10.44.0.0/24"], [])
    assert [result["changed"] for result in role(run_module, engine)] == [False]


def test_each_port_has_a_route_to_the_vip_on_an_attachable_network(run_module: Runner) -> None:
    engine = with_front(published())
    found = run_module("ingress_network", engine, options(engine))["_bypass"]
    own = f"{NAME}-{service(engine, 'dns')['ID'][:12]}"
    assert (found["start"], temporary(engine)) == ([engine.node_id], [NAME, own])
    ids = {each["Name"]: each["Id"] for each in engine.managed().networks.values()}
    routes = [BypassRoute(**each) for each in found["routes"]]
    assert [replace(route, vip="") for route in routes] == [
        BypassRoute("dns", "udp", 5353, 53, own, "", 1, True),
        BypassRoute("web", "tcp", 8080, 80, "front", "", 2, True),
    ]
    for route in routes:
        vips = {each["NetworkID"]: each["Addr"] for each in service(engine, route.service)["Endpoint"]["VirtualIPs"]}
        assert vips[ids[route.network]].startswith(f"{route.vip}/")


@pytest.mark.parametrize(("front", "encrypted"), [({"Attachable": False}, False), ({}, True)])
def test_a_network_is_not_used_if_it_is_not_attachable_or_loses_the_encryption(run_module: Runner, front: Any, encrypted: bool) -> None:
    engine = with_front(published(), **front)
    if encrypted:
        run_module("ingress_network", engine, {"encrypted": True, "replace": "in_use"})
    found = run_module("ingress_network", engine, options(engine))["_bypass"]
    used = {route["network"] for route in found["routes"]}
    assert len(used) == 2 and used < set(temporary(engine))
    assert {"encrypted" in each["Options"] for each in engine.managed().networks.values() if each["Name"] in used} == {encrypted}


@pytest.mark.parametrize(
    ("stage", "calls"), [("prepare", 1), ("prepare", 4), *(("replace", n) for n in (0, 1, 3, 7)), ("finish", 1), ("finish", 4)]
)
@pytest.mark.parametrize(("requested", "enabled"), [(REQUESTED, True), (REQUESTED, False), ({"resume_only": True}, True)])
def test_the_next_run_completes_or_removes_an_interrupted_bypass(
    run_module: Runner, stage: str, calls: int, requested: Any, enabled: bool
) -> None:
    engine = published()
    before = specs(engine)
    for earlier in STAGES[: STAGES.index(stage)]:
        run_module("ingress_network", engine, options(engine, earlier))
    assert is_interrupted(run_module, engine, options(engine, stage), calls)
    assert run_module("ingress_network", engine, options(engine, requested=requested), check=True)["changed"]
    assert len(role(run_module, engine, requested, enabled=enabled)) == 3
    assert (specs(engine), temporary(engine), len(subnets(engine))) == (before, [], 1)
    assert requested != REQUESTED or subnets(engine) == ["10.44.0.0/24"]


def test_ports_that_were_suspended_without_a_bypass_return_at_once(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    """Releases without a bypass leave this state."""
    engine = published()
    before = specs(engine)
    assert is_interrupted(run_module, engine, REQUESTED, 1)
    assert "because an interrupted run has unpublished them without a bypass" in warnings(run_module, engine, monkeypatch)
    assert len(role(run_module, engine)) == 1
    assert (specs(engine), subnets(engine)) == (before, ["10.44.0.0/24"])


def test_the_networks_stay_while_a_node_still_runs_the_bypass(run_module: Runner) -> None:
    engine = published()
    for stage in STAGES[:2]:
        run_module("ingress_network", engine, options(engine, stage))
    network = next(each["Id"] for each in engine.managed().networks.values() if each["Name"] == NAME)
    task = {"Spec": {"NetworkAttachmentSpec": {}}, "DesiredState": "running", "Status": {"State": "running"}, "NodeID": engine.node_id}
    engine.managed().attachments.append({**task, "NetworksAttachments": [{"Network": {"ID": network}}]})
    engine.done.clear()
    result = run_module("ingress_network", engine, options(engine, "finish"))
    assert f"the container {NAME} still runs on node1" in result["msg"] and engine.done == []


def test_the_module_services_keeps_a_service_on_the_network_of_an_interrupted_bypass(run_module: Runner) -> None:
    engine = with_front(published(), Attachable=False)
    run_module("ingress_network", engine, options(engine))
    before = specs(engine)["web"]["TaskTemplate"]["Networks"]
    result = run_module("services", engine, {"services": [{"name": "web", "stack": "shop", "networks": [{"name": "front"}]}]})
    assert not result["failed"], result["msg"]
    assert len(before) == 2 and specs(engine)["web"]["TaskTemplate"]["Networks"] == before


def test_the_plan_gives_the_reason_and_the_length_of_each_gap(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = published()
    service(engine, "web")["Spec"]["UpdateConfig"] = {"Parallelism": 1, "Delay": 20 * 10**9}
    assert "for about 90 s, because ingress_bypass is false." in warnings(run_module, engine, monkeypatch, enabled=False)
    assert "because no host of this run is an active node" in warnings(run_module, engine, monkeypatch, nodes=[])
    for name, availability in (("node2", "drain"), ("node3", "active")):
        other = {**engine.node, "ID": name, "Description": {**engine.node["Description"], "Hostname": name}}
        engine.managed().nodes[name] = {**other, "Spec": {"Role": "worker", "Availability": availability}}
    found = warnings(run_module, engine, monkeypatch, nodes=[engine.node_id, "node2"])
    assert "on node2 for about 90 s, because Docker connects no container to an overlay on a drained or paused node" in found
    assert "on node3 for about 90 s, because the bypass starts only on the hosts of this run" in found
    assert "service dns: its ports do not answer for about 10 s" in found and "service web" not in found
    used = {**REQUESTED, "subnets": None, "used_subnets": [{"subnet": "10.0.0.0/8", "used_by": "a route"}]}
    assert "have no free subnet for the bypass" in warnings(run_module, engine, monkeypatch, requested=used)


ROUTES = [
    BypassRoute("web", "tcp", 8080, 80, "front", "10.0.1.2", 2, True),
    BypassRoute("dns", "udp", 53, 5353, "front", "10.0.1.3", 1, True),
]
FILTER = "-A FORWARD -j USERS-OWN\n-A FORWARD -j DOCKER-USER\n-A FORWARD -j DOCKER-FORWARD\n"
RUNNING = NodeBypass(True, "2026-12-26T10:00:00Z", frozenset({NAME, "front"}), filter=FILTER)


def forwarding() -> NodeBypass:
    """The node after its last step."""
    filter_, nat = (part.replace("-I ", "-A ") for part in node.host_rules(ROUTES, RUNNING, "172.18.0.9").split("*nat"))
    return replace(RUNNING, nat=nat, filter=FILTER + filter_)


@pytest.mark.parametrize(
    ("found", "actions"),
    [
        (NodeBypass(), ["import", "create", "start", "connect", "forward"]),
        (RUNNING, ["forward"]),
        (forwarding(), []),
        (replace(forwarding(), started="2026-12-26T11:00:00Z"), ["forward"]),
        (replace(forwarding(), started=""), ["release", "remove", "create", "start", "connect", "forward"]),
    ],
    ids=["new", "without rules", "complete", "restarted", "stopped"],
)
def test_a_node_continues_from_its_current_state(found: NodeBypass, actions: list[str]) -> None:
    assert [step.action for step in node.plan_start(ROUTES, found).steps] == actions


class Refusing:
    """An Engine that refuses its first calls."""

    def __init__(self, message: str, times: int) -> None:
        self.message, self.times, self.calls = message, times, []

    def do(self, call: Call) -> None:
        self.calls.append(call.path.rpartition("/")[2])
        if len(self.calls) <= self.times:
            raise EngineError(str(call), 500, self.message)


@pytest.mark.parametrize(("action", "undo"), [("start", "stop"), ("connect", "disconnect")])
def test_an_attachment_that_has_timed_out_is_cleared_and_repeated(monkeypatch: pytest.MonkeyPatch, action: str, undo: str) -> None:
    monkeypatch.setattr(waiting, "time", SimpleNamespace(sleep=lambda _seconds: time.sleep(0.01)))
    step = next(each for each in node.plan_start(ROUTES, NodeBypass()).steps if each.action == action)
    engine = Refusing("attaching to network failed: context deadline exceeded", 1)
    attach(engine, step, 10)
    assert engine.calls == [action, action, undo, action]
    with pytest.raises(EngineError, match="attaching to network failed"):
        attach(Refusing(engine.message, 10**9), step, 0.1)
    engine = Refusing("no space left on device", 1)
    with pytest.raises(EngineError, match="no space left"):
        attach(engine, step, 10)
    assert engine.calls == [action]


def test_a_node_returns_its_ports_before_it_removes_the_container() -> None:
    assert [step.item for step in node.plan_removal(forwarding()).steps] == ["published ports", f"container {NAME}", f"image {NAME}"]
    assert not node.plan_removal(NodeBypass(filter=FILTER)).steps


def test_the_rules_of_users_come_before_the_bypass_and_no_rule_is_added_twice() -> None:
    lines = node.host_rules(ROUTES, forwarding(), "172.18.0.9").splitlines()
    assert [line.split()[:3] for line in lines if line.startswith("-I")] == [
        ["-I", "FORWARD", "3"],
        ["-I", "PREROUTING", "1"],
        ["-I", "OUTPUT", "1"],
    ]
    assert [line.split()[1] for line in lines if line.startswith("-D")] == ["FORWARD", "PREROUTING", "OUTPUT"]


@pytest.mark.parametrize(
    ("version", "overtakes"), [("26.1.5+dfsg1", False), ("28.5.2", False), ("25.0.13", True), ("29.7.2", True), ("29.8.0", False)]
)
def test_the_engines_that_move_their_jump_before_ours(version: str, overtakes: bool) -> None:
    assert node.overtakes_chain(version) == overtakes


def test_the_table_of_nftables_comes_before_iptables_and_has_each_port() -> None:
    lines = node.early_table(ROUTES, "172.18.0.9").splitlines()
    assert lines[1] == "delete table ip meshwork_ingress_bypass"
    assert sum("priority -101" in line for line in lines) == 2
    for route in ROUTES:
        assert sum(line.endswith(f"local {route.protocol} dport {route.published} dnat to 172.18.0.9") for line in lines) == 2


def test_a_node_with_the_firewall_backend_nftables_is_not_changed() -> None:
    plan = node.plan_start(ROUTES, NodeBypass(nftables=True))
    assert not plan.steps and "ingress_bypass: false" in str(plan.problems[0])


def test_the_targets_of_the_routing_mesh_are_read_for_all_engines() -> None:
    nat = (
        "-A DOCKER-INGRESS -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.18.0.2:8080\n"
        "-A DOCKER ! -i docker_gwbridge -p udp -m udp --dport 53 -j DNAT --to-destination 172.18.0.3:53\n"
    )
    assert node.mesh_targets(f"*nat\n{forwarding().nat}{nat}") == {("tcp", 8080): "172.18.0.2", ("udp", 53): "172.18.0.3"}
