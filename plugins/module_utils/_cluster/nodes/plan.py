# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for the nodes of the swarm: promotions, labels and availability, demotions that keep the majority, and then removals."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.engine_changes import CALLS_PRESENT_MANAGERS
from ..._base.core.errors import InvalidEntry, about
from ..._base.core.item import Item
from ..._base.core.own_keys import Place
from ..._base.core.plan import Call, Plan, Problem, Step, Wait
from ..._base.core.table import Difference, differences, merged, read, write
from ..membership.model import majority
from ..membership.quorum import arithmetic, spread
from .model import (
    DATA_LABELS,
    INVENTORY_NAME,
    NODE,
    Nodes,
    engine_of,
    has_rejoined,
    hostname,
    is_stale,
    leader,
    manager,
    node_name,
    reachable,
    ready,
    running_tasks,
)
from .own_labels import PLACE, RECORD, of_others, with_stored_record, without_record

REACHABLE = "reachable:"
EMPTY = "empty:"
RELEASED = "released:"
DOWN = "down:"
DEMOTED = "demoted:"
LAST_MANAGER = (
    "One manager remains. After its next restart, the workers may not find it: they call only the managers that they knew at their own "
    "start. Before that, restart Docker on one worker, for example with the playbook reboot and --limit."
)
ACTIONS = {"manager": "promote", "worker": "demote", None: "update"}


@dataclass(frozen=True)
class RequestedNodes:
    """The requested nodes, by ID. With `merge_labels`, a node keeps labels that are not requested.

    The nodes with an ID in `forced` are removed even if their hosts have not left the swarm. `here` is the ID of the manager that runs the
    module. `zone_label` is the label with the zone of a node.
    """

    items: Nodes
    merge_labels: bool = True
    forced: frozenset[str] = frozenset()
    here: str = ""
    zone_label: str = "zone"
    removed_labels: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The names of the labels that each node must not have."""
    unmatched: frozenset[str] = frozenset()
    """The requested hostnames that no node had before the first step."""
    rejoins: bool = False
    """True while a host leaves and joins again. Its role and its data return with it."""
    away: frozenset[str] = frozenset()
    """The IDs of the nodes that the run is about to restart, replace or remove."""
    demoted_later: frozenset[str] = frozenset()
    """The IDs of the managers that a later task of the run demotes."""


@dataclass(frozen=True)
class UpdateNode(Call):
    """POST /nodes/{node_id}/update."""

    node_id: str = ""


@dataclass(frozen=True)
class _Change:
    node: Item
    values: Mapping[str, Any]
    differences: tuple[Difference, ...]

    @property
    def role(self) -> str | None:
        """Return the new role of the node; None if its role does not change."""
        return next((str(change.requested) for change in self.differences if change.option == "role"), None)

    @property
    def drains(self) -> bool:
        return any(change.option == "availability" and change.requested == "drain" for change in self.differences)

    @property
    def rank(self) -> tuple[int, bool, bool]:
        """Return the order of the changes: promotions, other changes, drains, demotions.

        Lost managers are demoted first, the leader last.
        """
        if self.role == "manager":
            group = 0
        elif self.role == "worker":
            group = 3
        elif self.drains:
            group = 2
        else:
            group = 1
        return group, leader(self.node), reachable(self.node)

    @property
    def description(self) -> str:
        """Return a text such as "promote node node1", "drain node node1" or "update node node1: labels from {} to {'zone': 'a'}"."""
        action = ACTIONS[self.role]
        shown = differences(NODE, _shown(self.values), _shown(self.node.values))
        if not shown:
            return f"record which labels of node {node_name(self.node)} are from the inventory"
        others = [change for change in shown if change.option != "role"]
        if action == "update" and self.drains:
            action = "drain"
            others = [change for change in others if change.option != "availability"]
        text = f"{action} node {node_name(self.node)}"
        if others:
            text += f": {', '.join(change.change for change in others)}"
        return text


def _shown(values: Mapping[str, Any]) -> Mapping[str, Any]:
    return {**values, "labels": without_record(values["labels"])} if "labels" in values else values


def plan_nodes(requested: RequestedNodes, found: Nodes) -> Plan[Nodes]:
    """Plan one update for each node that differs, in an order that keeps the majority of the managers."""
    by_id = {node.id: node for node in found}
    problems: list[Problem] = []
    changes: list[_Change] = []
    for item in requested.items:
        node = by_id.get(item.name)
        if node is None:
            if item.state == "present":
                problems.append(_unknown(item, found))
            continue
        values = _values(item.values, node, requested) if item.state == "present" else _before_removal(node)
        changed = differences(NODE, values, node.values)
        if changed:
            changes.append(_Change(node, values, changed))
    changes.sort(key=lambda change: change.rank)
    problems += _majority_lost(changes, found) or _own_demotion(changes, requested, found)
    demoting = any(change.role == "worker" for change in changes)
    removed = [by_id[item.name] for item in requested.items if item.state == "absent" and item.name in by_id]
    removed_ids = {node.id for node in removed}
    steps = [_step(change, demoting, change.node.id in removed_ids) for change in changes]
    for node in removed:
        steps += _removal(node, node.id in requested.forced)
    changed_nodes = {change.node.id: _after(change) for change in changes}
    after = tuple(changed_nodes.get(node.id, node) for node in found if node.id not in removed_ids)
    # after a forced new cluster, the lost managers keep their role without a vote
    managers = [node for node in after if node.values["role"] == "manager" and (manager(node) or ready(node))]
    managers = [node for node in managers if node.id not in requested.demoted_later]
    warnings = list(spread([str(node.values["labels"].get(requested.zone_label) or "") for node in managers]))
    # these numbers hold only for managers that all work, and a choice that the user has made needs no reminder
    if requested.rejoins or any(manager(node) and not reachable(node) for node in after) or not _changes_managers(requested, found, after):
        warnings.clear()
    if (demoting or requested.demoted_later) and len(managers) == 1 and _can_miss(managers[0], after):
        warnings.append(LAST_MANAGER)
    if not requested.rejoins:
        warnings += _lost_data(removed)
    warnings += _unknown_hostnames(requested, found)
    return Plan(found, after, tuple(steps), tuple(problems), tuple(warnings), faults=tuple(_workers_in_raft(requested, found)))


def _can_miss(last: Item, nodes: Nodes) -> bool:
    """Return whether the other nodes can miss the last manager after its restart. One node that calls it is enough."""
    others = [engine_of(node) for node in nodes if node.id != last.id and ready(node)]
    return bool(others) and max(others) < CALLS_PRESENT_MANAGERS


def _workers_in_raft(requested: RequestedNodes, found: Nodes) -> Iterator[Problem]:
    """Yield the workers that have joined the Raft group again after their demotion. Docker removes a member only when its role changes."""
    workers = {item.name for item in requested.items if item.values.get("role") == "worker"} - requested.away
    for node in found:
        if node.id in workers and node.values["role"] == "worker" and ready(node) and manager(node) and not reachable(node):
            reason = "this worker still counts as an unreachable manager, so the swarm loses its majority sooner"
            fix = f"Run `docker node promote {node.id} && docker node demote {node.id}` on a manager"
            yield Problem(f"node {node_name(node)}", reason, fix)


def _changes_managers(requested: RequestedNodes, before: Nodes, after: Nodes) -> bool:
    """Return whether the run changes the managers or their zones. A node that has yet to join has no version."""

    def zones(nodes: Nodes) -> dict[str, Any]:
        return {node.id: node.values["labels"].get(requested.zone_label) for node in nodes if node.values["role"] == "manager"}

    return bool(requested.demoted_later) or zones(tuple(node for node in before if node.version)) != zones(after)


def _lost_data(removed: Sequence[Item]) -> Iterator[str]:
    """Warn about removed nodes that had data. A node that is down has lost its data already, so its removal is not refused."""
    for node in removed:
        services = [name.removeprefix(DATA_LABELS) for name in sorted(node.values["labels"]) if name.startswith(DATA_LABELS)]
        if services and not ready(node):
            yield (
                f"node {node_name(node)}: it had the data of {', '.join(services)}. Before a new machine takes its name, "
                "restore their backups on another node: `restore_volume -e restore_volume_node=NODE`."
            )


def find_id(name: str, found: Nodes, where: str, removes: bool) -> str:
    """Return the ID for an ID or a hostname, and an unknown name as it is. Raises SwarmError."""
    named = [node for node in found if hostname(node) == name]
    # only a removal can mean the old node of a host
    if not removes:
        named = [node for node in named if not has_rejoined(node)]
    if any(node.id == name for node in found):
        return name
    if not named:
        _refuse_inventory_name(name, found, where)
        return name
    if len(named) > 1:
        ids = ", ".join(f"{node.id} ({node.document['Status']['State']})" for node in named)
        raise InvalidEntry(where, f"{len(named)} nodes have the hostname {name}. Set `id` to one of {ids}.")
    return named[0].id


def _refuse_inventory_name(name: str, found: Nodes, where: str) -> None:
    """Raise SwarmError if a node has this name in the inventory. It can be matched by its address alone, which is too weak to change it."""
    for node in found:
        if node_name(node) == name:
            fix = f"Set `name` to its hostname {hostname(node)}, or `id` to {node.id}."
            raise InvalidEntry(where, f"{name} is a name in the inventory. {fix}")


def _unknown_hostnames(requested: RequestedNodes, found: Nodes) -> Iterator[str]:
    """Warn about removals that match no node. Unlike an ID, a hostname can be a mistake."""
    for item in requested.items:
        if item.state == "absent" and item.name in requested.unmatched:
            known = ", ".join(sorted(map(hostname, found)))
            yield about(item.where, f"no node has this hostname, so the module removes nothing. The hostnames are {known}.")


def null_labels(entries: Sequence[Mapping[str, Any]]) -> dict[str, list[str]]:
    """Return the `removed_labels` of these entries."""
    return {entry["id"]: [str(name) for name, value in (entry.get("labels") or {}).items() if value is None] for entry in entries}


def joining_node(entry: Mapping[str, Any], own_hostname: str = "") -> Item:
    """Return the node of a host that will join in this run, for check mode. It has no ID yet."""
    role = entry.get("role") or "worker"
    spec: dict[str, Any] = {"Role": role, "Availability": "active", "Labels": {}}
    description = {"Hostname": own_hostname or entry["name"], "Platform": {"OS": "linux"}}
    document: dict[str, Any] = {"Spec": spec, "Description": description, "Status": {"State": "ready"}, INVENTORY_NAME: entry["id"]}
    if role == "manager":
        document["ManagerStatus"] = {"Reachability": "reachable"}
    return Item(entry["id"], read(NODE, document), id=entry["id"], document=document)


def _before_removal(node: Item) -> dict[str, Any]:
    """Return the values that a node needs before it can be removed: the role worker, and no tasks if it is ready.

    A manager that is not in the Raft group cannot be demoted ("can't find manager in raft memberlist"). It can be removed as it is.
    """
    values = {}
    if manager(node):
        values["role"] = "worker"
    if ready(node):
        values["availability"] = "drain"
    return values


def _removal(node: Item, forced: bool) -> list[Step]:
    """Wait until the host has left the swarm, and remove the node. A forced removal does not wait."""
    name = hostname(node) if is_stale(node) else node_name(node)
    steps = []
    if ready(node) and not forced:
        until = f"node {name} is down: make its host leave the swarm (meshwork.swarm.membership, state: left), or set force: true"
        steps.append(Step("wait", hostname(node), f"wait until {until}", Wait(until), awaits=DOWN + node.id))
    query = {"force": True} if forced else {}
    steps.append(Step("remove", hostname(node), f"remove node {name} ({node.id})", Call("DELETE", f"/nodes/{node.id}", query)))
    return steps


def _values(values: Mapping[str, Any], node: Item, requested: RequestedNodes) -> dict[str, Any]:
    if "labels" not in values:
        return dict(values)
    labels, current = dict(values["labels"]), node.values["labels"]
    removed = set(requested.removed_labels.get(node.id, ()))
    place = Place(*json.loads(labels.pop(PLACE, "[]")))
    # a request with a record has all labels of its place
    others = of_others(current, place) if RECORD in labels else current
    kept = {name: value for name, value in others.items() if requested.merge_labels or name.startswith((DATA_LABELS, RECORD))}
    result = {name: value for name, value in {**kept, **labels}.items() if name not in removed}
    return {**values, "labels": with_stored_record(result, current, place) if RECORD in labels else result}


def _unknown(item: Item, found: Nodes) -> Problem:
    known = ", ".join(f"{node.id} ({node_name(node)})" for node in found)
    return Problem(item.where, f"the swarm has no node with the ID or the hostname {item.name!r}", f"use one of these IDs: {known}")


def _after(change: _Change) -> Item:
    return replace(change.node, values=merged(NODE, change.values, change.node.values))


def settled(awaited: str, found: Nodes) -> bool:
    """Return whether a node is in the state that a step waits for. `awaited` is the state and the ID of the node ("down:w6tr3f").

    - reachable: a manager that the others reach
    - demoted: not in the Raft group
    - empty: without tasks
    - released: demoted and empty
    - down: not connected to the managers

    A removed node is in all these states except reachable.
    """
    state, _colon, node_id = awaited.partition(":")
    node = next((candidate for candidate in found if candidate.id == node_id), None)
    if node is None:
        return state != "reachable"
    # for a day, the swarm lists the last tasks of a node that is down as running, although it has replaced them
    empty = not running_tasks(node) or not ready(node)
    demoted = not manager(node)
    states = {"reachable": reachable(node), "demoted": demoted, "empty": empty, "released": empty and demoted, "down": not ready(node)}
    return states[state]


def _step(change: _Change, demoting: bool, removed: bool) -> Step:
    """Return the update of one node, and the condition for the next step.

    Promoted managers must be reachable before the first demotion. A demoted manager stays in the Raft group for some seconds, and the
    Engine refuses the next demotion until then ("this would result in a loss of quorum", Engine 20.10).
    """
    node = change.node
    body = write(NODE, change.values, node.document)["Spec"]
    call = UpdateNode("POST", f"/nodes/{node.id}/update", {"version": node.version}, body, node_id=node.id)
    action = ACTIONS[change.role]
    awaits = ""
    if action == "promote" and demoting and ready(node):
        awaits = REACHABLE + node.id
    elif removed or (action == "demote" and change.drains):
        awaits = RELEASED + node.id
    elif action == "demote":
        awaits = DEMOTED + node.id
    elif change.drains and ready(node):
        awaits = EMPTY + node.id
    return Step(action, hostname(node), change.description, call, "its tasks move to other nodes" if change.drains else "", awaits)


def _own_demotion(changes: Sequence[_Change], requested: RequestedNodes, found: Nodes) -> list[Problem]:
    """Return a problem if this manager would demote itself, which it cannot verify."""
    demoted = {change.node.id: change.node for change in changes if change.role == "worker"}
    if requested.here not in demoted:
        return []
    others = [node_name(node) for node in found if reachable(node) and node.id not in demoted]
    fix = f"run the module on another manager: {', '.join(others)}" if others else "promote another manager first, and run the module there"
    return [Problem(f"node {node_name(demoted[requested.here])}", "a manager cannot demote itself", fix)]


def _majority_lost(changes: Sequence[_Change], found: Nodes) -> list[Problem]:
    """Return a problem for the first demotion that would leave too few reachable managers.

    A promoted node that is down does not count until it is back. Neither does a manager from before a forced new cluster that has not
    joined it.
    """
    managers = [node for node in found if manager(node)]
    count = len(managers)
    alive = sum(1 for node in managers if reachable(node))
    for change in changes:
        if change.role == "manager" and ready(change.node):
            count += 1
            alive += 1
        elif change.role == "worker" and manager(change.node):
            count -= 1
            if reachable(change.node):
                alive -= 1
            if count < 1 or alive < majority(count):
                reason, fix = "it is the last manager", "promote another node first"
                if count:
                    reason = f"its demotion would lose the majority: {arithmetic(count, alive)}"
                    lost = {f"removal_node={node.id}": node_name(node) for node in managers if not reachable(node)}
                    removal = f"Remove a manager that is gone for good with the playbook remove_node ({' or '.join(lost)})"
                    fix = f"start {', '.join(lost.values())}, or promote another node first. {removal}"
                return [Problem(f"node {node_name(change.node)}", reason, fix)]
    return []
