# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_data_service`, on a manager."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._core.errors import SwarmError
from .._core.item import Item
from .._core.plan import Plan
from .._engine import client
from .._maintenance.move import replicas
from .._maintenance.workload import Service, read_services
from .._membership.apply_manager import ManagerWork
from .._nodes.model import hostname, ready
from .._nodes.read import list_nodes
from .._services.convergence import progress
from .service import UNCHANGED, Swarm, bind_sources, data, home, is_movable, label_steps, problems, start_steps, stop_steps

ENDED = ("complete", "shutdown", "failed", "rejected", "remove", "orphaned")


class ServiceWork(ManagerWork[Swarm]):
    """One step for the service. `hosts` has the host of the run for each node ID."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "service")
        self._step, self._name, self._node = (str(module.params[option]) for option in ("step", "service", "node"))
        self._hosts: Mapping[str, str] = module.params["hosts"]
        self._found: dict[str, Any] = {}

    def read(self) -> Swarm:
        self.on_manager()
        listed = self.engine.get("/services", {"filters": {"name": [self._name]}}) if self._name else ()
        documents = [each for each in listed or () if each["Spec"]["Name"] == self._name]
        tasks = (self.engine.get("/tasks", {"filters": {"service": [documents[0]["ID"]]}}) or ()) if documents else ()
        return Swarm(list_nodes(self.engine), next(iter(read_services(documents, tasks)), None), tasks)

    def plan(self, found: Swarm) -> Plan[Swarm]:
        service, node = found.service, next((each for each in found.nodes if each.id == self._node), None)
        if self._step.startswith("plan_"):
            return self._examine(found, node, self._step == "plan_move")
        if service is None:
            steps = label_steps(self._name, found.nodes, node) if self._name and node else []
        elif not is_movable(service):
            steps = []
        else:
            steps = stop_steps(service, found.nodes) if self._step == "stop" else start_steps(service, found.nodes, node)
        return Plan(found, found, tuple(steps))

    def _examine(self, found: Swarm, node: Item | None, copies: bool) -> Plan[Swarm]:
        """A restore leaves a service alone that is missing or has several nodes. The target then checks that nothing uses the data."""
        service = found.service if found.service and is_movable(found.service) else None
        if copies and service is None:
            reason = "it runs on several nodes, on none, or is global" if found.service else "the swarm has no such service, or it is a job"
            raise SwarmError(f"service {self._name}: {reason}. Name a replicated service with one node. {UNCHANGED}.")
        source = home(service, found.nodes) if service else None
        target = node or (source if source and ready(source) else None)
        if target is None:
            raise SwarmError(f"restore_volume_node: no running node has the service. Set it to the host that gets the data. {UNCHANGED}.")
        refused = tuple(problems(service, source, target, copies)) if service else ()
        for each in (target, source) if copies else (target,):
            if each and each.id not in self._hosts and not refused:
                raise SwarmError(f"{hostname(each)}: this node is not in the run. Add it to --limit, and check its SSH. {UNCHANGED}.")
        self._found = {
            "node": target.id,
            "target": self._hosts.get(target.id, ""),
            "source": self._hosts.get(source.id, hostname(source)) if source else "",
            "moves": bool(service) and source != target,
            "stops": bool(service),
            "data": [{"source": each} for each in data(service)] if service else [],
            "needs": bind_sources(service) if service else [],
        }
        return Plan(found, found, problems=refused)

    def pending(self, found: Swarm) -> Sequence[str]:
        service = found.service
        if service is None or not is_movable(service) or self._step.startswith("plan_"):
            return ()
        running = {node.id: hostname(node) for node in found.nodes if ready(node)}
        if self._step == "stop":
            left = {task["NodeID"] for task in found.tasks if task.get("NodeID") in running and task["Status"]["State"] not in ENDED}
            return [f"service {service.name} still has a task on {running[each]}" for each in sorted(left)]
        return self._starting(service, found, running) if set(service.suitable(found.nodes)) & running.keys() else ()

    def _starting(self, service: Service, found: Swarm, names: Mapping[str, str]) -> Sequence[str]:
        state = progress(service.document, found.tasks, names, clock=self.clock)
        if self._node and service.suitable(found.nodes) != [self._node]:
            return [f"Docker has rolled service {service.name} back"]
        return [str(state)] if state.running < replicas(service.spec) else ()

    def show(self, state: Swarm) -> Mapping[str, Any]:
        return {}

    def results(self, state: Swarm) -> Mapping[str, Any]:
        return self._found


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "step": {"type": "str", "default": "plan_move", "choices": ["plan_move", "plan_restore", "stop", "start"]},
        **{name: {"type": "str", "default": ""} for name in ("service", "node")},
        "hosts": {"type": "dict", "default": {}},
    }
