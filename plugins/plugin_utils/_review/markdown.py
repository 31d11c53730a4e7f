# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the site as Markdown, for a merge request.

Names and errors come from hosts. So all of them are inside of code blocks, where they cannot become links, mentions, HTML or quick actions.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from ...module_utils._base.core.table import Json
from .._plan.combined import SitePlan, places_text
from .diffs import diff_lines
from .table import CREATE, REMOVE, shown_changes, sign_of, summary, unlisted_text

OF_CHANGES, OF_OTHERS = 32_000, 6_400
"""The characters of the block of changes, and of each of the five others. GitHub refuses a comment with more than 65,536 characters."""


def markdown(plan: SitePlan, diffs: Sequence[Json] = ()) -> str:
    """Return the plan as Markdown. `diffs` are those of `--diff`, with placeholders for the hidden values."""
    parts = [f"### {summary(plan).removesuffix(' Add -v for details.')}"]
    unplanned = [f"{host}: this host is unreachable or has failed, so it has no plan." for host in plan.unplanned]
    if plan.problems or unplanned:
        parts += ["**Problems**", _block([*plan.problems, *unplanned])]
    if plan.changes:
        parts.append(_block(_changes(plan), "diff", OF_CHANGES))
    if plan.faults:
        parts += ["**Faults**", _block(plan.faults)]
    if plan.warnings:
        parts += ["**Warnings**", _block(plan.warnings)]
    if plan.unlisted:
        parts.append(_block([unlisted_text(plan)]))
    objects = [line for diff in diffs for line in (f"# {diff['after_header']}", *diff_lines(diff))]
    if objects:
        parts += ["<details><summary>The objects before and after</summary>", _block(objects, "diff"), "</details>"]
    return "\n\n".join(parts) + "\n"


def _changes(plan: SitePlan) -> Iterator[str]:
    """Yield the lines of the changes. The first character of a line gives it its color."""
    role = ""
    for change in shown_changes(plan, details=False):
        if change.role != role:
            role = change.role
            yield f"# {role}"
        sign = sign_of(change)
        yield f"{sign if sign in (CREATE, REMOVE) else '!'} {places_text(change.where, plan.hosts)}: {change.description}"
        if change.impact:
            yield f"    impact: {change.impact}"
        if change.options:
            yield f"    options: {', '.join(change.options)}"


def _block(lines: Iterable[str], language: str = "text", limit: int = OF_OTHERS) -> str:
    """Return a code block that no text can end. A line break in a text cannot begin a line that looks like a change."""
    kept: list[str] = []
    size = 0
    left = [" ".join(line.splitlines()) for line in lines]
    for line in left:
        size += len(line) + 1
        if size > limit:
            break
        kept.append(line)
    text = "\n".join(kept)
    longest_ticks = max(map(len, re.findall("`+", text)), default=0)
    fence = "`" * max(3, longest_ticks + 1)
    cut = f"\n\n**{len(left) - len(kept)} more lines do not fit here. See the output of the run.**" if len(kept) < len(left) else ""
    return f"{fence}{language}\n{text}\n{fence}{cut}"
