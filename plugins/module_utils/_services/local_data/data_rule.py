# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule for each step that starts or replaces tasks.

It asks which data the service sees afterwards, and whether two tasks can write it at once. The plan
refuses what the step would cause, and a label of the service accepts it.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ..._base.core.table import Document
from ..spec.local_data import ABANDON_LABEL, Storage, label_entries, passing_mounts, written_data
from ..spec.model import is_job
from .data_change import Change
from .database_mounts import Files
from .lost_data import anonymous_volumes, hidden_data, other_nodes, spread_data
from .passwords import changed_passwords
from .risks import DataReport, Risk, report
from .writers import second_writers

__all__ = ["can_have_data", "judge", "must_stop_first", "risks_of", "risks_of_new_spec", "with_order"]


def judge(*changes: Change, urgent: bool = False) -> DataReport:
    """Return what these changes do to the data of their services. If they are `urgent`, only a certain loss counts."""
    risks = [(change.name, risk) for change in changes for risk in risks_of(change)]
    return report(risks, urgent)


def can_have_data(spec: Document) -> bool:
    """Return whether the rule can find a risk in a step that replaces the tasks of this spec."""
    return bool(written_data(spec) or passing_mounts(spec)) or Files(spec).runs_server


def with_order(spec: Document, order: str) -> Document:
    """Return the spec with another update order."""
    return {**spec, "UpdateConfig": {"Parallelism": 1, **(spec.get("UpdateConfig") or {}), "Order": order}}


def must_stop_first(spec: Document) -> bool:
    """Return whether the rule refuses start-first for a service. This is for steps that can choose the order."""
    change = Change(spec, with_order(spec, "start-first"), nodes=(), tasks=None, storage=Storage())
    return not is_job({"Spec": spec}) and any(risk.certain for risk in second_writers(change))


def risks_of(change: Change) -> Iterator[Risk]:
    """Find the risks of one change."""
    if is_job({"Spec": change.after}):
        return
    of_tasks = [*anonymous_volumes(change), *other_nodes(change), *spread_data(change), *second_writers(change)]
    yield from risks_of_new_spec(change)
    yield from (_with_renewal(change, risk) for risk in of_tasks)


def risks_of_new_spec(change: Change) -> Iterator[Risk]:
    """Find what a program no longer sees or opens. This is the whole rule for a container, which stays on its host, and stops first.

    After a release that has failed, the last one that worked is as good a reference as the current one.
    """
    risks = _differences(change)
    if risks and change.worked:
        since_worked = _differences(replace(change, before=change.worked, tasks=None, running_image=None, reverts=False))
        risks = risks if since_worked else []
    return (_with_renewal(change, risk) for risk in risks)


def _differences(change: Change) -> list[Risk]:
    return [*hidden_data(change), *changed_passwords(change)] if change.before and not change.never_started else []


def _with_renewal(change: Change, risk: Risk) -> Risk:
    """Return a risk that explains why the label that it asks for has not counted."""
    old = [entry for entry in label_entries(change.after, ABANDON_LABEL) if entry not in change.abandoned]
    if not old or ABANDON_LABEL not in risk.fix:
        return risk
    return replace(risk, fix=f"{risk.fix}. The label `abandon` is from an earlier change. To use it again, add a comma and today's date")
