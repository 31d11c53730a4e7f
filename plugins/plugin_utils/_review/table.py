# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the site as text: the changes by role, each with a sign, then the warnings and problems, and a summary in one line."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from ...module_utils._base.core.table import Json
from ...module_utils._base.core.wording import list_names
from .._plan.combined import SWARM, Change, SitePlan, places_text
from .._plan.kept import DAEMON_KEY, LABEL
from .._runtime.text_table import Line, text_table, wrapped

WIDTH = 100
"""The width of the table, which also fits into the log of a CI system."""
PLACE_WIDTH, MAX_NAMES = 30, 10
BLANK = ("", "")
KINDS = ("node", "stack", "service", "container", "network", "secret", "config", LABEL, DAEMON_KEY)
CREATE, CHANGE, REPLACE, REMOVE = "+", "~", "-/+", "-"
SIGNS = {
    **dict.fromkeys(("create", "init", "join", "install", "require", "connect", "pull", "load"), CREATE),
    **dict.fromkeys(("remove", "delete", "disconnect", "leave"), REMOVE),
    "replace": REPLACE,
}
COLORS = {CREATE: "green", CHANGE: "yellow", REPLACE: "yellow", REMOVE: "red"}


def render(plan: SitePlan, details: bool = False) -> list[Line]:
    """Return the lines of the plan. With `details`, each step has its own line, with its call."""
    changes = shown_changes(plan, details)
    rows = [(f"{sign_of(change):>3}", *_place(change, plan.hosts)) for change in changes]
    lines = []
    role = ""
    for change, row in zip(changes, text_table(rows, WIDTH), strict=False):
        if change.role != role:
            role = change.role
            lines.append((role, ""))
        lines += [(line, COLORS[sign_of(change)]) for line in row]
        if details and change.call:
            lines.append((f"       {change.call}", "dark gray"))
    sections = (("Warnings", plan.warnings, "purple"), ("Faults", plan.faults, "red"), ("Problems", plan.problems, "red"))
    for title, texts, color in sections:
        if texts:
            lines += [BLANK, (title, color)]
            lines += [(line, "") for text in texts for line in wrapped(text, WIDTH, "  - ")]
    notes = [*plan.notes, unlisted_text(plan)] if plan.unlisted else plan.notes
    if notes and lines:
        lines.append(BLANK)
    lines += [(note, "cyan") for note in notes]
    # a single change needs no space before its summary
    if lines and (len(changes) != 1 or notes or any(texts for _title, texts, _color in sections)):
        lines.append(BLANK)
    lines.append((summary(plan, details), ""))
    return lines


def unlisted_text(plan: SitePlan) -> str:
    """Return what the swarm has and the inventory lacks, in one line."""
    return f"In the swarm, but not in the inventory: {object_names(plan.unlisted)}."


def lacking_text(plan: SitePlan) -> str:
    """Return the sentence for the last line of a run that leaves something without an entry. Empty if it leaves nothing."""
    lacking = _lacking(plan)
    return f"The inventory lacks {object_names(lacking)}." if lacking else ""


def _lacking(plan: SitePlan) -> list[Json]:
    """Return the drift, and all that runs without an entry, whoever has created it."""
    return [entry for entry in plan.unlisted if entry["kind"] in ("node", "stack", "service") or entry.get("drift")]


def object_names(objects: Sequence[Json]) -> str:
    """Return the names of unlisted objects by their kind."""
    kinds: dict[str, list[str]] = {kind: [] for kind in KINDS}
    for entry in objects:
        kinds[entry["kind"]].append(f"{entry['name']} on {entry['host']}" if "host" in entry else entry["name"])
    parts = [f"{_noun(kind, len(names))} {list_names(names, MAX_NAMES)}" for kind, names in kinds.items() if names]
    return "; ".join(parts)


def _noun(singular: str, count: int) -> str:
    return singular if count == 1 else f"{singular}s"


def summary(plan: SitePlan, details: bool = False) -> str:
    """Return the last line: what will happen, in numbers."""
    hosts = f"{plan.hosts} {_noun('host', plan.hosts)}"
    if plan.problems:
        count = len(plan.problems)
        return f"{count} {_noun('problem', count)}. Nothing was changed."
    faults = f"{len(plan.faults)} {_noun('fault', len(plan.faults))}"
    if not plan.changes and plan.faults:
        return f"No change is planned, but {plan.subject or 'the swarm'} has {faults}. {lacking_text(plan)}".strip()
    if not plan.changes and plan.subject:
        return f"Nothing to do for {plan.subject}."
    if not plan.changes and plan.scope:
        return f"Nothing to do. {plan.scope} {lacking_text(plan)}".strip()
    if not plan.changes and (lacking := _lacking(plan)):
        return f"Nothing to do on {hosts}, but the inventory lacks {object_names(lacking)}."
    if not plan.changes:
        verb = "is" if plan.hosts == 1 and not plan.swarm else "are"
        return f"Nothing to do: {hosts}{' and the swarm' if plan.swarm else ''} {verb} as defined in the inventory."
    shown = shown_changes(plan, details)
    counts = Counter(map(sign_of, shown))
    numbers = f"{counts[CREATE]} to create, {counts[CHANGE] + counts[REPLACE]} to change, {counts[REMOVE]} to remove"
    details_hint = "Add -v for details." if any(change.topics for change in shown) else ""
    failure = f"The run then fails for {faults}." if plan.faults else ""
    return " ".join(filter(None, (f"Plan for {plan.subject or hosts}: {numbers}.", failure, plan.scope, lacking_text(plan), details_hint)))


def shown_changes(plan: SitePlan, details: bool) -> list[Change]:
    """Return the changes with one for each topic. A topic with a single change is not shorter than this change."""
    counts = Counter(topic for change in plan.changes for topic in change.topics)
    found: dict[Change, dict[str, None]] = {}
    for change in plan.changes:
        lines = [replace(change, where=(), topics=())]
        if not details and any(counts[topic] > 1 for topic in change.topics):
            lines = [Change(change.phase, (), *topic, topics=(topic,)) for topic in change.topics]
        for line in lines:
            found.setdefault(line, {}).update(dict.fromkeys(change.where))
    return [replace(change, where=tuple(places)) for change, places in found.items()]


def sign_of(change: Change) -> str:
    """Return whether a change creates, changes, replaces or removes."""
    return SIGNS.get(change.action, CHANGE)


def _place(change: Change, hosts: int) -> tuple[str, str]:
    """Return the column with the hosts, and the text of the change. Names that are too long for the column are in the text."""
    text = change.description + (f" ({change.impact})" if change.impact else "")
    place = SWARM if change.where == (SWARM,) else places_text(change.where, hosts)
    if len(place) <= PLACE_WIDTH:
        return place, text
    count = len(change.where)
    return f"{count} {_noun('host', count)}", f"{text}, on {list_names(change.where, MAX_NAMES)}"
