# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Remembers which services an entry has stopped with `replicas: 0`, so that they start when this line is deleted.

Docker does not say who has set the number, and a stop by `scale` or by the docker CLI must last.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from ..._base.core.plan import Step, Wait
from ..._base.engine.releases import has_no_replicas, subject_of
from ..planner.model import RequestedServices
from ..releases.unverified import CHECK
from ..spec.local_data import AWAITS_LABEL
from ..spec.takeover import INCOMPLETE
from .work import Rollout


def with_starts(run: Rollout) -> RequestedServices:
    """Return the request with one replica for each service whose `replicas: 0` is deleted."""
    items = []
    whole = _whole_entries(run)
    for item in run.requested.items:
        is_deleted = "replicas" not in item.values and item.values.get("mode", "replicated") == "replicated"
        starts = is_deleted and item.name in whole and _is_still_stopped(run, item.name)
        items.append(replace(item, values={**item.values, "replicas": 1}) if starts else item)
    return replace(run.requested, items=tuple(items))


def record_steps(run: Rollout, changed: Collection[str]) -> list[Step]:
    """Return the steps that correct the records of the services which the run does not change."""
    steps = []
    stopping = _stopping(run)
    for name in sorted(_whole_entries(run).intersection(run.records.services).difference(changed)):
        if name in stopping and not _is_recorded(run, name):
            description = f"record that `replicas: 0` stops service {name}"
        elif name not in stopping and _has_started(run, name):
            description = f"record that service {name} has started again"
        else:
            continue
        steps.append(Step(CHECK, f"service {name}", description, Wait(f"service {name} has its replicas"), name=name))
    return steps


def record_stops(run: Rollout, steps: Sequence[Step]) -> None:
    """Record the stops before their steps, and forget those of services that are removed or new."""
    stopping = _stopping(run)
    for step in steps:
        if step.name in stopping or step.action in ("create", "remove"):
            service = run.records.services.get(step.name) or {"Spec": step.call.body}
            run.records.configs.note_stop(service, is_stopped=step.name in stopping)


def record_starts(run: Rollout) -> None:
    """Forget the stops of the services that run. Until a release is verified, a rollback can still return to its stop."""
    names = {*_whole_entries(run), *run.context.proved}.difference(_stopping(run), run.verification.recorded)
    for name in sorted(names.intersection(run.records.services)):
        if _has_started(run, name):
            run.records.configs.note_stop(run.records.services[name], is_stopped=False)


def _whole_entries(run: Rollout) -> set[str]:
    """Return the services whose entries have all their lines."""
    requested = run.requested
    present = {item.name for item in requested.items if item.state == "present"}
    return {name for name in present & requested.exact if requested.defined_by.get(name) != INCOMPLETE}


def _stopping(run: Rollout) -> set[str]:
    names = set()
    for item in run.requested.items:
        if item.values.get("replicas") == 0 and item.values.get("mode", "replicated") == "replicated":
            names.add(item.name)
    return names & _whole_entries(run)


def _is_recorded(run: Rollout, name: str) -> bool:
    return name in run.records.configs.stopped(subject_of(run.records.services[name]))


def _has_started(run: Rollout, name: str) -> bool:
    return not has_no_replicas(run.records.services[name]) and _is_recorded(run, name)


def _is_still_stopped(run: Rollout, name: str) -> bool:
    service = run.records.services.get(name, {})
    # a service that waits for its data starts with the restore
    return has_no_replicas(service) and AWAITS_LABEL not in (service["Spec"].get("Labels") or {}) and _is_recorded(run, name)
