# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `nodes`. Every drain of this collection goes through it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._core.errors import NotReady
from .._core.plan import Call, Plan, Step
from .._engine.client import connect
from .._nodes import apply as nodes
from .._nodes.model import Nodes
from .._nodes.plan import UpdateNode
from .._nodes.read import list_nodes
from .apply_move import apply_move, list_moving, list_services
from .drain import downtimes, newly_drained, with_moves
from .move import Document, Move, interrupted
from .workload import Service


class NodesWork(nodes.NodesWork):
    """The requested nodes. Before a drain, services with the update order start-first start their tasks on other nodes."""

    def __init__(self, module: Any) -> None:
        super().__init__(module)
        self._services: Sequence[Service] = ()
        self._moving: Sequence[Document] = ()
        self._paused: list[str] = []
        self._failures: list[str] = []
        self._began = False

    def read(self) -> Nodes:
        found = super().read()
        self._moving = () if self.assumed or self._began else list_moving(self.engine)
        self._services = list_services(self.engine) if not self.assumed and newly_drained(Plan(found, found), self.drained) else ()
        return found

    def plan(self, found: Nodes) -> Plan[Nodes]:
        plan = super().plan(found)
        drained = newly_drained(plan, self.drained)
        plan = with_moves(plan, drained, self._services) if drained else plan
        moved = {step.item for step in plan.steps if step.action == "move"}
        return replace(plan, steps=(*(step for step in interrupted(self._moving) if step.item not in moved), *plan.steps))

    def apply(self, step: Step) -> None:
        """After a failed move, the other moves end first. Then the nodes are active again, and none is drained."""
        if isinstance(step.call, Move):
            self._began = True
            try:
                apply_move(self.engine, step.call, self.deadline)
            except NotReady as error:
                self._failures.append(str(error))
            return
        if self._failures:
            self._activate()
            fix = "Correct this, and run again. To accept the downtime, run `docker node update --availability drain` first."
            raise NotReady(" ".join([*self._failures, "No node was drained.", fix]))
        if isinstance(step.call, UpdateNode) and step.call.node_id in self._paused:
            version = next(node.version for node in list_nodes(self.engine) if node.id == step.call.node_id)
            step = replace(step, call=replace(step.call, query={"version": version}))
        super().apply(step)
        self._paused += [step.call.node_id] if step.action == "pause" else []

    def _activate(self) -> None:
        for node in list_nodes(self.engine):
            if node.id in self._paused:
                spec = {**node.document["Spec"], "Availability": "active"}
                self.engine.do(Call("POST", f"/nodes/{node.id}/update", {"version": node.version}, spec))


def read_impact(module: Any) -> Mapping[str, Any]:
    """The return values of the module `_drain_impact`."""
    engine = connect(module.params)
    return {"downtimes": downtimes(list_nodes(engine), list_services(engine), module.params["batches"])}
