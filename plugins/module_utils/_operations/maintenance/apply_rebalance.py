# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_rebalance`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.errors import EngineError, NotReady
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document
from ..._cluster.membership.apply_manager import ManagerWork
from ..._cluster.nodes.model import Nodes, node_name
from ..._cluster.nodes.read import list_nodes
from ..._services.planner.new_tasks import NewTasks
from ..._services.replacements.read import find_obstacles
from ..._services.spec.tasks import error_of, has_failed, is_running
from ..._services.spec.traefik import traefik_gap
from .apply_move import apply_move, list_moving
from .move import interrupted
from .read_storage import list_services
from .rebalance import plan_rebalance
from .workload import Service


class RebalanceWork(ManagerWork[Nodes]):
    """Applies one plan. Docker chooses the nodes, so a second plan could move the same tasks again."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "rebalance")
        self._require_healthcheck = bool(module.params["require_healthcheck"])
        self._params = module.params
        self._storage = module.params["storage"]
        self._services: Sequence[Service] = ()
        self._moving: Sequence[Document] = ()
        self._unchecked: set[str] = set()
        self._images: dict[str, Sequence[str]] = {}
        self._summary: list[str] = []
        self._applied = False

    def read(self) -> Nodes:
        if self._applied or not self.on_manager():
            return ()
        self._services, self._moving = list_services(self.engine, self._storage), list_moving(self.engine)
        if self._require_healthcheck:
            movable = [service for service in self._services if service.tasks and service.replicated and not service.obstacle]
            self._unchecked = {service.id for service in movable if not self._has_healthcheck(service)}
        return list_nodes(self.engine)

    def _has_healthcheck(self, service: Service) -> bool:
        """Return whether a service has a health check. It can be in the image, which only shows if this manager has the image."""
        test, image = service.template("ContainerSpec", "Healthcheck", "Test"), str(service.template("ContainerSpec", "Image"))
        if not test and image not in self._images:
            try:
                self._images[image] = (self.engine.get(f"/images/{image}/json")["Config"].get("Healthcheck") or {}).get("Test") or ()
            except EngineError:
                self._images[image] = ()
        command = test or self._images[image]
        return bool(command and command[0] != "NONE")

    def plan(self, found: Nodes) -> Plan[Nodes]:
        if self._applied:
            return Plan(found, found)
        moves, staying = plan_rebalance(found, self._services, self._unchecked)
        steps = (*interrupted(self._moving), *moves)
        moved = {step.call.service_id for step in moves}
        gaps = [traefik_gap(service.spec) for service in self._services if service.id in moved]
        summary = [step.description for step in steps] + staying + [gap for gap in gaps if gap]
        self._summary = summary or ["The tasks are spread evenly."]
        return Plan(found, found, steps)

    def examine(self, plan: Plan[Nodes]) -> Plan[Nodes]:
        moved = {step.call.service_id for step in plan.steps if step.call.count}
        services = [service for service in self._services if service.id in moved]
        requests = [NewTasks(f"service {service.name}", service.document, service.spec, is_scheduled=True) for service in services]
        return replace(plan, problems=find_obstacles(self.engine, self._params, requests, plan.before))

    def apply(self, step: Step) -> None:
        """Raises NotReady if a node has got no task because the new ones failed there. Docker then starts them on any other node."""
        self._applied = True
        query = {"filters": {"service": [step.call.service_id]}}
        known = {task["ID"] for task in self.engine.get("/tasks", query) or ()}
        apply_move(self.engine, step.call, self.deadline)
        new = [task for task in self.engine.get("/tasks", query) or () if task["ID"] not in known]
        reached = {task.get("NodeID") for task in new if is_running(task)}
        failed = [task for task in new if has_failed(task) and task.get("NodeID") not in reached]
        if failed:
            error = error_of(failed[-1], {node.id: node_name(node) for node in list_nodes(self.engine)})
            raise NotReady(f"{step.item}: its new task failed on a node that should get it ({error}). Correct this, and run again.")

    def show(self, state: Nodes) -> Mapping[str, Any]:
        return {}

    def results(self, state: Nodes) -> Mapping[str, Any]:
        return {"summary": self._summary}
