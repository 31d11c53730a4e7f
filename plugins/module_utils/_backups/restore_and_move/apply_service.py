# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stops the service of a switch, and starts it on its new or its old data."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from time import monotonic
from typing import Any

from ..._base.core.errors import NotReady
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document
from ..._base.engine import client
from ..._cluster.membership.apply_manager import ManagerWork
from ..._cluster.nodes.model import describe_tasks, node_name, ready, takes_tasks
from ..._cluster.nodes.read import list_nodes
from ..._operations.maintenance.move import replicas
from ..._operations.maintenance.workload import Service, read_services
from ..._services.progress.convergence import progress
from ..._services.spec.tasks import error_of, has_failed, last_created
from ..restic.records import read_record
from .model import MOVE, Switch
from .service import NO_NODE, global_steps, label_steps, return_steps, saved_replicas, start_steps, stop_steps

STOPPED = "stopped"
ON_NEW_DATA = "new"
ON_OLD_DATA = "old"
ENDED = ("complete", "shutdown", "failed", "rejected", "remove", "orphaned")
STEADY_SECONDS = 5.0
"""A task without a health check counts as running before its program has read the data."""
MAX_FAILURES = 3


@dataclass(frozen=True)
class Swarm:
    """The nodes, and one service with all its tasks. `service` is None if it does not exist."""

    nodes: Sequence[Item]
    service: Service | None = None
    tasks: Sequence[Document] = ()

    def node(self, node_id: str) -> Item | None:
        return next((node for node in self.nodes if node.id == node_id), None)


def read_service(engine: client.Engine, name: str) -> tuple[Document, Sequence[Document]]:
    """Read a service and all its tasks. Both are empty if it does not exist."""
    for service in engine.get("/services", {"filters": {"name": [name]}}) or ():
        if service["Spec"]["Name"] == name:
            return service, engine.get("/tasks", {"filters": {"service": [service["ID"]]}}) or ()
    return {}, ()


class ServiceWork(ManagerWork[Swarm]):
    """Stops the service of a switch, or starts it on its new or its old data."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "service")
        self._state = str(module.params["state"])
        self._switch = read_record(Switch, module.params["switch"])
        self._member = self._switch.target if self._state == ON_NEW_DATA else self._switch.source
        self._has_waited = False
        self._is_starting = False
        self._was_stopped = False
        self._earlier_tasks: set[str] | None = None
        self._failed_tasks: dict[str, Document] = {}
        self._running_since: dict[str, float] = {}

    def read(self) -> Swarm:
        self.on_manager()
        document, tasks = read_service(self.engine, self._switch.service)
        if self._earlier_tasks is None:
            self._earlier_tasks = {task["ID"] for task in tasks}
        services = read_services([document], tasks) if document else ()
        return Swarm(list_nodes(self.engine), next(iter(services), None), tasks)

    def plan(self, found: Swarm) -> Plan[Swarm]:
        return Plan(found, found, tuple(self._steps(found)))

    def _steps(self, swarm: Swarm) -> list[Step]:
        switch = self._switch
        node = swarm.node(self._member.id) if switch.pins else None
        if swarm.service is None:
            return label_steps(switch.service, swarm.nodes, node) if node else []
        if not switch.stops:
            return []
        if not swarm.service.replicated:
            constraint = NO_NODE if switch.is_shared else f"node.id != {switch.target.id}"
            return global_steps(swarm.service, constraint if self._state == STOPPED else "", switch.cause)
        if self._state == STOPPED:
            return self._stop_steps(swarm.service, swarm)
        if switch.pins and node is None:
            # its old node has left the swarm, and any other one would give it empty data
            return []
        return start_steps(swarm.service, swarm.nodes, node)

    def _stop_steps(self, service: Service, swarm: Swarm) -> list[Step]:
        switch = self._switch
        source = swarm.node(switch.source.id)
        has_moved = switch.moves and service.suitable(swarm.nodes) == [switch.target.id]
        if has_moved and (source or saved_replicas(service.spec)):
            return return_steps(service, swarm.nodes, source, switch.cause)
        return stop_steps(service, swarm.nodes, switch.pins, switch.cause)

    def pending(self, found: Swarm) -> Sequence[str]:
        if found.service is None or not self._switch.stops:
            return ()
        if self._state == STOPPED:
            return self._stopping(found.service, found)
        self._has_waited = True
        return self._starting(found.service, found)

    def _stopping(self, service: Service, swarm: Swarm) -> Sequence[str]:
        """Say which tasks have not ended. Raises NotReady if another client has started the service again."""
        has_steps = bool(self._steps(swarm))
        if has_steps and self._was_stopped:
            raise NotReady(f"Another client has changed service {service.name} while this run waited for its tasks to stop.")
        self._was_stopped = not has_steps
        nodes = {node.id: node_name(node) for node in swarm.nodes if ready(node)}
        busy = [task for task in swarm.tasks if task["Status"]["State"] not in ENDED and task.get("NodeID") in nodes]
        if not service.replicated and not self._switch.is_shared:
            busy = [task for task in busy if task["NodeID"] == self._switch.target.id]
        return [f"these tasks have not stopped: {describe_tasks(busy, {service.id: service.name}, nodes)}"] if busy else []

    def _starting(self, service: Service, swarm: Swarm) -> Sequence[str]:
        """Say what the start waits for. Raises NotReady if waiting would only prolong the downtime."""
        usable = service.suitable(filter(takes_tasks, swarm.nodes))
        if self._state == ON_OLD_DATA and not usable:
            return ()
        if self._state == ON_NEW_DATA and self._switch.pins and service.suitable(swarm.nodes) != [self._member.id]:
            raise NotReady(f"Docker has rolled service {service.name} back.")
        names = {node.id: node_name(node) for node in swarm.nodes}
        wanted = replicas(service.spec) if service.replicated else len(usable)
        for task in swarm.tasks:
            if has_failed(task) and task["ID"] not in (self._earlier_tasks or ()):
                self._failed_tasks[task["ID"]] = task
        self._is_starting = not self._failed_tasks and any(task["Status"]["State"] == "starting" for task in service.waiting)
        if wanted and len(self._failed_tasks) >= MAX_FAILURES * wanted:
            error = error_of(last_created(self._failed_tasks.values()), names)
            raise NotReady(f"Service {service.name} does not start: {error}.")
        steady = 0
        for task in service.tasks:
            if monotonic() - self._running_since.setdefault(task["ID"], monotonic()) >= STEADY_SECONDS:
                steady += 1
        if steady >= wanted:
            return ()
        return [str(progress(service.document, swarm.tasks, names, clock=self.clock))]

    def show(self, state: Swarm) -> Document:
        return {}

    def results(self, state: Swarm) -> Document:
        return {"whereabouts": whereabouts(self._switch)} if self._state == ON_OLD_DATA else {}

    def apply_results(self) -> Document:
        # a database can need long for its recovery, and old data on which it did not run is no way back
        has_way_back = self._switch.cause.was_running or self._switch.cause.purpose == MOVE
        return {"has_waited": self._has_waited, "is_recovering": self._is_starting and not has_way_back}


def whereabouts(switch: Switch) -> str:
    """Say where a service and its data are after the way back."""
    if not switch.stops:
        return ""
    if not switch.pins:
        return f"Service {switch.service} has its old data."
    if not switch.source.id:
        return f"Service {switch.service} stays stopped, because no node of the swarm has its old data."
    if not switch.source.is_ready:
        return f"Service {switch.service} waits for {switch.source.host}, which has its old data and is down."
    return f"Service {switch.service} stays on {switch.source.host}, with its old data."
