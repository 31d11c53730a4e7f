# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which texts cannot be a calendar event of systemd.time(7), and what to write for a schedule of cron."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .schedule import CALENDAR_EVENT

DAYS = ("Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")
MONTHS = ("", "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
NICKNAMES = {"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@weekly": "0 0 * * 0", "@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *"}
EXAMPLES = "Use a calendar event of systemd.time(7) in quotes, such as '03:00', 'Sun 05:00', or '*:0/15' for every 15 minutes"


def is_malformed(schedule: str) -> bool:
    """Return whether a schedule is wrong, whatever systemd says. YAML reads 3:00 as the number 180, and five fields are those of cron."""
    return not re.fullmatch(CALENDAR_EVENT, schedule) or schedule.isdecimal() or len(schedule.split()) >= 5


def schedule_fix(schedule: str) -> str:
    """Return the fix for a wrong schedule."""
    try:
        return f"This is the syntax of cron. Write it as a calendar event of systemd.time(7): '{from_cron(schedule)}'"
    except ValueError:
        return EXAMPLES


def from_cron(schedule: str) -> str:
    """Return the calendar event with the same times. Raises ValueError if there is none."""
    minute, hour, day, month, weekday = NICKNAMES.get(schedule, schedule).split()
    if not day.startswith("*") and not weekday.startswith("*"):
        raise ValueError("cron needs only one of the two days to match, and systemd both")
    weekdays = "" if weekday == "*" else ",".join(dict.fromkeys(DAYS[number] for number in _numbers(weekday, 0, 7, DAYS)))
    date = "" if day == month == "*" else f"*-{_field(month, 1, 12, MONTHS)}-{_field(day, 1, 31)}"
    return " ".join(filter(None, (weekdays, date, f"{_field(hour, 0, 23)}:{_field(minute, 0, 59)}")))


def _field(text: str, first: int, last: int, names: Sequence[str] = ()) -> str:
    numbers = _numbers(text, first, last, names)
    if len(numbers) == last - first + 1:
        return "*"
    if len(numbers) > 2 and numbers == list(range(numbers[0], last + 1, numbers[1] - numbers[0])):
        return f"{numbers[0]}/{numbers[1] - numbers[0]}"
    if len(numbers) > 2 and numbers == list(range(numbers[0], numbers[-1] + 1)):
        return f"{numbers[0]:02}..{numbers[-1]:02}"
    return ",".join(f"{number:02}" for number in numbers)


def _numbers(text: str, first: int, last: int, names: Sequence[str]) -> list[int]:
    """Return the values of one field of cron, such as `1-5,*/10`. Raises ValueError."""
    numbers: set[int] = set()
    for part in text.title().split(","):
        span, _slash, step = part.partition("/")
        ends = [first, last] if span == "*" else [int(end) if end.isdecimal() else names.index(end) for end in span.split("-", 1)]
        if step and len(ends) == 1:
            ends.append(last)
        if not first <= ends[0] <= ends[-1] <= last or int(step or 1) < 1:
            raise ValueError(part)
        numbers.update(range(ends[0], ends[-1] + 1, int(step or 1)))
    return sorted(numbers)
