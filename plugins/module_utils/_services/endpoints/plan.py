# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns an update whose old and new tasks conflict into a cutover: all old tasks stop before the first new one starts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step, Verdict
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import node_name, paused, ready, takes_tasks
from ..local_data.data_change import suitable_nodes
from ..spec.model import forced_updates, with_forced
from ..spec.scheduling import Candidates
from ..spec.spec import service_from_spec, with_placement
from ..spec.tasks import is_global, of_template
from ..spec.writes import ServiceWrite, write_service
from .conflicts import Conflict, Update, find_conflicts, published, starts_first
from .mesh_limits import with_impacts
from .stopped import IS_STOPPED, WAS_STOPPED, replicas_of

CONSENT = "set `swarm_allow_interruption=true` (in a module: `allow_interruption: true`)"
DOWNTIME = "downtime: stops all its tasks before the new ones start"


@dataclass(frozen=True)
class Cutover(ServiceWrite):
    """An update that is sent after all tasks of the service have ended."""

    rolls_back: bool = False
    """Whether a failure returns the service to its old spec, also without the option `on_failure`."""


def with_cutovers(plan: Plan[Any], updates: Mapping[str, Update], allowed: bool) -> Plan[Any]:
    """Return the plan of services with its cutovers. `allowed` is the user's consent to their downtime."""
    steps = list(plan.steps)
    problems = list(plan.problems)
    for index, step in enumerate(plan.steps):
        if step.action != "update" or step.name not in updates or not isinstance(step.call, ServiceWrite):
            continue
        update = updates[step.name]
        impacts = [*host_mode_impacts(update.service["Spec"], update.spec, Candidates(update.nodes))] if step.impact else []
        steps[index] = with_impacts(step, impacts)
        if IS_STOPPED in update.service:
            steps[index] = _cutover(step, update, "starts its tasks")
            continue
        conflicts = find_conflicts(update)
        if not conflicts or 0 in (replicas_of(update.service["Spec"]), replicas_of(update.spec)):
            continue
        reason = ", and ".join(conflict.reason for conflict in conflicts)
        if _keeps_serving(update) and not allowed:
            if _leaves_only_unused_aliases(conflicts, plan.after.items):
                steps[index] = with_impacts(step, [*impacts, f"its removed aliases still resolve, unless you {CONSENT}"])
                continue
            need = f"this change stops all its tasks before the new ones start, because {reason}"
            problems.append(Problem(step.item, need, f"to accept this downtime, {CONSENT}"))
        problems += _paused_nodes(step, update) if is_global(update.service) else _no_active_node(step, update)
        steps[index] = with_impacts(_cutover(step, update, DOWNTIME), impacts)
    return replace(plan, steps=tuple(steps), problems=tuple(problems))


def as_cutover(rollback: Step, update: Update) -> Step:
    """Return a rollback, as a cutover if it needs one. The service has failed, so it needs no consent."""
    service = update.service
    is_dockers = "rollback" in rollback.call.query
    # Docker would return to the stopped spec
    needs_cutover = IS_STOPPED in service or (is_dockers and WAS_STOPPED in service)
    new_tasks = of_template(service, update.running)
    # Docker's rollback replaces only the one new task, and the old ones keep their ports and names
    has_barely_begun = is_dockers and len(new_tasks) <= 1 and len(new_tasks) < len(update.running)
    if not needs_cutover and (has_barely_begun or not find_conflicts(update)):
        return rollback
    # the wait must not count the tasks that this spec has had before
    spec = with_forced({"Spec": with_placement(update.spec)}, forced_updates(service) + 1)["Spec"]
    call = write_service(service, spec, Verdict.KNOWN_SPEC).as_kind(Cutover)
    return replace(rollback, call=call, impact="; ".join(filter(None, [rollback.impact, DOWNTIME])))


def failure_action(spec: Document) -> str:
    return str(dig(spec, ("UpdateConfig", "FailureAction")) or "pause")


def _cutover(step: Step, update: Update, impact: str) -> Step:
    """Docker applies failure_action only to an update that replaces tasks, so the run takes its place."""
    action = failure_action(update.spec)
    # a paused update would have left old tasks
    rolls_back = action == "rollback" or (action == "pause" and _keeps_serving(update))
    write = write_service(update.service, with_placement(step.call.body), step.call.verdict, may_unpin=True, home=step.call.home)
    call = write.as_kind(Cutover, rolls_back=rolls_back)
    return replace(step, call=call, impact=impact)


def _keeps_serving(update: Update) -> bool:
    """Return whether a task would run all through the service's own update."""
    if not update.running:
        return False
    settings = update.spec.get("UpdateConfig") or {"Parallelism": 1}
    return starts_first(update.spec) or 0 < (settings.get("Parallelism") or 0) < len(update.running)


def _leaves_only_unused_aliases(conflicts: Sequence[Conflict], services: Sequence[Item]) -> bool:
    used = set()
    for service in services:
        for network in service.values["networks"]:
            used.update({(network["name"], name) for name in (service.name, *(network.get("aliases") or ()))})
    return all(conflict.old_aliases and conflict.old_aliases.isdisjoint(used) for conflict in conflicts)


def _paused_nodes(step: Step, update: Update) -> Iterator[Problem]:
    occupied = {task.get("NodeID") for task in update.running}
    names = [node_name(node) for node in update.nodes if paused(node) and node.id in occupied]
    if names:
        reason = f"this change stops all its tasks, and Docker starts no new one on the paused node {', '.join(names)}"
        yield Problem(step.item, reason, "set the availability of the node to active or drain first")


def _no_active_node(step: Step, update: Update) -> Iterator[Problem]:
    suitable = suitable_nodes(update.spec, update.nodes)
    if update.running and suitable and not any(map(takes_tasks, suitable)):
        names = ", ".join(map(node_name, suitable))
        reason = f"this change stops all its tasks, and each node for the new ones is paused, drained or down: {names}"
        yield Problem(step.item, reason, "make one of these nodes active first")


def host_mode_impacts(before: Document, after: Document, candidates: Candidates) -> Iterator[str]:
    """Yield where ports in host mode answer after an update that replaces the tasks of a service."""
    ports = published(after, "host").keys()
    from_mesh = ports & published(before, "ingress")
    kept = from_mesh | (ports & published(before, "host"))
    if not kept:
        return
    name = after["Name"]
    suitable = candidates.active(service_from_spec(name, dict(after)).values)
    others = [node_name(node) for node in candidates.nodes if ready(node) and node not in suitable]
    if from_mesh and others:
        yield f"port {' '.join(sorted(from_mesh))} stops answering on {list_names(others)}, where no task can run"
    replicas = replicas_of(after)
    if replicas and replicas < len(suitable):
        yield f"port {' '.join(sorted(kept))} then answers on {replicas} of {len(suitable)} suitable nodes, which Docker chooses again"
