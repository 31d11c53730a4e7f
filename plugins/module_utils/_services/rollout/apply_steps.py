# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies one step: it records the release, sends the call, and notes what the wait must know."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress

from ..._base.core.errors import SwarmError
from ..._base.core.plan import Step
from ..._base.engine.releases import has_no_replicas
from ..._cluster.membership.apply_manager import apply_call
from ..endpoints.apply import renew_virtual_ip
from ..endpoints.plan import Cutover
from ..endpoints.port_change import PortChange
from ..endpoints.port_order import PortRelease
from ..http_checks.answers import Answer
from ..local_data.apply_removed import await_removed_writers
from ..planner.old_objects import ContentRemoval
from ..progress.port_answers import new_ports
from ..releases.unverified import CHECK, was_rolled_back
from ..spec.ports import read_ports
from ..spec.suspended_ports import mesh_ports
from .apply_stops import record_stops
from .apply_update import with_credentials, with_safe_previous
from .work import Rollout, changes_service


def apply_step(run: Rollout, step: Step) -> None:
    """Apply one step. The first one that changes a service writes the records of all."""
    if isinstance(step.call, PortRelease):
        run.cutovers.await_release(step.call)
        return
    if isinstance(step.call, ContentRemoval):
        apply_call(run.engine, step)
        return
    if step.action == "rollback":
        # the rollback matters more than its record
        with suppress(SwarmError):
            run.history.write([step], {})
    elif changes_service(step):
        with run.recording:
            _write_records(run)
    if step.action == CHECK:
        _resume(run, step)
        return
    step = _labeled(run, step)
    if step.action == "create" and step.name:
        await_removed_writers(run.engine, step.call.body, run.state.removed, run.deadline)
    if step.action == "rollback" and step.name not in (*run.state.updated, *run.context.roll_back):
        run.waiting.note_paused(run.progress([step.name])[0])
    prepared = with_safe_previous(run.engine, step, run.listed, run.requested.logins, step.name in run.broken)
    prepared = with_credentials(_before_new_ports(run, prepared), run.requested.logins)
    if isinstance(step.call, Cutover):
        run.cutovers.apply(prepared, run.listed.by_name[step.name]["ID"])
    else:
        apply_call(run.engine, prepared)
    run.waiting.restart()
    _note_applied(run, step)


def _resume(run: Rollout, step: Step) -> None:
    """Take over the unverified release of an earlier run."""
    run.state.taken.append(step.name)
    _demand_ports(run, step.name, run.verification.excused_ports(step.name))
    if step.impact:
        run.state.updated.append(step.name)
        run.state.release.updated.append(step.name)
    elif not was_rolled_back(run.listed.by_name[step.name]):
        run.state.resumed.append(step.name)
        if step.name in run.verification.recorded:
            run.state.release.resumed.append(step.name)


def _note_checks(run: Rollout) -> list[Answer]:
    """Return the answers of the checks before the first step."""
    if run.context.skip_checks:
        return []
    awaited = [service for name, service in run.listed.by_name.items() if name in run.awaited]
    return run.waiting.checks.begin(run.engine, awaited, run.verification.unverified())


def _write_records(run: Rollout) -> None:
    """Record all steps of the plan before the first one. They run in parallel, and share records."""
    steps = [_labeled(run, step) for step in run.unrecorded if changes_service(step)]
    if not steps:
        return
    run.images.asks = False
    unverified = run.verification.releases_of(steps, _note_checks(run))
    run.history.write(steps, unverified)
    record_stops(run, steps)
    run.state.taken.extend(step.name for step in steps if step.name in unverified and step.action != CHECK)
    run.unrecorded = ()


def _labeled(run: Rollout, step: Step) -> Step:
    """Return a step that creates or updates a service with the labels that follow from its record."""
    if step.action not in ("create", "update") or not step.name:
        return step
    return run.history.labeled(step)


def _note_applied(run: Rollout, step: Step) -> None:
    if step.action == "rollback":
        run.state.rolled_back.append(step.name)
    if step.action == "remove" and step.name in run.listed.by_name:
        run.state.removed[run.listed.by_name[step.name]["ID"]] = step.name
    if step.action == "update" and step.impact and run.waits:
        run.state.replacing[step.name] = None
    if step.action in ("update", "create") and step.name:
        (run.state.updated if step.action == "update" else run.state.created).append(step.name)
    if step.action == "update" and has_no_replicas(run.listed.by_name.get(step.name, {})) and not has_no_replicas({"Spec": step.call.body}):
        run.state.release.started.append(step.name)
    run.state.release.note(step)


def _before_new_ports(run: Rollout, step: Step) -> Step:
    """If the step changes ports: note which ones answer, and renew the virtual IP if necessary."""
    if step.action == "create" and step.name and new_ports({}, step.call.body):
        _demand_ports(run, step.name)
    elif step.action == "update" and step.name in run.verification.recorded & run.verification.judged:
        _demand_ports(run, step.name, run.verification.excused_ports(step.name))
    if step.action not in ("update", "rollback") or not step.name:
        return step
    service, renews = run.listed.by_name[step.name], isinstance(step.call, PortChange)
    old, new = (read_ports(mesh_ports(spec.get("EndpointSpec"))) for spec in (service["Spec"], step.call.body))
    is_tested = renews or old != new or (run.verification.tests_ports and new_ports(service["Spec"], step.call.body))
    # with a remote docker_host, the addresses of the nodes say nothing here
    if is_tested and step.action == "update" and run.waits and run.engine.on_this_host:
        run.waiting.ports.begin(service, run.listed.addresses())
    return renew_virtual_ip(run.engine, step, service["ID"], run.listed.mesh) if renews and run.listed.mesh else step


def _demand_ports(run: Rollout, name: str, excused: Collection[int] = ()) -> None:
    if run.verification.tests_ports and run.engine.on_this_host:
        run.waiting.ports.demand(name, run.listed.addresses(), excused)
