# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rule for each step that starts or replaces tasks.

It asks which data the service sees afterwards, and whether two tasks can write it at once. The plan
refuses what the step would cause, and a label of the service accepts it.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.core.table import Document
from ..spec.local_data import Storage, mounts_of
from ..spec.model import is_job
from .data_change import Change
from .database_mounts import Files
from .lost_data import lost_data
from .passwords import changed_passwords
from .risks import DataReport, Risk, report
from .writers import second_writers

__all__ = ["can_have_data", "judge", "must_stop_first", "risks_of", "with_order"]


def judge(*changes: Change, urgent: bool = False) -> DataReport:
    """Return what these changes do to the data of their services. If they are `urgent`, only a certain loss counts."""
    risks = [(change.name, risk) for change in changes for risk in risks_of(change)]
    return report(risks, urgent)


def can_have_data(spec: Document) -> bool:
    """Return whether the rule can find a risk in a step that replaces the tasks of this spec."""
    return any(not mount.get("ReadOnly") for mount in mounts_of(spec)) or Files(spec).runs_server


def with_order(spec: Document, order: str) -> Document:
    """Return the spec with another update order."""
    return {**spec, "UpdateConfig": {"Parallelism": 1, **(spec.get("UpdateConfig") or {}), "Order": order}}


def must_stop_first(spec: Document) -> bool:
    """Return whether the rule refuses start-first for a service. This is for steps that can choose the order."""
    change = Change(spec, with_order(spec, "start-first"), nodes=(), tasks=None, storage=Storage())
    return not is_job({"Spec": spec}) and any(risk.certain for risk in second_writers(change))


def risks_of(change: Change) -> Iterator[Risk]:
    """Find the risks of one change."""
    if not is_job({"Spec": change.after}):
        yield from lost_data(change)
        yield from second_writers(change)
        if not change.never_started:
            yield from changed_passwords(change)
