# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves tasks off nodes, start before stop, and touches no other task.

A drain stops a task before its replacement starts, whatever the update order is. If an update only adds a constraint, Docker replaces just
the tasks that violate it. But their replacements keep the constraint, and Docker ignores a change of ports for a task whose placement
differs from that of its service (swarmkit: IsTaskDirty). So the nodes are paused, and the new tasks get the placement of the user:

- One replica: a forced update.
- Several replicas: the service is scaled up. Then the old slots are marked, and it is scaled down.
- Several replicas that use their slot number cannot change their slots. Only they move with the constraint.

During the move, a label of the service has what was changed, so that the next run can complete it.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_json, write_json
from ..._base.core.plan import Step
from ..._base.core.table import Document
from ..._services.spec.tasks import is_running

LABEL = "io.meshwork.swarm.move"
SECOND = 10**9
NO_PLATFORM = {"OS": "none"}
"""No node has it. Unlike a constraint, it replaces no task that runs."""


@dataclass(frozen=True)
class Move:
    """Move `count` tasks of a service off these nodes (IDs). Without nodes, only restore the spec after an interrupted move."""

    service_id: str
    nodes: tuple[str, ...] = ()
    count: int = 0

    def __str__(self) -> str:
        return f"POST /services/{self.service_id}/update"


def is_moving(spec: Document) -> bool:
    """Return whether this is the spec of a move."""
    return LABEL in (spec.get("Labels") or {})


def placement(spec: Document) -> Document:
    """Return the placement of the tasks, {} if there is none."""
    return spec["TaskTemplate"].get("Placement") or {}


def with_placement(spec: Document, **changes: Any) -> dict[str, Any]:
    """Return the spec with other values in its placement. A placement that becomes empty stays.

    If a task has a placement and its service has none, Engine 26.1 panics on each manager that becomes the leader (swarmkit: nodeMatches).
    """
    merged = {**placement(spec), **changes}
    changed = {key: value for key, value in merged.items() if value}
    template = dict(spec["TaskTemplate"])
    if changed or "Placement" in template:
        template["Placement"] = changed
    return {**spec, "TaskTemplate": template}


def constraints(spec: Document) -> Sequence[str]:
    """Return the placement constraints of a service."""
    return placement(spec).get("Constraints") or ()


def replicas(spec: Document) -> int:
    """Return the number of replicas of a replicated service."""
    return int(spec["Mode"]["Replicated"].get("Replicas", 1))


def uses_slots(value: Any) -> bool:
    """Return whether a part of a spec has a template with the slot number of the task."""
    return ".Task.Slot" in json.dumps(value)


def moves_by_scaling(spec: Document) -> bool:
    """Return whether the tasks of this service move to new slots."""
    return replicas(spec) > 1 and not uses_slots(spec["TaskTemplate"])


def _labeled(spec: Document, changed: Document, **saved: Any) -> Document:
    """Return the `changed` spec with the label that restores `spec`."""
    record = {"constraints": [], "update_config": spec["UpdateConfig"], **saved}
    return {**changed, "Labels": {**(spec.get("Labels") or {}), LABEL: write_json("move", record)}}


def _at_once(spec: Document, count: int, seconds: int) -> Document:
    """Return the spec that replaces `count` tasks at once. The delay keeps Docker from replacing more for these `seconds`.

    A rollback or a pause after a failed task would leave two tasks in its slot. Docker starts the task again instead.
    """
    return {**spec, "UpdateConfig": {**spec["UpdateConfig"], "Parallelism": count, "Delay": seconds * SECOND, "FailureAction": "continue"}}


def _against(spec: Document, nodes: Iterable[str]) -> list[str]:
    excluding = [f"node.id!={node}" for node in nodes]
    return [constraint for constraint in excluding if constraint not in constraints(spec)]


def _with_counter(spec: Document, counter: int) -> Document:
    return {**spec, "TaskTemplate": {**spec["TaskTemplate"], "ForceUpdate": counter}}


def moving_spec(spec: Document, nodes: Iterable[str], count: int, seconds: int) -> Document:
    """Return the spec that replaces `count` tasks of these nodes in their slots."""
    changed = _at_once(spec, count, seconds)
    if replicas(spec) == 1:
        return _labeled(spec, _with_counter(changed, int(spec["TaskTemplate"].get("ForceUpdate") or 0) + 1), forced=True)
    added = _against(spec, nodes)
    return _labeled(spec, with_placement(changed, Constraints=[*constraints(spec), *added]), constraints=added)


def scaled_spec(spec: Document, count: int) -> Document:
    """Return the spec that starts `count` more tasks. They get the placement with which the move ends: an empty one, if there was none."""
    more = replicas(spec) + count
    template = {**spec["TaskTemplate"], "Placement": placement(spec)}
    changed = {**spec, "TaskTemplate": template, "Mode": {"Replicated": {"Replicas": more}}}
    return _labeled(spec, changed, replicas=[replicas(spec), more])


def marking_spec(spec: Document, nodes: Iterable[str], count: int, seconds: int) -> Document:
    """Return the scaled spec with which no new task gets a node, and `count` slots on these nodes get a second task.

    Docker scales down the slots with two tasks and those without a node first (swarmkit: slotsByIndex).
    """
    scaled, added = scaled_spec(spec, count), _against(spec, nodes)
    changed = with_placement(_at_once(scaled, count, seconds), Constraints=[*constraints(spec), *added], Platforms=[NO_PLATFORM])
    saved = {"replicas": [replicas(spec), replicas(scaled)], "platforms": placement(spec).get("Platforms") or []}
    return _labeled(spec, changed, constraints=added, **saved)


def read_move(spec: Document) -> Document:
    """Return what a move has changed, {} without a move. Raises SwarmError."""
    if not is_moving(spec):
        return {}
    where = f"service {spec['Name']}, label {LABEL}"
    try:
        saved = read_json("move", spec["Labels"][LABEL], where)
    except ValueError:
        saved = {}
    if not {"constraints", "update_config"} <= saved.keys():
        fix = "Remove the label and the constraints on node.id with `docker service update`, and check its update_config and replicas."
        raise SwarmError(f"{where}: its value is not valid. {fix}")
    return saved


def added_replicas(spec: Document) -> int:
    """Return the replicas that a move has added. 0 if the user has scaled the service since."""
    before, during = read_move(spec).get("replicas") or (0, 0)
    return int(during - before) if during and replicas(spec) == during else 0


def original_spec(spec: Document, tasks: Iterable[Document] = ()) -> Document:
    """Return the spec without the changes of a move.

    After a forced update, it keeps the newest of the `tasks` that run. Raises SwarmError.
    """
    saved = read_move(spec)
    if not saved:
        return spec
    changes: dict[str, Any] = {"Constraints": [constraint for constraint in constraints(spec) if constraint not in saved["constraints"]]}
    if NO_PLATFORM in (placement(spec).get("Platforms") or ()):
        changes["Platforms"] = saved.get("platforms")
    restored = with_placement(spec, **changes)
    restored["UpdateConfig"] = saved["update_config"]
    restored["Labels"] = {name: value for name, value in spec["Labels"].items() if name != LABEL}
    if added_replicas(spec):
        before, _during = saved["replicas"]
        restored["Mode"] = {"Replicated": {"Replicas": before}}
    counters = [int(task["Spec"].get("ForceUpdate") or 0) for task in tasks if saved.get("forced") and is_running(task)]
    return _with_counter(restored, max(counters)) if counters else restored


def interrupted(services: Iterable[Document]) -> list[Step]:
    """Return the steps for services that an interrupted run left in a move."""
    names = {str(service["ID"]): str(service["Spec"]["Name"]) for service in services if is_moving(service["Spec"])}
    text = "restore the placement, replicas and update_config of service {} after an interrupted run"
    return [Step("update", f"service {name}", text.format(name), Move(service)) for service, name in names.items()]


def shared_slots(tasks: Iterable[Document]) -> list[list[Document]]:
    """Return the tasks of each slot that has an old and a new one, by ID."""
    slots: dict[int, list[Document]] = {}
    for task in sorted(tasks, key=lambda task: str(task["ID"])):
        if task["DesiredState"] in ("ready", "running"):
            slots.setdefault(int(task.get("Slot") or 0), []).append(task)
    return [slot for slot in slots.values() if len(slot) > 1]


def keeps_running_tasks(tasks: Iterable[Document]) -> bool:
    """Return whether the original spec would stop no running task in favor of one that does not run.

    Of two tasks in a slot, Docker keeps the first by ID that has a node and should run (swarmkit: Updater.worker).
    """
    for slot in shared_slots(tasks):
        candidates = [task for task in slot if task.get("NodeID") and task["DesiredState"] == "running"]
        if any(map(is_running, candidates)) and not is_running(candidates[0]):
            return False
    return True


def only_running_have_nodes(tasks: Iterable[Document]) -> bool:
    """Return whether Docker would scale down the tasks that do not run. Among slots with a node, it prefers an even spread."""
    return all(is_running(task) or not task.get("NodeID") for task in tasks if task["DesiredState"] in ("ready", "running"))
