# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services a run does not wait for. It waits only for what it can still change."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ..._base.core.plan import Plan, Problem, Step
from ..._networks.definitions.traits import networks_of
from ..local_data.database_mounts import Files
from ..planner.fingerprints import changed_options
from ..planner.model import Services
from ..planner.new_placement import has_new_placement, newly_placed
from ..progress.service_progress import Progress
from ..releases.unverified import CHECK, is_unfinished
from .work import Rollout, changes_service

DRAINED = "the inventory drains its node"
"""The step of the drain has named this service, so it gets no warning."""


def with_waits(run: Rollout, plan: Plan[Services]) -> Plan[Services]:
    """Note which services do not run before the first step. Return the plan with a warning for each that the wait leaves out."""
    if plan.problems or run.assumed:
        return plan
    if run.context.only_waits:
        plan = replace(plan, problems=tuple(_undone_changes(run, plan.steps)))
    if run.requested.awaits_tasks:
        releases = list(filter(changes_service, plan.steps))
        run.state.placed.extend(step.name for step in newly_placed(releases, plan.before) if step.name not in run.state.placed)
    changing = {step.name for step in plan.steps if step.action != CHECK or step.impact} | run.state.changed
    unchanged = [name for name in run.awaited if name not in changing]
    _note_unready(run, [name for name in unchanged if name not in run.state.unready])
    if run.checking and not plan.steps:
        # such a deploy has no other services
        run.waiting.spares = False
    names = run.awaited if run.context.drained else sorted(run.state.old_failures)
    reasons = {service.name: why_left_out(run, service, plan.before) for service in run.progress(names)}
    named = {name: reason for name, reason in reasons.items() if reason not in ("", DRAINED)}
    warnings = [f"service {name}: {reason}. The run does not wait for it." for name, reason in named.items()]
    steps = tuple(step for step in plan.steps if not (step.action == CHECK and reasons.get(step.name)))
    return replace(plan, steps=steps, warnings=plan.warnings if run.context.warned else (*plan.warnings, *warnings))


def _note_unready(run: Rollout, names: Sequence[str]) -> None:
    # an earlier phase or wave of this run can be the reason why a service fails now
    if run.context.unready is not None:
        run.state.unready.update({name: name in run.context.unready for name in names})
    else:
        # an entry with only a name asks for the wait itself, as after a reboot
        defined = [name for name in names if name in run.verification.judged]
        run.state.unready.update({service.name: not service.done for service in run.progress(defined)})


def must_run(run: Rollout, name: str, found: Services) -> bool:
    """Return whether this run, or a failed one before it, has created a service or changed its placement."""
    if name in run.state.placed:
        return True
    return run.requested.awaits_tasks and name in found.worked and has_new_placement(found.worked[name], run.records.services[name]["Spec"])


def with_absent_nodes(run: Rollout, service: Progress, found: Services) -> Progress:
    """Return the progress with the number of tasks that the wait demands."""
    if must_run(run, service.name, found):
        return run.listed.with_first_task(service)
    return run.listed.without_drained(service, run.context.drained)


def why_left_out(run: Rollout, service: Progress, found: Services) -> str:
    """Return why the wait leaves out a service; "" if it does not."""
    if service.requested and not with_absent_nodes(run, service, found).requested:
        return DRAINED
    if not (service.is_failing and service.name in run.state.old_failures):
        return ""
    # each retry of a release fails until it works, however old the release is
    is_open = service.name in found.unverified or is_unfinished(run.listed.by_name[service.name])
    if is_open and not run.requested.rolls_back:
        return ""
    if service.unplaced and not service.running and run.listed.drained_nodes(service.name, run.context.drained):
        return "it is down, because the inventory drains a node, and no other one has room for it"
    if not run.waiting.spares:
        return ""
    cause = run.listed.with_dead_nodes(service).failure
    return f"it did not run before this deploy either ({cause or service.line})"


def hopeless_failures(run: Rollout) -> set[str]:
    """Return the old failures without those whose database has started in this run. Its task can run long before it answers."""
    old = run.state.old_failures
    if not old:
        return old
    specs = {name: service["Spec"] for name, service in run.listed.by_name.items()}
    networks = {name: {network["Target"] for network in networks_of(spec)} for name, spec in specs.items()}
    started = {*run.state.changed, *run.context.changed_earlier, *old}.intersection(specs)
    databases = [name for name in sorted(started) if (files := Files(specs[name])).databases or files.runs_server]
    served = {network for database in run.progress(databases) if database.done and database.running for network in networks[database.name]}
    return {name for name in old if served.isdisjoint(networks.get(name, ()))}


def _undone_changes(run: Rollout, steps: Sequence[Step]) -> Iterator[Problem]:
    """Yield the services that another run has changed since the plan, which had no step for them."""
    for step in filter(changes_service, steps):
        if step.action == CHECK:
            continue
        if step.action != "update" or changed_options(run.records.services[step.name]["Spec"], run.records.comparable(step.call.body)):
            fix = "To keep this change, put it into the inventory, which the next run applies"
            yield Problem(step.item, "another run has changed it since the plan, and this run leaves it as it is", fix)
