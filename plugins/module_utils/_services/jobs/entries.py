# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy adds to the entry of any job. Each update runs a job again, so an addition alone causes none.

The entry of a job with a schedule becomes a job that starts no task.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Values, differences, dig
from ..._base.core.wording import quoted
from ..._cluster.nodes.model import engine_of, is_stale
from ..spec.calendar_event import is_malformed, schedule_fix
from ..spec.model import JOBS, SERVICE, has_completed, own_options
from ..spec.schedule import SCHEDULE_LABEL, TIMEOUT_LABEL, schedule_of
from ..spec.spec import all_options

NO_HEALTHCHECK = "healthcheck.disable"
RESERVATIONS = ("reservations.memory", "reservations.cpus")
CONSTRAINTS = "placement.constraints"
FIXED_IN = (29, 6)
COUNTS = ("replicas", "total_completions", "max_concurrent")


@dataclass
class JobEntries:
    """Completes the entries of jobs. `written` has them as the user gave them."""

    written: Sequence[Item]
    nodes: Sequence[Item]
    exact: Collection[str]
    forced: Collection[str]
    costs: list[tuple[str, str]] = field(default_factory=list)

    def entries(self, items: Sequence[Item], existing: Mapping[str, Item]) -> tuple[Item, ...]:
        """Return all entries. They must have their schedules and pins."""
        written = {item.name: item.values for item in self.written}
        return tuple(self._entry(item, written[item.name], existing.get(item.name)) for item in items)

    def _entry(self, item: Item, written: Values, current: Item | None) -> Item:
        kept = current.values if current and item.name not in self.exact else {}
        values = {**kept, **item.values}
        if item.state != "present" or values.get("mode") not in JOBS:
            return item
        added = {**_health_check(written, values), **self._without_reservations(item, values)}
        if written.get("healthcheck.test"):
            self.costs.append((item.name, "if its health check fails, Docker stops it, and exit code 0 then counts as a success"))
        item = replace(item, values={**item.values, **added})
        if current is None or schedule_of(current.document) or item.name in self.forced:
            return item
        requested = all_options(item) if item.name in self.exact else item.values
        changed = [change.option for change in differences(SERVICE, requested, current.values)]
        if all(option in added or self._can_wait(option, requested, current) for option in changed):
            unchanged = {option: current.values[option] for option in changed}
            return replace(item, values={**item.values, **unchanged})
        return item

    def _can_wait(self, option: str, requested: Values, current: Item) -> bool:
        """Return whether a difference is no reason to run a job again."""
        if option in ("pinned", CONSTRAINTS):
            return _own_placement(requested) == _own_placement(current.values)
        # an older Engine was the reason to leave it out
        if option in RESERVATIONS:
            return not current.values[option]
        # `docker stack deploy` and versions before 1.4.0 create a job with `restart: "no"` without a policy
        if option.startswith("restart_policy.") and current.name in self.exact:
            return has_completed(current) and not dig(current.document, ("Spec", "TaskTemplate", "RestartPolicy"))
        return False

    def _without_reservations(self, item: Item, values: Values) -> dict[str, int]:
        reserved = [option for option in RESERVATIONS if item.values.get(option)]
        if not reserved or not counts_completed_tasks(self.nodes):
            return {}
        reason = "before Engine 29.6, completed tasks keep their reservations"
        # without them, Docker could start all tasks on one node
        if (values.get("max_concurrent") or 1) > 1:
            self.costs.append((item.name, f"{reason}, so remove this job when it has completed"))
            return {}
        self.costs.append((item.name, f"{reason}, so its tasks reserve nothing"))
        return dict.fromkeys(reserved, 0)


def without_additions(values: Values) -> dict[str, Any]:
    """Return the options of a service without those that a deploy sets for a job. They are no release, so no rollback reverts them."""
    if values["mode"] not in JOBS:
        return dict(values)
    return {**values, NO_HEALTHCHECK: False, **dict.fromkeys(RESERVATIONS, 0)}


def _health_check(written: Values, values: Values) -> dict[str, Any]:
    """Turn off the check of the image, which is for its server. Docker stops an unhealthy job, and exit code 0 then is a success."""
    if NO_HEALTHCHECK in written:
        return {}
    options = [option for option, value in values.items() if value and option.startswith("healthcheck.")]
    if any(option in written for option in options):
        return {NO_HEALTHCHECK: False}
    if options or "image" not in written:
        return {}
    return {NO_HEALTHCHECK: True}


def _own_placement(values: Values) -> tuple[bool, list[str]]:
    """Return `pinned` and the constraints without an automatic pin."""
    own = own_options(values)
    return bool(own.get("pinned")), list(own.get(CONSTRAINTS) or ())


def counts_completed_tasks(nodes: Sequence[Item]) -> bool:
    """Return whether a manager still counts the reservations of completed tasks. Each one can become the leader."""
    for node in nodes:
        version = engine_of(node)
        if node.values["role"] == "manager" and not is_stale(node) and version and version < FIXED_IN:
            return True
    return False


def with_schedules(items: Sequence[Item], existing: Mapping[str, Item]) -> tuple[tuple[Item, ...], list[Problem]]:
    """Return the entries with the options that follow from their schedules, and the mistakes in these."""
    entries = []
    problems: list[Problem] = []
    for item in items:
        current = existing.get(item.name)
        # an entry without labels leaves the schedule as it is
        if item.state != "present" or ("labels" not in item.values and not _is_scheduled(current)):
            entries.append(item)
            continue
        current_values = current.values if current else {}
        values = {**current_values, **item.values}
        labels = values["labels"] or {}
        if SCHEDULE_LABEL in labels:
            mistakes = list(_mistakes(item, str(values.get("mode")), labels))
            problems += mistakes
            entries.append(item if mistakes else _idle(item, current))
        elif _is_scheduled(current) and values["mode"] == "replicated-job":
            count = item.values.get("max_concurrent", 1)
            entries.append(replace(item, values={"total_completions": count, "max_concurrent": count, **item.values}))
        else:
            entries.append(item)
    return tuple(entries), problems


def _is_scheduled(current: Item | None) -> bool:
    return current is not None and bool(schedule_of(current.document))


def _idle(item: Item, current: Item | None) -> Item:
    values = {**item.values, "total_completions": 0}
    has_policy = any(option.startswith("restart_policy.") for option in values)
    is_complete = "image" in values or not _is_scheduled(current)
    if "replicas" in values:
        values["max_concurrent"] = values.pop("replicas")
    # 0 pauses the schedule, and an entry that changes single options, as in a rollback, keeps that
    if "mode" in values or not _is_scheduled(current):
        values.setdefault("max_concurrent", 1)
    # Docker would repeat a failed task without end, and the next run is the next attempt
    if is_complete and not has_policy:
        values["restart_policy.condition"] = "none"
    return replace(item, values=values)


def _mistakes(item: Item, mode: str, labels: Mapping[str, str]) -> Iterator[Problem]:
    schedule = labels[SCHEDULE_LABEL]
    if mode != "replicated-job":
        yield Problem(
            item.where, f"it has the label {SCHEDULE_LABEL}, and only a replicated job can have one", "Set `mode: replicated-job`"
        )
    if item.values.get("total_completions") == 0 and "max_concurrent" not in item.values:
        yield Problem(item.where, "total_completions has no effect on a schedule", "Remove it. To pause the job, set `replicas: 0`")
    if any((item.values.get(option) or 0) > 1 for option in COUNTS):
        yield Problem(item.where, "a job with a schedule runs one task", "Remove replicas, total_completions and max_concurrent")
    if is_malformed(schedule):
        yield Problem(item.where, f"the label {SCHEDULE_LABEL} is {quoted(schedule)}, which is not valid", schedule_fix(schedule))
    timeout = labels.get(TIMEOUT_LABEL, "1")
    if not timeout.isdecimal() or not int(timeout):
        yield Problem(item.where, f"the label {TIMEOUT_LABEL} is {quoted(timeout)}, which is not valid", "Use a number of seconds above 0")
