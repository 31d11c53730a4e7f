# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Containers and networks of an earlier swarm: when they count, and the restart of Docker that removes them."""

import socket
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.ports import listens
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.leftovers import RESTART, leftovers
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import NODE_LABEL, TASK_LABEL, Membership, held
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.plan import (
    HostMembership,
    RequestedMembership,
    plan_membership,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.plan import LocalNode, RequestedCluster, plan_cluster
from fakes.module import Runner


def network(identity: str, name: str, ingress: bool = False, scope: str = "swarm") -> dict[str, Any]:
    return {"Id": identity, "Name": name, "Ingress": ingress, "Scope": scope}


def task(node: str, name: str = "web.1.t1") -> dict[str, Any]:
    return {"Names": [f"/{name}"], "Labels": {NODE_LABEL: node, TASK_LABEL: "t1"}}


SWARM = [network("i2", "ingress", True), network("f2", "front")]
MANAGER = held("m", SWARM, [])
KEPT = held("", [network("f1", "front"), network("b", "bridge", scope="local")], [task("old")])
RESTARTS = "restart Docker, which still has the old network front and 1 container of an earlier swarm"
JOIN = RequestedMembership(remote_addrs=("10.0.0.11",), join_token="token")


@pytest.mark.parametrize(
    ("networks", "containers", "found"),
    [
        (SWARM, [task("w")], ""),
        ([network("r", "just removed")], [], ""),
        (SWARM, [task("old", name="committed-from-a-task")], ""),
        ([network("f1", "front"), network("i1", "ingress", True)], [], "the old networks front, ingress"),
        ([network("i3", "mesh", True)], [], "the old network mesh"),
        ([], [task("old")], "1 container of an earlier swarm"),
    ],
)
def test_a_node_is_compared_with_a_manager(networks: list[Any], containers: list[Any], found: str) -> None:
    assert leftovers(held("w", networks, containers), MANAGER) == found


def test_a_manager_with_an_old_network_does_not_make_healthy_nodes_restart() -> None:
    manager = held("m", [*SWARM, network("f1", "front")], [])
    assert leftovers(manager, manager) == "the old network front"
    assert leftovers(held("w", SWARM, []), manager) == ""


def plans(own: dict[str, Any]) -> list[Plan[Any]]:
    """The plans to join, to create a swarm, and to be in none."""
    host = HostMembership(Membership(), held=own)
    created = plan_cluster(RequestedCluster({}), LocalNode(Membership(), held=own))
    return [plan_membership(JOIN, host), created, plan_membership(RequestedMembership("left"), host)]


def test_docker_restarts_first_on_a_host_outside_a_swarm() -> None:
    assert [[step.action for step in plan.steps] for plan in plans(KEPT)] == [["repair", "join"], ["repair", "init"], ["repair"]]
    assert {plan.steps[0].description for plan in plans(KEPT)} == {RESTARTS}
    assert [[step.action for step in plan.steps] for plan in plans(held("", [], []))] == [["join"], ["init"], []]


def test_standalone_containers_are_not_stopped() -> None:
    join, create, leave = plans(held("", [network("f1", "front")], [{"Names": ["/db"]}]))
    for message in (str(join.problems[0]), str(create.problems[0]), leave.warnings[0]):
        assert "still has the old network front" in message and "stops these containers: db" in message
    assert (leave.steps, leave.problems) == ((), ())


@pytest.mark.parametrize(("after", "commands"), [(KEPT, [RESTART]), (held("", [], []), [])])
def test_a_leave_restarts_docker_only_if_it_keeps_something(monkeypatch: pytest.MonkeyPatch, after: Any, commands: list[Any]) -> None:
    ran: list[Any] = []
    warnings: list[str] = []
    monkeypatch.setattr(apply.client, "connect", lambda _params: SimpleNamespace(do=lambda _call: None))
    monkeypatch.setattr(apply, "control", lambda command, _timeout: ran.append(command))
    monkeypatch.setattr(apply.MembershipWork, "read", lambda _work: HostMembership(Membership(), held=after))
    params = {**{name: spec.get("default") for name, spec in apply.options().items()}, "state": "left", "force": True}
    work = apply.MembershipWork(SimpleNamespace(params=params, check_mode=False, warn=warnings.append))
    (leave,) = work.plan(HostMembership(Membership("error"))).steps
    work.apply(leave)
    assert ran == commands
    assert warnings == []


@pytest.mark.parametrize(
    ("by_docker", "steps"),
    [([True] * 99, ["restart Docker, which still has port 7946/tcp open"]), ([True, True, False], []), ([False], [])],
    ids=["kept", "closed soon", "another program"],
)
def test_a_leave_restarts_docker_if_it_keeps_the_gossip_port(monkeypatch, by_docker, steps) -> None:
    Runner(monkeypatch)
    answers = iter(by_docker)
    monkeypatch.setattr(apply.client, "connect", lambda _params: None)
    monkeypatch.setattr(apply, "own_membership", lambda _engine, settled: Membership())
    monkeypatch.setattr(apply, "left_state", lambda _engine, _membership: "")
    monkeypatch.setattr(apply, "read_held", lambda _engine, _membership: held("", [], []))
    monkeypatch.setattr(apply, "tcp_port_free", lambda _port: False)
    monkeypatch.setattr(apply, "listens", lambda _program, _port: next(answers))
    params = {**{name: spec.get("default") for name, spec in apply.options().items()}, "state": "left"}
    work = apply.MembershipWork(SimpleNamespace(params=params, check_mode=False))
    found = work.read()
    assert [step.description for step in work.plan(found).steps] == steps
    assert bool(work.pending(found)) == bool(steps)


def test_only_the_program_with_the_socket_listens() -> None:
    own = Path("/proc/self/comm").read_text().strip()
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        assert (listens(own, port), listens("another", port)) == (True, False)
    assert not listens(own, port)
