# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the nodes can run the services: constraints that no node meets, and more tasks than nodes with a free port."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.errors import about, at
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import WINDOWS, node_name, platform, takes_tasks
from .model import JOBS
from .placement import has_platform, hostname_hint, matching_nodes
from .ports import ranges

DECIDING_FOR_WINDOWS = ("networks", "publish", "placement.constraints", "placement.platforms")


def depends_on_nodes(values: Mapping[str, Any]) -> bool:
    """Return whether the options of a service limit the nodes on which its tasks can run."""
    return bool(values.get("placement.constraints") or values.get("placement.platforms")) or needs_room(values)


def needs_room(values: Mapping[str, Any]) -> bool:
    """Return whether other tasks on a node can keep a task with these options off it."""
    return bool(
        values.get("placement.replicas_max_per_node")
        or values.get("reservations.memory")
        or values.get("reservations.cpus")
        or any(port.mode == "host" and port.published for port in values.get("publish") or ())
    )


def check_placement(
    present: Sequence[Item], changed: frozenset[str], after: Mapping[str, Item], nodes: Sequence[Item]
) -> tuple[list[Problem], list[str]]:
    """Return problems for tasks that can never run, and warnings for tasks that cannot run now.

    `changed` are the services that the plan creates or updates, `after` are all services as they will be. For unchanged services, there
    are only warnings: a lost node should not prevent all other changes.
    """
    candidates = Candidates(nodes)
    texts = [_constraint_warning(item, after[item.name], candidates) for item in present]
    warnings = [text for text in texts if text]
    problems: list[Problem] = []
    limits = [limit for item in present for limit in _replica_limits(after[item.name], item.where, candidates)]
    for limit in [*limits, *_port_limits(present, after, candidates)]:
        if limit.tasks > limit.capacity and limit.services & changed:
            problems.append(Problem(limit.where, limit.describe(limit.tasks, limit.capacity), limit.fix))
        elif limit.tasks > limit.capacity:
            warnings.append(about(limit.where, f"{limit.describe(limit.tasks, limit.capacity)}."))
        elif limit.tasks_now > limit.capacity_now:
            reason = limit.describe(limit.tasks_now, limit.capacity_now)
            warnings.append(about(limit.where, f"{reason} now. The other tasks wait until more nodes are ready and active."))
    for item in present:
        others = _nodes_with_other_platform(after[item.name].values, candidates)
        if others:
            reason = f"Docker also creates tasks of this global service on {', '.join(others)}, but they cannot run on this platform"
            problem = Problem(item.where, reason, "add a constraint such as node.platform.arch == x86_64")
            if item.name in changed:
                problems.append(problem)
            else:
                warnings.append(str(problem))
    return problems, warnings


def check_new_constraints(
    changed: Sequence[Item], before: Mapping[str, Item], after: Mapping[str, Item], candidates: Candidates
) -> list[Problem]:
    """Return the problems of updates that would stop the tasks of a service, and leave their successors without a node."""
    problems = []
    for item in changed:
        old, new = before.get(item.name), after[item.name].values
        if old is None or new["mode"] != "replicated" or new.get("update_config.order") == "start-first" or candidates.suitable(new):
            continue
        if new.get("replicas") and old.values.get("replicas") and candidates.active(old.values):
            reason = f"{_why_no_node(new, candidates.nodes)}, so no new task would replace the one that the update stops"
            problems.append(Problem(item.where, reason, "correct the placement, or prepare such a node first"))
    return problems


def _nodes_with_other_platform(values: Mapping[str, Any], candidates: Candidates) -> list[str]:
    """Return the nodes on which tasks of a global service wait forever: Docker checks only the constraints before it creates them."""
    constraints, platforms = values.get("placement.constraints") or (), values.get("placement.platforms") or ()
    if not platforms or values["mode"] not in ("global", "global-job"):
        return []
    nodes = filter(takes_tasks, matching_nodes(constraints, candidates.nodes))
    return [node_name(node) for node in nodes if not has_platform(platforms, node)]


def task_count(values: Mapping[str, Any], nodes: int, completed: int = 0) -> int:
    """Return how many tasks a service runs at the same time.

    `nodes` is the number of nodes for a global service. `completed` tasks of a job do not count.
    """
    mode = values["mode"]
    if mode == "replicated-job":
        at_once = int(values.get("max_concurrent") or 1)
        return min(at_once, max(0, int(values.get("total_completions") or at_once) - completed))
    if mode == "replicated":
        return int(values.get("replicas") or 0)
    return max(0, nodes - completed)


class Candidates:
    """The nodes that can run the tasks of services. Services with the same constraints and platforms share one search."""

    def __init__(self, nodes: Iterable[Item]) -> None:
        self.nodes = tuple(nodes)
        self._found: dict[str, tuple[tuple[Item, ...], tuple[Item, ...]]] = {}

    def suitable(self, values: Mapping[str, Any]) -> tuple[Item, ...]:
        """Return the nodes that meet the constraints of a service and have one of its platforms."""
        return self._find(values)[0]

    def active(self, values: Mapping[str, Any]) -> tuple[Item, ...]:
        """Return those of the suitable nodes that are ready and active."""
        return self._find(values)[1]

    def active_ids(self, service: Item) -> frozenset[str]:
        return frozenset(node.id for node in self.active(service.values))

    def _find(self, values: Mapping[str, Any]) -> tuple[tuple[Item, ...], tuple[Item, ...]]:
        constraints, platforms = values.get("placement.constraints") or (), values.get("placement.platforms") or ()
        # platforms are mappings, which cannot be keys
        key = f"{constraints} {platforms}"
        if key not in self._found:
            suitable = matching_nodes(constraints, self.nodes, platforms)
            self._found[key] = (tuple(suitable), tuple(filter(takes_tasks, suitable)))
        return self._found[key]


def _constraint_warning(item: Item, after: Item, candidates: Candidates) -> str:
    """Return a warning if no node can run the tasks of a service; otherwise empty."""
    if candidates.suitable(after.values):
        return ""
    hint = hostname_hint(after.values.get("placement.constraints") or (), candidates.nodes)
    return about(item.where, f"{_why_no_node(after.values, candidates.nodes)}. The tasks wait for such a node.{hint}")


def _why_no_node(values: Mapping[str, Any], nodes: Sequence[Item]) -> str:
    constraints = values.get("placement.constraints") or ()
    unmet = [constraint for constraint in constraints if not matching_nodes([constraint], nodes)]
    if unmet:
        return "no node meets the constraint " + " or ".join(repr(constraint) for constraint in unmet)
    if constraints and matching_nodes(constraints, nodes):
        return "no node that meets the constraints has one of the platforms"
    if constraints:
        return "no node meets all constraints: " + ", ".join(constraints)
    return "no node has one of the platforms"


@dataclass(frozen=True)
class _Limit:
    """A limit on the number of tasks: `capacity` on all nodes, and `capacity_now` on those that are ready and active."""

    where: str
    services: frozenset[str]
    tasks: int
    tasks_now: int
    capacity: int
    capacity_now: int
    reason: str
    fix: str

    def describe(self, tasks: int, capacity: int) -> str:
        return f"{self.reason}, so only {capacity} of {tasks} tasks can run"


def _replica_limits(after: Item, where: str, candidates: Candidates) -> list[_Limit]:
    """Return the limit through replicas_max_per_node."""
    maximum = int(after.values.get("placement.replicas_max_per_node") or 0)
    suitable = candidates.suitable(after.values)
    if not maximum or after.values["mode"] != "replicated" or not suitable:
        return []
    return [
        _Limit(
            where,
            frozenset({after.name}),
            int(after.values["replicas"]),
            int(after.values["replicas"]),
            maximum * len(suitable),
            maximum * len(candidates.active(after.values)),
            f"placement.replicas_max_per_node is {maximum}",
            "lower replicas, raise replicas_max_per_node, or add nodes",
        )
    ]


def _port_limits(present: Sequence[Item], after: Mapping[str, Item], candidates: Candidates) -> list[_Limit]:
    """Return the limits through ports in host mode, which only one task on each node can publish.

    Ports of the same services share one limit.
    """
    publishers: dict[tuple[int, str], set[str]] = {}
    for item in after.values():
        for port in item.values.get("publish") or ():
            if port.mode == "host" and port.published and item.values["mode"] not in JOBS:
                publishers.setdefault((port.published, port.protocol), set()).add(item.name)
    groups: dict[tuple[frozenset[str], str], list[int]] = {}
    for (number, protocol), names in publishers.items():
        groups.setdefault((frozenset(names), protocol), []).append(number)
    places = {item.name: item.where for item in present}
    limits = []
    for (services, protocol), numbers in groups.items():
        if not services & set(places):
            continue
        suitable = {name: candidates.suitable(after[name].values) for name in services}
        union = {node.id: node for nodes in suitable.values() for node in nodes}
        if not union:
            continue
        active = {name: candidates.active(after[name].values) for name in services}
        active_ids = {node.id for nodes in active.values() for node in nodes}
        tasks_on_suitable = sum(task_count(after[name].values, len(suitable[name])) for name in services)
        tasks_on_active = sum(task_count(after[name].values, len(active[name])) for name in services)
        limits.append(
            _Limit(
                places[min(services & set(places))],
                services,
                tasks_on_suitable,
                tasks_on_active,
                len(union),
                len(active_ids),
                f"port {ranges(numbers)}/{protocol} is published in host mode by {' and '.join(sorted(services))}",
                "lower replicas, use `mode: global`, use different ports, or add nodes",
            )
        )
    return limits


def check_windows(
    present: Sequence[Item], after: Mapping[str, Item], candidates: Candidates, encrypted: Collection[str], ingress: str
) -> tuple[list[Problem], list[str]]:
    """Return the problems, and warnings for entries that set neither networks nor placement: these only scale a service, or wait for it.

    A drained node counts, too, since it gets tasks as soon as it is active.
    Windows has no encryption of overlay networks. Docker starts such a task without an error, but it reaches no task on Linux.
    """
    if not encrypted:
        return [], []
    problems, warnings = [], []
    for item in present:
        values = after[item.name].values
        attached = [network["name"] for network in values.get("networks") or ()]
        if any(port.mode == "ingress" for port in values.get("publish") or ()):
            attached.append(ingress)
        networks = [name for name in attached if name in encrypted]
        suitable = candidates.suitable(values) if networks else ()
        windows = sorted(node_name(node) for node in suitable if platform(node) == WINDOWS)
        if not windows:
            continue
        reason = f"Docker can run its tasks on Windows ({list_names(windows)}), which cannot use the encrypted network {networks[0]}"
        fix = "add the constraint `node.platform.os == linux`"
        problem = Problem(item.where, reason, fix if len(windows) < len(suitable) else f"use a network without `encrypted`, or {fix}")
        if any(option in item.values for option in DECIDING_FOR_WINDOWS):
            problems.append(problem)
        else:
            warnings.append(str(problem))
    return problems, warnings


def check_host_network(changed: Sequence[Item], before: Mapping[str, Item], after: Mapping[str, Item]) -> tuple[list[Problem], list[str]]:
    """Return problems for services that would begin to fail, and warnings for those that fail already or have no task.

    A container on the network host can join no other network. Docker accepts such a service, and each of its tasks fails.
    """
    problems = []
    warnings: list[str] = []
    for item in changed:
        found = _host_network_conflicts(item.where, after[item.name].values)
        old = before.get(item.name)
        fails_already = old and _host_network_conflicts(item.where, old.values) and task_count(old.values, 1)
        if fails_already or not task_count(after[item.name].values, 1):
            warnings += map(str, found)
        else:
            problems += found
    return problems, warnings


def _host_network_conflicts(where: str, values: Mapping[str, Any]) -> list[Problem]:
    names = [network["name"] for network in values.get("networks") or ()]
    if "host" not in names:
        return []
    found = []
    if others := [name for name in names if name != "host"]:
        reason = f"a task on the network host cannot also use {', '.join(others)}"
        fix = "use only host, or remove host and publish the ports in host mode"
        found.append(Problem(at(where, "networks"), reason, fix))
    if any(port.mode == "ingress" for port in values.get("publish") or ()):
        reason = "a task on the network host cannot publish ports through the routing mesh"
        fix = "remove the ports, since the program listens on its node itself, or use another network"
        found.append(Problem(at(where, "publish"), reason, fix))
    return found
