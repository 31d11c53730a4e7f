# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the site as text: one table, the problems, and a summary in one line."""

from __future__ import annotations

import textwrap
from collections import Counter

from ...module_utils._site.plan import Change, SitePlan, places_text

WIDTH = 100
"""The width of the table, which also fits into the log of a CI system."""
PLACE_WIDTH = 30
"""The width of the column with the hosts."""
MAX_NAMES = 10
COLORS = {
    "create": "green",
    "init": "green",
    "join": "green",
    "install": "green",
    "remove": "red",
    "restart": "yellow",
    "replace": "yellow",
}


def render(plan: SitePlan, calls: bool = False) -> list[tuple[str, str]]:
    """The lines of the plan, each with its color ("" for none). `calls` adds the call of each change."""
    lines = _table(plan, calls) if plan.changes else []
    for title, texts, color in (("Warnings", plan.warnings, "purple"), ("Problems", plan.problems, "red")):
        if texts:
            lines += [("", ""), (title, color)]
            lines += [(line, "") for text in texts for line in _wrapped(text, "  - ", "    ")]
    return [*lines, ("", ""), (summary(plan), "")]


def summary(plan: SitePlan) -> str:
    """The last line: what will happen, in numbers."""
    hosts = f"{plan.hosts} host{'' if plan.hosts == 1 else 's'}"
    if plan.problems:
        count = len(plan.problems)
        return f"{count} problem{'' if count == 1 else 's'}. Nothing was changed."
    if not plan.changes:
        verb = "is" if plan.hosts == 1 and not plan.swarm else "are"
        return f"Nothing to do: {hosts}{' and the swarm' if plan.swarm else ''} {verb} as defined in the inventory."
    counts = Counter(change.role for change in plan.changes)
    roles = ", ".join(f"{role} {counts[role]}" for role in plan.roles)
    return f"{len(plan.changes)} change{'' if len(plan.changes) == 1 else 's'} on {hosts}: {roles}."


def _table(plan: SitePlan, calls: bool) -> list[tuple[str, str]]:
    rows = [(*_place(change, plan.hosts), change) for change in plan.changes]
    first = max(len("where"), *(len(place) for place, _text, _change in rows))
    second = max(len("role"), *(len(change.role) for change in plan.changes))
    lines = [(f"{'where':<{first}}  {'role':<{second}}  change", "")]
    for place, text, change in rows:
        begin = f"{place:<{first}}  {change.role:<{second}}  "
        color = COLORS.get(change.action, "")
        lines += [(line, color) for line in _wrapped(text, begin, " " * len(begin))]
        if calls and change.call:
            lines.append((f"{' ' * len(begin)}{change.call}", "dark gray"))
    return lines


def _place(change: Change, hosts: int) -> tuple[str, str]:
    """The first column, and the text of the change. Names that are too long for the column are in the text."""
    text = change.description + (f" ({change.impact})" if change.impact else "")
    place = places_text(change.where, hosts)
    if len(place) <= PLACE_WIDTH:
        return place, text
    count, names = len(change.where), ", ".join(change.where[:MAX_NAMES])
    others = f" and {count - MAX_NAMES} more" if count > MAX_NAMES else ""
    return f"{count} host{'' if count == 1 else 's'}", f"{text}, on {names}{others}"


def _wrapped(text: str, first: str, others: str) -> list[str]:
    """The lines of a text. A command, an image or a host name is never broken, so that users can copy it."""
    return textwrap.wrap(text, WIDTH, initial_indent=first, subsequent_indent=others, break_long_words=False, break_on_hyphens=False)
