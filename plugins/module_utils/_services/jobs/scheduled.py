# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy makes of the entry of a job with a schedule: a job that starts no task."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..spec.schedule import CALENDAR_EVENT, SCHEDULE_LABEL, TIMEOUT_LABEL, schedule_of

COUNTS = ("replicas", "total_completions", "max_concurrent")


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
    if any((item.values.get(option) or 0) > 1 for option in COUNTS):
        yield Problem(item.where, "a job with a schedule runs one task", "Remove replicas, total_completions and max_concurrent")
    # YAML reads 3:00 as the number 180, and five fields are those of cron
    if not re.fullmatch(CALENDAR_EVENT, schedule) or schedule.isdecimal() or len(schedule.split()) == 5:
        fix = "Use a calendar event of systemd.time(7) in quotes, such as '03:00' or 'Sun 05:00'"
        yield Problem(item.where, f"the label {SCHEDULE_LABEL} is {schedule!r}, which is not valid", fix)
    timeout = labels.get(TIMEOUT_LABEL, "1")
    if not timeout.isdecimal() or not int(timeout):
        yield Problem(item.where, f"the label {TIMEOUT_LABEL} is {timeout!r}, which is not valid", "Use a number of seconds above 0")
