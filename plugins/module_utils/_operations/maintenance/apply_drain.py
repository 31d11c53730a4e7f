# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `nodes`. Every drain of this collection goes through it."""

from __future__ import annotations

import functools
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import ClusterContext
from ..._base.core.errors import NotReady
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import write
from ..._cluster.nodes import apply as nodes
from ..._cluster.nodes.model import NODE, Nodes
from ..._cluster.nodes.plan import UpdateNode
from ..._cluster.nodes.read import list_nodes
from ..._services.spec.local_data import HOLD_LABEL
from .apply_move import apply_move, update_twice
from .baseline import ServiceBaselines, missing_services, remaining_baselines
from .data import DRAIN, REMOVAL, changes_constraints, data_problems, hold_steps, release_steps, unpin_steps, with_evictions
from .drain import newly_drained, stopped_services, with_moves
from .hold import Hold, held_spec
from .move import Move, interrupted, is_moving
from .read_obstacles import drain_obstacles
from .read_storage import list_services
from .workload import Service


class NodesWork(nodes.NodesWork):
    """The requested nodes. Before a drain, services with the update order start-first start their tasks on other nodes.

    Services with local data are held on a node that returns. Any later run releases those whose tasks run again.
    """

    def __init__(self, module: Any) -> None:
        super().__init__(module)
        entries = module.params["nodes"]
        kinds = {entry["id"]: entry["_away"] or (REMOVAL if entry["state"] == "absent" else "") for entry in entries}
        self._away = {node: kind or DRAIN for node, kind in kinds.items() if kind or node in self.drained}
        self._accepted, self._storage = module.params["accept_data_loss"], ClusterContext.of(module.params).storage
        # the task of a user names the drain itself, while a line of an inventory can reach many hosts
        self._may_interrupt = not ClusterContext.of(module.params).site.get("keeps_services")
        self._params = module.params
        self._services: Sequence[Service] = ()
        self._paused: list[str] = []
        self._failures: list[str] = []
        self._began = False
        self._remaining: ServiceBaselines = {}

    def read(self) -> Nodes:
        """Read the nodes. After the first step, only a drain that is still to come needs the services: the others wait for the next run."""
        found = super().read()
        due = not self.assumed and (newly_drained(Plan(found, found), self.drained) or (not self._began and self._has_work(found)))
        self._services = list_services(self.engine, self._storage) if due else ()
        lasting = [node.id for node in newly_drained(Plan(found, found), self.drained) if self._away[node.id] == DRAIN]
        if lasting and not self._began:
            self._remaining = remaining_baselines(found, self._services, lasting)
        return found

    def pending(self, found: Nodes) -> Sequence[str]:
        """Return what is not ready yet.

        After a lasting drain, the tasks must run on other nodes, unless the plan said that they cannot. A role checks the others.
        """
        if not (self._began and self._remaining):
            return super().pending(found)
        missing = missing_services([self._remaining], found, list_services(self.engine, self._storage), (), None)
        return [*super().pending(found), *missing.values()]

    def _has_work(self, found: Nodes) -> bool:
        if set(self._away.values()) - {DRAIN} or changes_constraints(super().plan(found)):
            return True
        specs = [service["Spec"] for service in self.engine.get("/services") or ()]
        return any(is_moving(spec) or HOLD_LABEL in (spec.get("Labels") or {}) for spec in specs)

    def plan(self, found: Nodes) -> Plan[Nodes]:
        services = self._services
        plan = with_evictions(super().plan(found), services, self._away, self._accepted)
        drained = newly_drained(plan, self.drained)
        drained_ids = {node.id for node in drained}
        away = {node: kind for node, kind in self._away.items() if kind != DRAIN or node in drained_ids}
        left_over = [*interrupted(service.document for service in services), *release_steps(services, away)]
        holds = [*hold_steps(found, services, away), *unpin_steps(found, services, away, self._accepted)]
        if drained:
            plan = with_moves(plan, drained, services, away)
        moved = {step.item for step in plan.steps if step.action == "move"}
        first = [step for step in left_over if step.item not in moved or isinstance(step.call, Hold)]
        # the holds follow the last move, so that a move that fails leaves no hold behind
        after_moves = max((index + 1 for index, step in enumerate(plan.steps) if step.action == "move"), default=0)
        steps = (*first, *plan.steps[:after_moves], *holds, *plan.steps[after_moves:])
        option = "removal_accept_data_loss" if REMOVAL in away.values() else "nodes_accept_data_loss"
        problems = data_problems(found, services, away, self._accepted, f"{option} (in the module nodes: accept_data_loss)")
        return replace(plan, steps=steps, problems=(*plan.problems, *problems, *self._interruptions(plan, drained, holds)))

    def _interruptions(self, plan: Plan[Nodes], drained: Sequence[Item], holds: Sequence[Step]) -> Iterator[Problem]:
        """Yield what a lasting drain stops without the consent of the user. A service that the plan unpins starts on another node."""
        lasting = {node.id: DRAIN for node in drained if self._away[node.id] == DRAIN}
        if self._may_interrupt or not lasting:
            return
        changed = {step.item for step in holds}
        services = [service for service in self._services if f"service {service.name}" not in changed]
        yield from stopped_services(_nodes_at_drain(plan, lasting), services, lasting)

    def examine(self, plan: Plan[Nodes]) -> Plan[Nodes]:
        """A task that moves to a node which cannot get its image is an interruption, too."""
        lasting = {node.id: DRAIN for node in newly_drained(plan, self.drained) if self._away[node.id] == DRAIN}
        if self._may_interrupt or not lasting:
            return plan
        lost = drain_obstacles(self.engine, self._params, _nodes_at_drain(plan, lasting), self._services, [lasting])
        return replace(plan, problems=(*plan.problems, *lost))

    def apply(self, step: Step) -> None:
        """Apply one step. After a failed move, the other moves end first. Then the nodes are active again, and none is drained."""
        self._began = True
        if isinstance(step.call, Move):
            try:
                apply_move(self.engine, step.call, self.deadline)
            except NotReady as error:
                self._failures.append(str(error))
            return
        if self._failures:
            self._activate()
            fix = "Correct this, and run again. To accept the downtime, give the service the update order stop-first."
            raise NotReady(" ".join([*self._failures, "No node was drained.", fix]))
        if isinstance(step.call, Hold):
            # also for a hold: a rollback to a spec without a placement would make the managers panic, see with_placement
            update_twice(self.engine, step.call.service_id, functools.partial(held_spec, hold=step.call))
            return
        if isinstance(step.call, UpdateNode) and step.call.node_id in self._paused:
            version = next(node.version for node in list_nodes(self.engine) if node.id == step.call.node_id)
            step = replace(step, call=replace(step.call, query={"version": version}))
        super().apply(step)
        if step.action == "pause":
            self._paused.append(step.call.node_id)

    def _activate(self) -> None:
        for node in list_nodes(self.engine):
            if node.id in self._paused:
                spec = {**node.document["Spec"], "Availability": "active"}
                self.engine.do(Call("POST", f"/nodes/{node.id}/update", {"version": node.version}, spec))


def _nodes_at_drain(plan: Plan[Nodes], drained: Collection[str]) -> list[Item]:
    """Return the nodes as the drain finds them. The same run can activate or label another one."""
    after = {node.id: replace(node, document=write(NODE, node.values, node.document)) for node in plan.after if node.id not in drained}
    return [after.get(node.id, node) for node in plan.before]
