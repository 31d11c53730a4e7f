# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The end of a run: the rollback after a failure, and the results."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.plan import Step
from ..._base.core.table import show
from ..planner.model import Services
from ..releases.on_failure import plan_rollback
from ..releases.release import Release
from ..spec.completion import is_periodic
from ..spec.model import SERVICE, own_options
from ..spec.ports import read_ports, show_ports
from .work import Rollout


def plan_way_back(run: Rollout, found: Services) -> tuple[Sequence[Step], Sequence[str]]:
    """Return the rollbacks after a failed wait, and additions to the error."""
    policies = run.cutovers.policies(run.on_failure)
    own = [service for service in run.waiting.found if not service.overruled]
    updated = [name for name in run.state.updated if name not in run.overruled]
    steps, additions = plan_rollback(found.items, own, policies, updated, run.state.created, run.verification.ways_back(updated))
    steps = run.cutovers.rollbacks(steps, run.listed, updated)
    if run.overruled:
        additions.append("The run leaves this change in place. To keep it, put it into the inventory, which the next run applies")
    returning = {step.name for step in steps}
    # a record that stays costs the next run only a check
    with suppress(SwarmError):
        run.verification.after_failure({service.name for service in run.waiting.found if service.done} - returning)
    failed = {service.name for service in own if not service.done}.intersection([*updated, *run.state.created])
    # without this record, a return to the last working release can need consent
    with suppress(SwarmError):
        run.history.write_failed(run.verification.failed_releases(failed - returning))
    rolled_back = [f"Service {name} is rolled back to its previous version" for name in run.waiting.paused]
    return steps, [*additions, *rolled_back]


def apply_results(run: Rollout) -> Mapping[str, Any]:
    """Return what the run has released, and how its wait has ended."""
    for warning in run.waiting.warnings():
        run.module.warn(warning)
    rolled_back = {}
    # the Engine can be the reason for the failure
    with suppress(SwarmError):
        rolled_back = {service.name: service for service in run.progress(run.state.rolled_back)}
    results = run.waiting.results(run.engine, run.here, run.state.released, rolled_back, run.verification.rollback_subject)
    undone = run.waiting.undone(run.state.released)
    returned = [service.name for service in undone if service.updating.startswith("rollback")]
    failed = [service.name for service in undone]
    release = replace(run.state.release, returned=[*returned, *run.state.rolled_back], failed=failed, overruled=run.overruled)
    running = {service.name for service in (*undone, *rolled_back.values()) if service.done}
    release.stuck = [name for name in release.returned if name not in running]
    records = run.verification.records
    release.unverified = sorted(records.keys() & run.state.taken)
    release.baselines = [{"service": name, "before": dict(records[name].before)} for name in release.unverified]
    return results if release == Release() else {**results, "_release": asdict(release)}


def results(run: Rollout, state: Services) -> Mapping[str, Any]:
    pinned = {item.name for item in run.requested.items if item.values.get("pinned") is True}
    listed = []
    for item in run.of_entries(state):
        values = item.values if item.name in pinned else own_options(item.values)
        listed.append({"name": item.name, **show(SERVICE, values)})
    return {"services": listed, **ports(run, state)}


def ports(run: Rollout, found: Services) -> Mapping[str, Any]:
    ports = {item.name: read_ports((item.document.get("Endpoint") or {}).get("Ports") or ()) for item in run.of_entries(found)}
    return {"ports": {name: show_ports(published) for name, published in ports.items()}}


def for_later_tasks(run: Rollout) -> dict[str, Any]:
    """Return what a playbook needs of the plan besides its steps."""
    awaited = [*(service.name for service in run.waiting.found if not service.done), *run.waiting.left_out]
    unverified = run.verification.unverified()
    periodic = [name for name, service in run.listed.by_name.items() if is_periodic(service["Spec"])]
    unproved = {name: record.before for name, record in unverified.items()}
    return {"awaited": awaited, "periodic": periodic, "unproved": unproved, "_builds": run.images.builds}
