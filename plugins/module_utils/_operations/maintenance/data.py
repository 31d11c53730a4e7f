# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What happens to local data if a node goes away: its tasks wait for a node that returns, and a lasting loss needs the user's consent."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from ..._base.core.constraint import ID, Constraint
from ..._base.core.item import Item, of_users
from ..._base.core.plan import Plan, Problem, Step, Verdict
from ..._base.core.table import write
from ..._cluster.nodes.model import NODE, Nodes, node_name, ready
from ..._services.local_data.data_change import Change
from ..._services.local_data.data_rule import judge, with_order
from ..._services.local_data.lost_data import loose_database
from ..._services.local_data.risks import report
from ..._services.progress.convergence import progress
from ..._services.spec.auto_pin import has_auto_pin, released
from ..._services.spec.local_data import DISPOSABLE_LABEL, SHARED_LABEL, Storage
from ..._services.spec.writes import write_service
from .hold import Hold
from .move import constraints, replicas, uses_slots
from .workload import Service

Away = Mapping[str, str]
"""How each node (ID) goes away."""
RESTART, REJOIN, DRAIN, REMOVAL = "restart", "rejoin", "drain", "removal"
"""The node returns, it returns with another ID, it stays drained, or it leaves the swarm."""
RETURNING = (RESTART, REJOIN)
DECLARE = f"If the data may be lost, or all nodes share it, name the mount in the service label {DISPOSABLE_LABEL} or {SHARED_LABEL}"


def needed_hold(service: Service, nodes: Sequence[Item], away: Away) -> Hold | None:
    """Return the hold that a service needs before these nodes go. None if its own placement leaves its tasks no other node.

    With tasks on several nodes, the others must not take one more: it would share their data. Docker has one limit for all nodes.
    """
    kinds = {away.get(node) for node in service.placed}
    if not (service.replicated and kinds.intersection(RETURNING) and service.data):
        return None
    others = [node for node in service.suitable(nodes) if node not in service.placed]
    added = [f"node.id!={node}" for node in others]
    if len(service.placed) == 1:
        if not others:
            return None
        if REJOIN in kinds:
            return Hold(service.id, service.placed, added)
        return Hold(service.id, service.placed, [f"node.id=={node}" for node in service.placed])
    limit = min(service.placed.values())
    if not others and 0 < int(service.template("Placement", "MaxReplicas") or 0) <= limit:
        return None
    return Hold(service.id, dict.fromkeys(service.placed, limit), added, limit)


def is_waiting(service: Service) -> bool:
    """Return whether a task of a held service does not run yet. A release would let it start on any node."""
    if not service.held:
        return False
    # not by ID, since a node that has joined again has another one
    running = Counter(task["NodeID"] for task in service.tasks)
    most_on_a_node = max(service.held.values())
    counted = sum(min(count, most_on_a_node) for count in running.values())
    return counted < min(sum(service.held.values()), replicas(service.spec))


def hold_steps(nodes: Sequence[Item], services: Sequence[Service], away: Away) -> Iterator[Step]:
    """Yield the holds for the nodes that go. An earlier hold stays while a task waits."""
    for service in services:
        hold = None if is_waiting(service) else needed_hold(service, nodes, away)
        if hold and hold.tasks != service.held:
            text = f"keep service {service.name} on the nodes that have its {service.data_names}"
            yield Step("update", f"service {service.name}", text, hold)


def release_steps(services: Sequence[Service], away: Away) -> Iterator[Step]:
    """Yield the releases of services whose tasks run again, or whose node never returns."""
    for service in services:
        if not service.held:
            continue
        needed = is_waiting(service) or any(away.get(node) in RETURNING for node in service.placed)
        if not needed or any(away.get(node) == REMOVAL for node in service.held):
            text = f"remove the temporary constraints that have kept service {service.name} with its data"
            yield Step("update", f"service {service.name}", text, Hold(service.id))


def unpin_steps(nodes: Sequence[Item], services: Sequence[Service], away: Away, accepted: Collection[str]) -> Iterator[Step]:
    """Yield the removal of each default pin to a node that goes for good, if the user has `accepted` the loss."""
    gone = {node.id for node in nodes if away.get(node.id) in (DRAIN, REMOVAL)}
    for service in services:
        if service.name in accepted and has_auto_pin(service.spec) and gone.intersection(service.suitable(nodes)):
            call = write_service(service.document, released(service.spec), Verdict.PLACES_DATA, may_unpin=True)
            text = f"unpin service {service.name}"
            yield Step("update", f"service {service.name}", text, call, f"it starts without its {service.data_names}")


def homes(service: Service, nodes: Sequence[Item]) -> set[str]:
    """Return the nodes (IDs) that have the data of a service: it runs there, or it waits for them.

    A node that is down has lost it already.
    """
    if not service.data:
        return set()
    suitable = service.suitable(nodes) if service.replicated and not service.placed else []
    current = {node.id for node in nodes if ready(node) and (node.id in service.placed or [node.id] == suitable)}
    return current.union(service.held)


def loses_data(service: Service, nodes: Sequence[Item], node: str, kind: str) -> bool:
    """Return whether a service loses the data on a node. On a drained node, the data waits for a task that no other node can run."""
    if kind in RETURNING or node not in homes(service, nodes):
        return False
    if kind == REMOVAL:
        return True
    return service.replicated and node in service.placed and needed_hold(service, nodes, {node: RESTART}) is not None


def data_problems(
    nodes: Sequence[Item], services: Sequence[Service], away: Away, accepted: Collection[str] = (), option: str = "accept_data_loss"
) -> Iterator[Problem]:
    """Yield why these nodes must not go. `accepted` are the services whose loss the user accepted, in this `option`."""
    for node in nodes:
        if node.id not in away:
            continue
        kind = away[node.id]
        for service in services:
            if service.name not in accepted and loses_data(service, nodes, node.id, kind):
                yield _loss(service, node_name(node), kind, option)
            elif kind in RETURNING and node.id in service.placed and service.data and service.replicated:
                yield from _cannot_wait(service, nodes, node, kind)
            if service.name not in accepted and node.id in service.placed and ready(node):
                # also on the same node, the next task gets a new anonymous volume
                risks = loose_database(Change(service.spec, service.spec, nodes, service.tasks, Storage()))
                yield from report((service.name, risk) for risk in risks if risk.certain).problems


def _loss(service: Service, host: str, kind: str, option: str) -> Problem:
    where, accept = f"service {service.name}", f"To accept the loss, add {service.name} to {option}. {DECLARE}"
    if kind == REMOVAL:
        reason = f"its {service.data_names} is on {host}, which leaves the swarm. On another node, it starts with an empty or old volume"
        move = f"meshwork.swarm.move_volume -e move_volume_service={service.name} -e move_volume_node=NODE"
        # a global service, and one with several nodes, has data of its own on each
        fix = f"Move it first with the playbook `{move}`" if service.replicated and len(service.placed) < 2 else "Save the data first"
        return Problem(where, reason, f"{fix}. {accept}")
    reason = f"its {service.data_names} is on {host}. After a drain, it starts with an empty or old volume on another node"
    return Problem(where, reason, f"To let it wait for the node, bind it there with `pinned` or a constraint. {accept}")


def _cannot_wait(service: Service, nodes: Sequence[Item], node: Item, kind: str) -> Iterator[Problem]:
    where = f"service {service.name}"
    host = node_name(node)
    hold = needed_hold(service, nodes, {node.id: kind})
    if kind == REJOIN and any(Constraint.parse(text).requires(ID).lower() == node.id.lower() for text in constraints(service.spec)):
        yield Problem(where, f"a constraint binds it to the ID of {host}, which changes", "Bind it to the hostname or to a node label")
    if hold is None or service.held:
        return
    if service.updating and progress(service.document, service.tasks, {}).running < len(service.tasks):
        reason = f"its last update is not complete, and keeping it with its {service.data_names} on {host} would continue that update"
        yield Problem(where, reason, "Complete the update, or roll it back")
    # the tasks above the limit start after the release. They find their data only if all nodes have it, under the same name
    if 0 < hold.limit < service.placed[node.id] and (hold.constraints or uses_slots([mount.source for mount in service.data])):
        reason = (
            f"it has {service.placed[node.id]} tasks on {host} and {hold.limit} on another node, "
            f"so Docker cannot return each task to its {service.data_names}"
        )
        yield Problem(where, reason, f"Run the same number of tasks on each of its nodes, or one service for each node. {DECLARE}")


def changes_constraints(plan: Plan[Nodes]) -> bool:
    """Return whether a plan changes the labels or the role of a node. Docker then stops the tasks whose constraints it no longer meets."""
    before = {node.id: node.values for node in plan.before}
    for node in plan.after:
        old = before.get(node.id, node.values)
        if old["role"] != node.values["role"] or of_users(old["labels"]) != of_users(node.values["labels"]):
            return True
    return False


def with_evictions(plan: Plan[Nodes], services: Sequence[Service], away: Away, accepted: Collection[str]) -> Plan[Nodes]:
    """Return the plan with what the rule for data says about tasks that new labels or roles drive from their nodes."""
    if not services:
        return plan
    nodes = [replace(node, document=write(NODE, node.values, node.document)) for node in plan.after]
    changes = []
    for service in services:
        if not service.data or service.name in accepted:
            continue
        unsuitable = set(service.suitable(plan.before)).difference(service.suitable(nodes), away)
        if unsuitable.intersection(service.placed):
            storage = service.storage[0] if service.storage else Storage()
            # Docker stops such a task first, whatever the order is
            spec = with_order(service.spec, "stop-first")
            changes.append(Change(spec, spec, nodes, service.tasks, storage, replaces_all=False, changes_nodes=True))
    verdict = judge(*changes, urgent=True)
    return replace(plan, problems=(*plan.problems, *verdict.problems))
