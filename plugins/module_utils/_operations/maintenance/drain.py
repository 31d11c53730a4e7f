# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a drain does to each service: which tasks start on other nodes first, and which services have downtime."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.table import Document
from ..._cluster.membership.model import instant
from ..._cluster.nodes.model import Nodes, hostname, node_name, ready
from ..._cluster.nodes.plan import UpdateNode
from ..._services.local_data.database_mounts import possible_settings
from ..._services.local_data.risks import read_only_first
from ..._services.spec.auto_pin import has_auto_pin, pin_of
from ..._services.spec.local_data import DISPOSABLE_LABEL
from ..._services.spec.room import Scheduler
from ..._services.spec.traefik import traefik_gap
from .data import REMOVAL, RESTART, RETURNING, Away, needed_hold
from .move import SECOND, Move
from .workload import Service

DEFAULT_GRACE, LEAVING_SECONDS = 10, 2
"""Docker takes a task out of the load balancers, waits 2 s, and then gives it its grace period (moby: controller.Shutdown)."""
DEFAULT_INTERVAL, DEFAULT_RETRIES = 30, 3
"""Of a health check."""


@dataclass(frozen=True)
class Effect:
    """A service with tasks on the drained nodes. `moved` of them start on other nodes first. `notice` is what its users notice.

    `waiting` has the node (ID) of each task that does not run while this node is away.
    """

    service: Service
    moved: int
    notice: str
    waiting: tuple[str, ...] = ()
    reason: str = ""
    """Why these tasks wait."""


def effects(nodes: Sequence[Item], services: Sequence[Service], away: Away) -> list[Effect]:
    """Return the effect on each service of draining these nodes together."""
    scheduler = Scheduler(nodes, services)
    found = []
    # services without an obstacle get the room on other nodes first
    for service in sorted(services, key=lambda candidate: bool(candidate.obstacle)):
        sources = [str(task["NodeID"]) for task in service.tasks if task["NodeID"] in away]
        stays = bool(service.data) and any(away[source] in RETURNING for source in sources)
        waiting = []
        for source in sources:
            target = scheduler.target(service, away) if service.replicated and not stays else ""
            if target:
                scheduler.move(service, source, target)
            else:
                waiting.append(source)
        if sources:
            placed = len(sources) - len(waiting)
            moved = 0 if service.obstacle else placed
            reason = ""
            if stays:
                reason = f"it waits for its {service.data_names} there"
            elif waiting:
                reason = _no_room(service, scheduler, away)
            until = "from then on" if any(away[source] == REMOVAL for source in sources) else "until the node is back"
            notices = list(_notices(service, len(sources) - moved, placed - moved, f"{until}, because {reason}"))
            if stays:
                notices += _surplus(service, nodes, away)
            found.append(Effect(service, moved, "; ".join(notices), tuple(waiting), reason))
    return found


def _no_room(service: Service, scheduler: Scheduler, drained: Collection[str]) -> str:
    others = [node for node in scheduler.suitable(service) if node not in drained]
    if not service.replicated:
        return "it is a global service"
    if others:
        return f"no other node has {scheduler.refusal(service, others[0])}"
    if pin_of(service.spec) and service.data:
        return f"it is pinned to the node of its {service.data_names}"
    return "no other node meets its constraints" if scheduler.nodes.keys() - set(drained) else "no other node accepts tasks"


def _notices(service: Service, stopped: int, restarted: int, without_room: str) -> Iterator[str]:
    """Yield what users notice. Of the `stopped` tasks, `restarted` start on other nodes afterwards."""
    remaining = len(service.tasks) - stopped
    state = f"runs {remaining} of {len(service.tasks)} tasks" if remaining else "is down"
    if stopped and service.replicated and service.template("RestartPolicy", "Condition") == "none":
        yield f"{state} until its next update, because its restart condition is none"
    elif restarted and service.data:
        yield f"{state} for about {restart_seconds(service)} s, and starts with an empty or old {service.data_names} on another node"
    elif restarted:
        yield f"{state} for about {restart_seconds(service)} s, because {service.obstacle}"
    elif stopped and (service.replicated or service.data or not remaining):
        yield f"{state} {without_room}"
    if service.host_ports and (remaining or restarted):
        yield f"does not answer on the host port {', '.join(sorted(service.host_ports))} of this node"


def _surplus(service: Service, nodes: Sequence[Item], away: Away) -> list[str]:
    hold = needed_hold(service, nodes, away)
    if not hold or not hold.limit:
        return []
    more = sum(max(0, service.placed.get(node, 0) - hold.limit) for node in away)
    return [f"{more} of its tasks can then start on another node that has a copy of its own"] if more else []


def restart_seconds(service: Service) -> int:
    """Return the time for a task to stop, at most, and the time that the running tasks needed to start."""
    grace = service.template("ContainerSpec", "StopGracePeriod")
    times = [(instant(task["Status"].get("Timestamp") or ""), instant(task.get("CreatedAt") or "")) for task in service.tasks]
    health = service.template("ContainerSpec", "Healthcheck") or {}
    first_check, start_period = (int(health.get(name) or 0) / SECOND for name in ("Interval", "StartPeriod"))
    # A task that seems to have needed longer than its health check allows has waited for a node, or has reported its state again.
    longest = start_period + (first_check or DEFAULT_INTERVAL) * (int(health.get("Retries") or DEFAULT_RETRIES) + 1)
    starts = [running - created for running, created in times if running and created and 0 < running - created < longest]
    grace_seconds = DEFAULT_GRACE if grace is None else int(grace) / SECOND
    return math.ceil(LEAVING_SECONDS + grace_seconds + min(starts, default=first_check))


def stopped_services(nodes: Sequence[Item], services: Sequence[Service], away: Away) -> Iterator[Problem]:
    """Yield a problem for each service of which no task runs after the drain of these nodes."""
    names = {node.id: node_name(node) for node in nodes}
    for effect in effects(nodes, services, away):
        service = effect.service
        reason = effect.reason
        stopped = effect.waiting
        if service.replicated and service.template("RestartPolicy", "Condition") == "none" and not effect.moved:
            reason = "its restart condition is none"
            stopped = tuple(task["NodeID"] for task in service.tasks if task["NodeID"] in away)
        if len(stopped) < len(service.tasks):
            continue
        hosts = ", ".join(sorted({names[node] for node in stopped}))
        fix = "To accept the downtime, add `-e swarm_allow_interruption=true`"
        if service.replicated and service.data:
            fix += (
                f". To keep it running, move its data first with the playbook move_volume. If it may lose this data, "
                f"name the mount in its label {DISPOSABLE_LABEL}, and deploy that before the drain"
            )
        if has_auto_pin(service.spec):
            fix = read_only_first(possible_settings(service.spec), fix)
        yield Problem(f"service {service.name}", f"the drain of {hosts} would stop it, because {reason}", fix)


def newly_drained(plan: Plan[Nodes], requested: Collection[str]) -> list[Item]:
    """Return the `requested` nodes (IDs) that still run tasks."""
    return [node for node in plan.before if node.id in requested and ready(node) and node.values["availability"] != "drain"]


def with_moves(plan: Plan[Nodes], drained: Sequence[Item], services: Sequence[Service], away: Away) -> Plan[Nodes]:
    """Return the plan for nodes, with these steps before its first drain: pause the nodes, and start tasks on other nodes.

    A pause keeps the new tasks away. On an active node, Docker could also stop the tasks that violate the constraint of a move.
    """
    ids = tuple(node.id for node in drained)
    updates = {step.call.node_id: index for index, step in enumerate(plan.steps) if isinstance(step.call, UpdateNode)}
    first = min(updates[node] for node in ids)
    after = {node.id: node for node in plan.after if updates.get(node.id, first) < first}
    found = effects([after.get(node.id, node) for node in plan.before], services, {node: away[node] for node in ids})
    source = ", ".join(map(node_name, drained))
    moves = [move_step(effect.service, ids, effect.moved, source) for effect in found if effect.moved]
    pauses = [_pause(node, plan.steps[updates[node.id]].call) for node in drained if moves and node.values["availability"] == "active"]
    notices = [f"service {effect.service.name} {effect.notice}" for effect in found if effect.notice]
    notices += filter(None, (traefik_gap(effect.service.spec).rstrip(".") for effect in found))
    drain = replace(plan.steps[first], impact="; ".join([plan.steps[first].impact, *notices]))
    return replace(plan, steps=(*plan.steps[:first], *pauses, *moves, drain, *plan.steps[first + 1 :]))


def move_step(service: Service, nodes: tuple[str, ...], count: int, source: str, stage: int = 1) -> Step:
    """Return the step that moves tasks of a service. `source` has the names of the nodes."""
    noun = "tasks" if count > 1 else "task"
    description = f"move {count} {noun} of service {service.name} from {source}, start-first"
    return Step("move", f"service {service.name}", description, Move(service.id, nodes, count), stage=stage)


def _pause(node: Item, drain: UpdateNode) -> Step:
    """Return the step that pauses a node and sets its labels: one of them can have the availability to restore after an interruption."""
    spec: Document = {**drain.body, "Role": node.values["role"], "Availability": "pause"}
    return Step("pause", hostname(node), f"pause node {node_name(node)}", replace(drain, body=spec))


def downtimes(
    nodes: Sequence[Item],
    services: Sequence[Service],
    batches: Sequence[Sequence[str]],
    kind: str = RESTART,
    undrained: Collection[str] = (),
) -> list[str]:
    """Return what users notice if these groups of nodes (IDs) go one after the other, with one line for each service and notice.

    All tasks of the `undrained` nodes stop, so only those with data are named.
    """
    names = {node.id: node_name(node) for node in nodes}
    places: dict[tuple[str, str], list[str]] = {}
    gaps = []
    moving = False
    for batch in batches:
        drained = not set(batch) & set(undrained)
        for effect in effects(nodes, services, dict.fromkeys(batch, kind)):
            gaps.append(traefik_gap(effect.service.spec))
            if effect.notice and (drained or effect.service.data):
                key = ("Drain" if drained else "Restart", f"service {effect.service.name} {effect.notice}")
                places.setdefault(key, []).extend(names[node] for node in batch if node in effect.service.placed)
                moving = moving or not effect.waiting
    lines = [f"{word} of {', '.join(hosts)}: {text}." for (word, text), hosts in places.items()]
    if moving and len(batches) > 1:
        lines.append("A task that moves to a node that is drained later stops there again.")
    return lines + [gap for gap in dict.fromkeys(gaps) if gap]
