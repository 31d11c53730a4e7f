# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run does with the switch that an interrupted run has left: it validates it, reverts it, or keeps it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._cluster.nodes.model import takes_tasks
from ..._operations.maintenance.move import replicas
from ..._operations.maintenance.workload import Service
from ..._services.local_data.homes import node_label
from ..._services.spec.local_data import STOPPED_LABEL
from ..restic.job import DRILL, RESTORE
from ..restic.model import DAY
from .model import KEPT, MISSING, MOVE, OPEN, UNDO, Journal, Location, LocationRequest, Switch
from .service import read_stopped

VALIDATE = "validate"
REVERT = "revert"
COMPARE = "compare"
"""Validate it, and also compare the checks with its baseline."""
KEEP = "keep"
REPEAT_SECONDS = 3600
"""Within this time, another restore of the same backup begins where the interrupted one began."""
VALIDATION_SECONDS = DAY
"""Later, a crash says nothing about the switch, and the old data lacks too much."""
UNCHECKED = "No check has confirmed that data, so it can be the cause of a check that already fails."


@dataclass(frozen=True)
class Interrupted:
    """A switch, what happens to it, and the line of the plan."""

    switch: Switch
    action: str
    line: str


def find_interrupted(
    request: LocationRequest, location: Location, nodes: Sequence[Item], service: Service | None, now: float
) -> Interrupted | None:
    """Decide about the latest open switch that concerns the current data of the service."""
    if request.purpose == DRILL:
        return None
    is_stopped = service is not None and _is_stopped(service)
    for journal in reversed(request.history):
        switch = journal.switch
        if journal.outcome == KEPT and switch.pins:
            # earlier entries are about other data
            break
        if journal.outcome != OPEN:
            continue
        is_on_target = not (switch.pins and location.exists) or location.source.id == switch.target.id
        is_first_start = location.awaits_restore and switch.layer.service_id == location.service_id
        if (is_stopped or is_first_start) and (is_on_target or location.source.id == switch.source.id):
            return _decided(switch, REVERT)
        if is_on_target and journal.is_complete:
            return _decided(switch, _after_start(request, journal, nodes, now) if service else KEEP)
    if service and is_stopped:
        return _stop_without_switch(request, location, nodes, service)
    return None


def _is_stopped(service: Service) -> bool:
    has_replicas = service.replicated and replicas(service.spec)
    return STOPPED_LABEL in (service.spec.get("Labels") or {}) and not has_replicas


def _after_start(request: LocationRequest, journal: Journal, nodes: Sequence[Item], now: float) -> str:
    switch = journal.switch
    age = now - journal.time
    needed = {switch.target.id, switch.source.id} if switch.moves else {switch.target.id}
    if age > VALIDATION_SECONDS or not needed <= {node.id for node in nodes if takes_tasks(node)}:
        return KEEP
    is_repeated = request.purpose == switch.cause.purpose == RESTORE and request.backup == switch.cause.backup
    # this run replaces all that clients have written since, and its checks must compare with the old data
    if is_repeated and age < REPEAT_SECONDS and switch.cause.was_running and not switch.is_partial:
        return REVERT
    # later, a check can fail for another reason, and the earlier data lacks what clients have written
    if age < REPEAT_SECONDS and switch.cause.was_running and switch.unconfirmed:
        return COMPARE
    return VALIDATE


def _stop_without_switch(request: LocationRequest, location: Location, nodes: Sequence[Item], service: Service) -> Interrupted | None:
    """Start a service that is stopped on its old data. That undoes a restore, and gives the next one its checks to compare with."""
    cause = read_stopped(service.spec).cause
    here = location.source if location.is_pinned else location.target
    # `docker service rollback` brings the stopped spec of a moved service back, with the pin of its old node
    has_moved = any(node_label(service.name) in node.values["labels"] for node in nodes if node.id != here.id)
    # the journal of a share can be on a host that this run has not read
    is_read = here.id in request.hosts and (location.is_pinned or cause.host in request.hosts.values())
    if has_moved or not is_read or not here.is_ready or cause.purpose in ("", MISSING):
        return None
    gives_up = request.purpose == UNDO and cause.purpose != UNDO
    # a move does not record whether its service ran, and changes no data that a check could find wrong
    needs_baseline = request.purpose != MOVE and (cause.was_running or cause.purpose == MOVE)
    if not (gives_up or needs_baseline):
        return None
    return _decided(Switch(service.name, service.name, here, here, stops=True, pins=location.is_pinned, cause=cause), REVERT)


def _decided(switch: Switch, action: str) -> Interrupted:
    effects = {
        VALIDATE: "Keep its data if the service starts, and otherwise return to the earlier data",
        COMPARE: "Keep its data if the service starts and answers as before, and otherwise return to the earlier data",
        REVERT: "First start the service on its earlier data. The data of that run is saved",
        KEEP: "Keep its data",
    }
    line = f"The {switch.cause.purpose} of {switch.name} on {switch.target.host} was interrupted. {effects[action]}."
    if action in (VALIDATE, KEEP) and switch.unconfirmed:
        line += " The checks that passed before it must pass after this run."
    elif action in (VALIDATE, KEEP) and switch.cause.was_running:
        # versions before 1.7.0 stored no baseline
        line += f" {UNCHECKED}"
    return Interrupted(switch, action, line)
