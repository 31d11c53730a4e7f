# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds to the result of the planner what depends on this run, such as its rollbacks and its checks."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ..._base.core.plan import Plan, Step, Wait
from ..._base.core.table import dig
from ..endpoints.taken_ports import with_taken_ports
from ..planner.model import Services
from ..planner.old_objects import ContentRemoval
from ..progress.stuck import with_overdue
from ..registries.logins import NewCredentials
from ..releases.on_failure import ROLLBACKS, found_paused, requested_rollbacks
from ..releases.rollback_all import mixed_releases
from .apply_stops import record_steps
from .read_awaited import with_waits
from .read_log_drivers import missing_log_drivers
from .work import Rollout


def plan_run(run: Rollout, found: Services) -> Plan[Services]:
    """Return the plan of the services, followed by the rollbacks and the checks of this run."""
    plan = run.with_assumption(run.images.planned(run.requested, found, run.assumed))
    if not run.assumed:
        mixed = mixed_releases(plan, run.on_failure, run.requested.stacks, run.records.comparable)
        plan = run.cutovers.planned(replace(plan, problems=(*plan.problems, *mixed)), run.listed)
    plan = run.history.explained(plan, found, has_begun=bool(run.state.updated))
    # the plan of the whole stack has the faults, which a later wave can mend
    faults = (*(plan.faults if run.context.continued is None else ()), *run.failing_checks.values())
    plan = replace(plan, warnings=() if run.context.warned else plan.warnings, faults=faults)
    plan = with_taken_ports(plan, run.requested.items, run.listeners)
    steps = [run.verification.with_way_back(with_overdue(step, run.overdue)) for step in plan.steps]
    steps += _planned_rollbacks(run, found, {step.name for step in steps})
    released = [step.name for step in steps if not isinstance(step.call, (NewCredentials, ContentRemoval, Wait))]
    checks = run.verification.steps([*released, *run.state.rolled_back])
    with_step = {*released, *(step.name for step in checks), *run.state.changed, *run.state.taken}
    steps += _without_failing(run, checks)
    if not run.assumed:
        steps += record_steps(run, with_step)
    return with_waits(run, replace(plan, steps=run.others.without_changed(steps)))


def _without_failing(run: Rollout, checks: Sequence[Step]) -> list[Step]:
    """Return the checks of unverified releases that can pass, or that roll back. One whose tasks fail is an old failure like any other."""
    failing = {service.name for service in run.progress([step.name for step in checks]) if service.is_failing}
    return [step for step in checks if step.impact or step.name not in failing]


def _planned_rollbacks(run: Rollout, found: Services, changing: set[str]) -> list[Step]:
    """Return the rollbacks that the controller has requested, and those of the updates that Docker paused before this run."""
    paused = {item.name for item in found.items if dig(item.document, ("UpdateStatus", "State")) == "paused"}
    paused -= changing | run.state.changed
    names = [name for name in run.awaited if name in paused and run.on_failure[name] in ROLLBACKS]
    requested = [name for name in run.context.roll_back if name not in run.state.rolled_back]
    ways_back = run.verification.ways_back([*names, *requested])
    rollbacks = found_paused(found.items, run.progress(names), ways_back)
    rollbacks += requested_rollbacks(found.items, run.progress(requested), requested, ways_back)
    return run.cutovers.rollbacks(rollbacks, run.listed)


def examine(run: Rollout, plan: Plan[Services]) -> Plan[Services]:
    """Return the plan that the run applies, with what only its steps make worth asking."""
    if not run.assumed:
        plan = replace(plan, problems=(*plan.problems, *missing_log_drivers(run, plan.steps)))
        plan = run.images.tested(run.requested, plan)
        run.cutovers.note_old_tasks(plan.steps, run.listed)
    if run.checking and not plan.problems:
        for step in plan.steps:
            run.state.release.note(step)
    run.unrecorded = plan.steps
    return plan
