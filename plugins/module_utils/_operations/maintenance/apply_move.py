# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies a move: changes the spec of a service, waits for the new tasks, and restores the spec."""

from __future__ import annotations

import functools
import threading
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace

from ..._base.core.errors import NotReady, OutOfSequence
from ..._base.core.plan import Verdict
from ..._base.core.table import Document
from ..._base.core.waiting import despite_elections, look_until
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import name_tasks
from ..._services.spec.tasks import is_running
from ..._services.spec.writes import write_service
from .move import (
    LABEL,
    Move,
    added_replicas,
    keeps_running_tasks,
    marking_spec,
    moves_by_scaling,
    moving_spec,
    only_running_have_nodes,
    original_spec,
    read_move,
    replicas,
    scaled_spec,
    shared_slots,
)

Tasks = Callable[[], Sequence[Document]]
UPDATE_SECONDS, MARK_SECONDS = 10.0, 30.0
SAFE_SECONDS = 120.0
"""How long a failed move waits for a moment in which it can end. A task that is not healthy fails after some health checks."""
JOIN_SECONDS = 10.0
"""How long the next move waits for the networks of this one. Docker does not show whether a task has them and only waits for its image."""
BEFORE_NETWORKS = ("new", "pending", "assigned", "accepted", "preparing")
_JOINING = threading.Lock()
"""Moves begin one after the other. Before Engine 29.6, a node that joins two networks at once can stop updating its load balancers
for 30 s (Moby commit 07c6062e1f). It would send requests to the old task of a move that ends in this time."""


def list_moving(engine: Engine) -> Sequence[Document]:
    """Return the services that are in a move."""
    return engine.get("/services", {"filters": {"label": [LABEL]}}) or ()


def apply_move(engine: Engine, move: Move, seconds: float) -> None:
    """Move the tasks of a service.

    Raises NotReady if the new tasks do not run after `seconds`. The old tasks still run then, and the service has its spec again.
    """
    tasks = functools.partial(despite_elections, lambda: engine.get("/tasks", {"filters": {"service": [move.service_id]}}) or ())
    spec = despite_elections(lambda: engine.get(f"/services/{move.service_id}"))["Spec"]
    failure = ""
    if added_replicas(spec):
        _scale_down(engine, Move(move.service_id, (), added_replicas(spec)), tasks)
    if move.count:
        move_tasks = _move_to_new_slots if moves_by_scaling(original_spec(spec)) else _move_in_slots
        failure = move_tasks(engine, move, seconds, tasks)
    # after a forced update, the counter decides which task stays
    found = tasks() if replicas(spec) == 1 and move.count else look_until(tasks, keeps_running_tasks, SAFE_SECONDS)
    name = update_twice(engine, move.service_id, lambda spec: original_spec(spec, found))
    if failure:
        raise NotReady(
            f"service {name}: its new tasks did not run on other nodes within {seconds:g} s ({failure}). Its old tasks still run."
        )


def update_twice(engine: Engine, service_id: str, change: Callable[[Document], Document]) -> str:
    """Change the spec. The second update replaces the previous spec, so that `docker service rollback` cannot bring it back."""
    update(engine, service_id, change)
    return update(engine, service_id, change)


def _move_to_new_slots(engine: Engine, move: Move, seconds: float, tasks: Tasks) -> str:
    """Move tasks by scaling up and down. Returns why the tasks have not moved, "" if they have."""

    def joined(found: Sequence[Document]) -> bool:
        new = [task for task in found if task["ID"] not in known]
        return len(new) >= move.count and all(map(_has_networks, new))

    def started(found: Sequence[Document]) -> bool:
        return sum(map(is_running, found)) >= sum(map(is_running, before)) + move.count

    with _JOINING:
        before = tasks()
        known = {task["ID"] for task in before}
        update(engine, move.service_id, lambda spec: scaled_spec(original_spec(spec), move.count))
        look_until(tasks, joined, min(seconds, JOIN_SECONDS))
    found = look_until(tasks, started, seconds)
    _scale_down(engine, move if started(found) else replace(move, nodes=()), tasks)
    return "" if started(found) else _why_not_moved(engine, found, known)


def _scale_down(engine: Engine, move: Move, tasks: Tasks) -> None:
    """Remove the slots on the nodes of the move. Without nodes, remove those whose tasks do not run."""
    update(engine, move.service_id, lambda spec: marking_spec(original_spec(spec), move.nodes, move.count, int(SAFE_SECONDS)))
    if move.nodes:
        look_until(tasks, lambda found: len(shared_slots(found)) >= move.count, MARK_SECONDS)
    else:
        look_until(tasks, only_running_have_nodes, SAFE_SECONDS)
    update(engine, move.service_id, original_spec)
    look_until(tasks, lambda found: not shared_slots(found), UPDATE_SECONDS)


def _move_in_slots(engine: Engine, move: Move, seconds: float, tasks: Tasks) -> str:
    """Replace tasks in their slots. Returns why the tasks have not moved, "" if they have."""

    def on_nodes(found: Sequence[Document]) -> int:
        return sum(task.get("NodeID") in move.nodes and task["DesiredState"] == "running" for task in found)

    def all_new(found: Sequence[Document], holds: Callable[[Document], bool]) -> bool:
        new = [task for task in found if task["ID"] not in known and task["DesiredState"] in ("ready", "running")]
        return all(map(holds, new)) and on_nodes(found) - len(shared_slots(found)) <= staying

    def started(found: Sequence[Document]) -> bool:
        return all_new(found, is_running)

    def again(spec: Document) -> Document:
        """Return a spec that differs from the last one. A second forced update would replace the new task, too."""
        return original_spec(spec) if read_move(spec).get("forced") else moving_spec(original_spec(spec), move.nodes, shared, delay + 1)

    delay = int(2 * seconds + SAFE_SECONDS)
    with _JOINING:
        before = tasks()
        staying = max(0, on_nodes(before) - move.count)
        known = {task["ID"] for task in before} - {task["ID"] for slot in shared_slots(before) for task in slot}
        update(engine, move.service_id, lambda spec: moving_spec(original_spec(spec, before), move.nodes, move.count, delay))
        look_until(tasks, lambda found: all_new(found, _has_networks), min(seconds, JOIN_SECONDS))
    found = look_until(tasks, started, seconds)
    if not started(found):
        return _why_not_moved(engine, found, known)
    shared = len(shared_slots(look_until(tasks, lambda found: not shared_slots(found), 2)))
    if shared:
        # a new task ran only at its second attempt. Docker stops the old one at the next change of the spec
        update(engine, move.service_id, again)
        look_until(tasks, lambda found: not shared_slots(found), UPDATE_SECONDS)
    return ""


def _why_not_moved(engine: Engine, tasks: Sequence[Document], known: Collection[str]) -> str:
    """Return the last error of a new task, or else their nodes and states."""
    new = [task for task in tasks if task["ID"] not in known]
    errors = [task["Status"] for task in new if task["Status"].get("Err")]
    if errors:
        return str(max(errors, key=lambda status: str(status["Timestamp"]))["Err"])
    return despite_elections(lambda: name_tasks(engine, new)) or "Docker has created none"


def _has_networks(task: Document) -> bool:
    return task["Status"]["State"] not in BEFORE_NETWORKS


def update(engine: Engine, service_id: str, change: Callable[[Document], Document]) -> str:
    """Change the current spec, and return the name of the service. The status of an update also changes its version."""

    def attempt() -> Document | OutOfSequence:
        service: Document = engine.get(f"/services/{service_id}")
        try:
            engine.do(write_service(service, change(service["Spec"]), Verdict.PLACES_DATA))
        except OutOfSequence as error:
            return error
        return service

    result = look_until(functools.partial(despite_elections, attempt), lambda seen: not isinstance(seen, OutOfSequence), UPDATE_SECONDS)
    if isinstance(result, OutOfSequence):
        raise result
    return str(result["Spec"]["Name"])
