# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The moves that spread tasks evenly again. Docker never moves a task to a node that is back (moby/moby#24103)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence

from ..._base.core.item import Item
from ..._base.core.plan import Step
from ..._cluster.nodes.model import node_name
from ..._services.spec.room import Scheduler
from .drain import move_step
from .workload import Service

Test = Callable[[Scheduler, Service, str, str], bool]


def _spreads_service(scheduler: Scheduler, service: Service, source: str, target: str) -> bool:
    """Return whether a move spreads the service more evenly. Its placement preferences count first."""
    gains = [gain for gain in _gains(scheduler, service, source, target) if gain]
    return bool(gains) and gains[0] > 0


def _fills_node(scheduler: Scheduler, service: Service, source: str, target: str) -> bool:
    """Return whether a move keeps the spread of the service, and its target has less than half the tasks of its source."""
    ours, theirs = scheduler.totals[source], scheduler.totals[target]
    return not any(_gains(scheduler, service, source, target)) and ours - theirs > 1 and 2 * theirs < ours


def _gains(scheduler: Scheduler, service: Service, source: str, target: str) -> list[int]:
    pairs = zip(scheduler.load(service, source), scheduler.load(service, target))
    return [0 if group == other else ours - theirs - 1 for (group, ours), (other, theirs) in pairs]


def _move_one(scheduler: Scheduler, service: Service, helps: Test) -> str:
    """Move a task from the fullest node from which that helps. Returns this node, "" if there is none."""
    sources = [node for node in scheduler.nodes if scheduler.tasks[service.id, node]]
    for source in sorted(sources, key=lambda node: scheduler.rank(service, node), reverse=True):
        target = scheduler.target(service, (source,))
        if target and helps(scheduler, service, source, target):
            scheduler.move(service, source, target)
            return source
    return ""


def _cost(service: Service, unchecked: Collection[str]) -> str:
    """Return why a move could cost a request, "" if it cannot."""
    if service.obstacle:
        return service.obstacle
    if service.host_ports:
        return f"it has the host port {', '.join(sorted(service.host_ports))}"
    if len(service.tasks) != service.spec["Mode"]["Replicated"].get("Replicas", 1):
        return "it does not run all its tasks"
    return "it has no health check, so a new task would get requests before it is ready" if service.id in unchecked else ""


def plan_rebalance(nodes: Sequence[Item], services: Sequence[Service], unchecked: Collection[str] = ()) -> tuple[list[Step], list[str]]:
    """Return the steps, and a line for each uneven service that stays. `unchecked` are the services (IDs) without a health check."""
    scheduler = Scheduler(nodes, services)
    replicated = sorted((service for service in services if service.replicated), key=lambda service: -len(service.tasks))
    movable = [service for service in replicated if not _cost(service, unchecked)]
    moves: dict[str, Counter[str]] = {service.id: Counter() for service in movable}
    for helps in (_spreads_service, _fills_node):
        for service in movable:
            for _task in service.tasks:
                source = _move_one(scheduler, service, helps)
                if not source:
                    break
                moves[service.id][source] += 1
    steps = []
    for service in movable:
        for stage, (source, count) in enumerate(moves[service.id].items(), 1):
            steps.append(move_step(service, (source,), count, node_name(scheduler.nodes[source]), stage))
    lines = []
    for service in replicated:
        if service.id in moves:
            continue
        if _move_one(scheduler, service, _spreads_service) or _move_one(scheduler, service, _fills_node):
            lines.append(f"service {service.name} stays where it is, because {_cost(service, unchecked)}")
    return sorted(steps, key=lambda step: step.stage), lines
