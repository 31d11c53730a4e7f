# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order in which the Engines of a swarm are restarted: one node at a time, workers first, the leader last, never below the majority.

A restart of the Engine stops the tasks of its node, since Docker does not support live-restore in swarm mode. So the role drains the node
first. It saves the availability of the node on its host before that, so that the next run can complete an interrupted restart.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ...module_utils._base.core.plan import Problem
from ...module_utils._cluster.membership.model import majority
from ...module_utils._cluster.membership.quorum import arithmetic, tolerance

type Node = Mapping[str, Any]
DRAINED = "drained"


@dataclass(frozen=True)
class EngineHost:
    """A host of the play: the state of its membership, and its node.

    `reason` says why its Engine must be restarted, "" if it need not. `saved` is the availability that an interrupted run has saved, "" if
    there is none. It is `outdated` if the host has left the swarm since then, or is another node now.
    `taken_node` is the ID of the node that an earlier run has taken out of service on this host.
    """

    name: str
    state: str
    node_id: str
    live_manager: bool
    reason: str = ""
    saved: str = ""
    outdated: bool = False
    taken_node: str = ""


@dataclass(frozen=True)
class Restart:
    """The remaining work for one node. `manager` is the host that changes the node in the swarm.

    With `drain`, the node is drained before the restart. Without `restart`, only its `availability` is restored.
    """

    host: str
    node_id: str
    manager: str
    drain: bool
    restart: bool
    availability: str
    description: str
    impact: str
    reason: str
    rank: tuple[bool, bool, bool]


@dataclass(frozen=True)
class Restarts:
    """The restarts in their order, or the problems that prevent them. `outdated` are the hosts with an outdated saved availability."""

    restarts: tuple[Restart, ...] = ()
    problems: tuple[Problem, ...] = ()
    outdated: tuple[EngineHost, ...] = ()


def read_hosts(shown: Sequence[Mapping[str, Any]]) -> list[EngineHost]:
    """Return the hosts from what the role has read of them. Raises KeyError if a value is missing."""
    return [
        EngineHost(
            name=str(host["host"]),
            state=str(host["membership"]["state"]),
            node_id=str(host["membership"]["node_id"]),
            live_manager=bool(host["membership"]["live_manager"]),
            reason=str(host.get("reason") or ""),
            saved=str(host.get("saved_availability") or ""),
            outdated=_outdated(host),
            taken_node=str(host.get("noted_node_id") or host.get("saved_node_id") or ""),
        )
        for host in shown
    ]


def _outdated(host: Mapping[str, Any]) -> bool:
    """Return whether the saved availability is of an earlier node. A locked manager does not know its ID, but it is still the same node."""
    current = str(host["membership"]["node_id"])
    saved = str(host.get("saved_node_id") or "")
    is_other_node = bool(current and saved and current != saved)
    return bool(host.get("saved_availability")) and (not host.get("member", True) or is_other_node)


def plan_restarts(
    hosts: Sequence[EngineHost],
    nodes: Sequence[Node],
    method: str = DRAINED,
    allow_interruption: bool = False,
    managers: Sequence[str] = (),
    role: str = "engine",
) -> Restarts:
    """Return the restarts of all hosts in the swarm. `nodes` are the nodes from cluster_info, [] without a live manager.

    `managers` are live managers that can drain nodes, in addition to the hosts. Messages name the variables of the `role`.
    """
    outdated = tuple(host for host in hosts if host.outdated)
    hosts = [replace(host, saved="") if host.outdated else host for host in hosts]
    waiting = [host for host in hosts if (host.reason or host.saved) and host.state != "inactive"]
    if not waiting:
        return Restarts(outdated=outdated)
    by_id = {str(node["id"]): node for node in nodes}
    problems = [problem for host in waiting for problem in _not_manageable(host, by_id, role)]
    if problems:
        return Restarts(problems=tuple(problems))
    live = [host.name for host in hosts if host.live_manager]
    live = list(dict.fromkeys([*live, *managers]))
    restarts = [_restart(host, by_id, method, live) for host in waiting]
    problems = [] if allow_interruption else _majority_lost(restarts, nodes, role)
    if problems:
        return Restarts(problems=tuple(problems))
    return Restarts(tuple(sorted(restarts, key=lambda restart: restart.rank)), outdated=outdated)


def not_back(hosts: Sequence[EngineHost], nodes: Sequence[Node]) -> list[Problem]:
    """Refuse further restarts while a host has returned from an earlier one without its node."""
    if not any(host.reason and host.state != "inactive" for host in hosts):
        return []
    listed = {node["id"] for node in nodes}
    problems = []
    for host in hosts:
        if host.state == "inactive" and host.taken_node in listed:
            reason = (
                "an earlier run has taken this node out of service, and now the host is in no swarm. "
                "The next node could be lost in the same way"
            )
            fix = (
                "Run the playbook doctor, and bring the node back. To give it up, "
                f"run the playbook remove_node (removal_node={host.taken_node})"
            )
            problems.append(Problem(host.name, reason, fix))
    return problems


def _not_manageable(host: EngineHost, by_id: Mapping[str, Node], role: str) -> list[Problem]:
    """Return a problem if no manager can drain the node, or see that it is back."""
    work = "its Engine must be restarted" if host.reason else f"an interrupted run must restore its availability ({host.saved})"
    yourself = ", or set engine_restart: never and restart Docker yourself" if host.reason and role == "engine" else ""
    # an interrupted run can have left a manager locked; a live manager has the key that unlocks it after the restart
    if host.state != "active" and not (host.state == "locked" and host.node_id in by_id):
        reason = f"{work}, but its state in the swarm is {host.state}"
        return [Problem(host.name, reason, f"make it an active node of the swarm first{yourself}")]
    if not by_id:
        return [Problem(host.name, f"{work}, but the inventory has no live manager", f"start the managers first{yourself}")]
    if host.node_id not in by_id:
        fix = "it is in another swarm, or was removed from this one. Make it leave its swarm (meshwork.swarm.membership, state: left)"
        return [Problem(host.name, f"the managers do not list its node {host.node_id}", fix)]
    return []


def has_room(nodes: Iterable[Node], *drained: str) -> bool:
    """Return whether another node accepts the tasks of these nodes (IDs)."""
    return any(node["id"] not in drained and node["state"] == "ready" and node["availability"] == "active" for node in nodes)


def _restart(host: EngineHost, by_id: Mapping[str, Node], method: str, live: Sequence[str]) -> Restart:
    node = by_id[host.node_id]
    room = has_room(by_id.values(), host.node_id)
    restart = bool(host.reason)
    drain = restart and method == DRAINED and room
    availability = host.saved or str(node["availability"])
    work = f"restore the availability {availability} after an interrupted run"
    impact = ""
    if restart:
        work = f"restart the Engine for {host.reason}"
        if method == DRAINED and not room:
            work += " without draining, since no other node accepts tasks"
        impact = "its tasks move to other nodes" if drain else "its tasks stop and start again"
    return Restart(
        host=host.name,
        node_id=host.node_id,
        manager=next((name for name in live if name != host.name), host.name),
        drain=drain and node["availability"] != "drain",
        restart=restart,
        availability=availability,
        description=f"{host.name} ({node['role']}, {availability}): {work}",
        impact=impact,
        reason=host.reason,
        rank=(not host.saved, node["role"] == "manager", bool(node["leader"])),
    )


def _voters(nodes: Sequence[Node]) -> list[Node]:
    """Return the managers that count for the majority. Those from before a forced new cluster have no reachability."""
    return [node for node in nodes if node["role"] == "manager" and node["reachability"]]


def _majority_lost(restarts: Sequence[Restart], nodes: Sequence[Node], role: str) -> list[Problem]:
    """Return a problem if the swarm would have no majority while one of these managers restarts."""
    managers = {str(node["id"]): node for node in _voters(nodes)}
    reachable = sum(1 for node in managers.values() if node["reachability"] == "reachable")
    for restart in restarts:
        node = managers.get(restart.node_id)
        if not restart.restart or node is None or node["reachability"] != "reachable" or reachable - 1 >= majority(len(managers)):
            continue
        lost = f"the swarm would lose its majority: {arithmetic(len(managers), reachable - 1)}"
        if len(managers) == 1:
            lost = "the swarm would have no manager"
        reason = f"while Docker restarts on this host, {lost}. Docker must restart for {restart.reason}"
        fix = f"start all managers, and use at least three. To accept the interruption, set `{role}_allow_interruption: true`"
        return [Problem(restart.host, reason, fix)]
    return []


def why_not_now(nodes: Sequence[Node], node_id: str, allow_interruption: bool | None = None) -> str:
    """Return why a node must not stop now, "" if it can. One or two managers cannot keep a majority, so by default they can stop."""
    managers = _voters(nodes)
    remaining = sum(node["reachability"] == "reachable" and node["id"] != node_id for node in managers)
    allowed = not tolerance(len(managers)) if allow_interruption is None else allow_interruption
    if allowed or remaining >= majority(len(managers)):
        return ""
    return f"the swarm would lose its majority. Without this node, {remaining} of {len(managers)} managers are reachable"


def show_restarts(plan: Restarts) -> dict[str, Any]:
    """Return the plan as data for the tasks of a role."""
    steps = [restart.description + (f" ({restart.impact})" if restart.impact else "") for restart in plan.restarts]
    lines = [f"{number}. {step}" for number, step in enumerate(steps, 1)]
    lines += [
        f"{host.name}: discard the saved availability {host.saved}, which belongs to an earlier node of this host" for host in plan.outdated
    ]
    restarts = []
    for restart in plan.restarts:
        restarts.append({name: value for name, value in vars(restart).items() if name != "rank"})
    problems = [str(problem) for problem in plan.problems]
    return {
        "restarts": restarts,
        "problems": problems,
        "outdated": [host.name for host in plan.outdated],
        "summary": list(problems) or lines or ["No Engine in the swarm needs a restart."],
    }
