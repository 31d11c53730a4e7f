# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Moves tasks off nodes with a start-first update, and touches no other task.

A drain stops a task before its replacement starts, whatever the update order is. But if an update only adds a constraint, Docker replaces
just the tasks that violate it, and removing the constraint replaces none (swarmkit: IsTaskDirty). During the move, a label of the service
has what was changed, so that the next run can complete it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._core.errors import SwarmError
from .._core.formats import read_json, write_json
from .._core.plan import Step

Document = Mapping[str, Any]
LABEL = "io.meshwork.swarm.move"
SECOND = 10**9


@dataclass(frozen=True)
class Move:
    """Move `count` tasks of a service off these nodes (IDs). Without nodes, only restore the spec after an interrupted move."""

    service_id: str
    nodes: tuple[str, ...] = ()
    count: int = 0

    def __str__(self) -> str:
        return f"POST /services/{self.service_id}/update"


def is_moving(spec: Document) -> bool:
    """Whether this is the spec of a move."""
    return LABEL in (spec.get("Labels") or {})


def _with_constraints(spec: Document, constraints: Sequence[str]) -> dict[str, Any]:
    placement = {**(spec["TaskTemplate"].get("Placement") or {}), "Constraints": list(constraints)}
    return {**spec, "TaskTemplate": {**spec["TaskTemplate"], "Placement": {key: value for key, value in placement.items() if value}}}


def _constraints(spec: Document) -> Sequence[str]:
    return (spec["TaskTemplate"].get("Placement") or {}).get("Constraints") or ()


def moving_spec(spec: Document, nodes: Iterable[str], count: int, seconds: int) -> Document:
    """The spec that moves `count` tasks at once. The delay keeps Docker from moving others for these `seconds`.

    A rollback or a pause after a failed task would leave two tasks in its slot. Docker starts the task again instead.
    """
    added = [each for each in (f"node.id!={node}" for node in nodes) if each not in _constraints(spec)]
    saved = write_json("move", {"constraints": added, "update_config": spec["UpdateConfig"]})
    update = {**spec["UpdateConfig"], "Parallelism": count, "Delay": seconds * SECOND, "FailureAction": "continue"}
    labels = {**(spec.get("Labels") or {}), LABEL: saved}
    return {**_with_constraints(spec, [*_constraints(spec), *added]), "UpdateConfig": update, "Labels": labels}


def original_spec(spec: Document) -> Document:
    """The spec without the changes of a move. Raises SwarmError."""
    if not is_moving(spec):
        return spec
    where = f"service {spec['Name']}, label {LABEL}"
    try:
        saved = read_json("move", spec["Labels"][LABEL], where)
        added, update = saved["constraints"], saved["update_config"]
    except (ValueError, KeyError):
        fix = "Remove the label and the constraints on node.id with `docker service update`, and check its update_config."
        raise SwarmError(f"{where}: its value is not valid. {fix}") from None
    labels = {name: value for name, value in spec["Labels"].items() if name != LABEL}
    return {**_with_constraints(spec, [each for each in _constraints(spec) if each not in added]), "UpdateConfig": update, "Labels": labels}


def interrupted(services: Iterable[Document]) -> list[Step]:
    """The steps for services that an interrupted run has left in a move."""
    names = {str(each["ID"]): str(each["Spec"]["Name"]) for each in services if is_moving(each["Spec"])}
    text = "restore the constraints and update_config of service {} after an interrupted run"
    return [Step("update", f"service {name}", text.format(name), Move(service)) for service, name in names.items()]


def shared_slots(tasks: Iterable[Document]) -> list[list[Document]]:
    """The tasks of each slot that has an old and a new one, by ID."""
    slots: dict[int, list[Document]] = {}
    for task in sorted(tasks, key=lambda task: str(task["ID"])):
        if task["DesiredState"] in ("ready", "running"):
            slots.setdefault(int(task.get("Slot") or 0), []).append(task)
    return [each for each in slots.values() if len(each) > 1]


def is_running(task: Document) -> bool:
    """Whether a task runs, is healthy, and should run."""
    return bool(task["DesiredState"] == task["Status"]["State"] == "running")


def keeps_running_tasks(tasks: Iterable[Document]) -> bool:
    """Whether the original spec would stop no running task in favor of one that does not run.

    Of two tasks in a slot, Docker keeps the first by ID that has a node and should run (swarmkit: Updater.worker).
    """
    kept = ([task for task in slot if task.get("NodeID") and task["DesiredState"] == "running"] for slot in shared_slots(tasks))
    return all(is_running(slot[0]) or not any(map(is_running, slot)) for slot in kept if slot)
