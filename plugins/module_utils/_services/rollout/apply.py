# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, updates and removes services, and waits until they run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.plan import Plan, Step
from ..._base.core.progress import Watch
from ..._base.core.table import show
from ..planner.model import Services
from ..releases.unverified import CHECK
from ..spec.model import SERVICE
from . import apply_ending, apply_steps, apply_wait, read, read_plan
from .read_options import options
from .work import Rollout

__all__ = ["ServicesWork", "options"]


class ServicesWork(Rollout):
    """The work of the module, in the order in which `reconcile` calls it: read, plan, apply, wait, roll back after a failure, report."""

    def __init__(self, module: Any) -> None:
        super().__init__(module)
        # an operation, such as a reboot, keeps its lock without a plan of services, and must reach its end
        self.yields_to_rollback = self.context.unready is not None or not self.context.run.get("lock")

    def read(self) -> Services:
        return read.read_swarm(self)

    def plan(self, found: Services) -> Plan[Services]:
        return read_plan.plan_run(self, found)

    def examine(self, plan: Plan[Services]) -> Plan[Services]:
        return read_plan.examine(self, plan)

    def apply(self, step: Step) -> None:
        apply_steps.apply_step(self, step)

    def settled(self, awaited: str, found: Services) -> bool:
        return apply_wait.is_settled(self, awaited, found)

    def wait_status(self, awaited: str, found: Services) -> str:
        return apply_wait.wait_status(self, awaited, found)

    def pending(self, found: Services) -> Sequence[str]:
        return apply_wait.pending(self, found)

    def unchanged(self) -> bool:
        return apply_wait.is_unchanged(self)

    def progress_lines(self) -> Mapping[str, str]:
        watch = self.watch or Watch()
        return watch.lines if self.must_stay else self.waiting.lines(watch)

    def rollback(self, found: Services) -> tuple[Sequence[Step], Sequence[str]]:
        return apply_ending.plan_way_back(self, found)

    def apply_results(self) -> Mapping[str, Any]:
        return apply_ending.apply_results(self)

    def results(self, state: Services) -> Mapping[str, Any]:
        return apply_ending.results(self, state)

    def final_results(self, found: Services) -> Mapping[str, Any]:
        return apply_ending.ports(self, found)

    def show(self, state: Services) -> Mapping[str, Any]:
        return {item.name: show(SERVICE, item.values) for item in state.items}

    def await_unchanged(self, steps: Sequence[Step]) -> None:
        """Let `pending` describe only the services that the steps of a plan cannot change."""
        changed = {step.name for step in steps if step.action != CHECK or step.impact}
        self.awaited = [name for name in self.awaited if name not in changed]

    def for_later_tasks(self) -> dict[str, Any]:
        """Return what a playbook needs of the plan besides its steps."""
        return apply_ending.for_later_tasks(self)
