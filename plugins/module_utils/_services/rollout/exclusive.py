# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services `exclusive` removes, and which belong to another team."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..._base.core.errors import about
from ..._base.core.item import Item, owned
from ..._base.core.plan import Problem, empty_exclusive_list
from ..._base.core.table import dig


@dataclass(frozen=True)
class Reach:
    """What limits `exclusive`.

    `team` is None for all teams, and empty for the services without one.
    `declared` are the services of the other roles and tasks of the run.
    """

    team: str | None = None
    declared: Collection[str] = ()


@dataclass(frozen=True)
class Unlisted:
    """The services that `exclusive` removes."""

    services: Sequence[Item] = ()
    problems: Sequence[Problem] = ()
    warnings: Sequence[str] = ()


def find_unlisted(entries: Sequence[Item], current: Sequence[Item], reach: Reach) -> Unlisted:
    """Return the services that this collection created, and that the run does not have."""
    kept = {*reach.declared, *(entry.name for entry in entries)}
    removed = [service for service in current if service.name not in kept and _is_owned(service)]
    if reach.team is not None:
        removed = [service for service in removed if service.values["team"] == reach.team]
    names = [service.name for service in removed]
    present = [entry for entry in entries if entry.state == "present"]
    if reach.team is None or not present:
        return Unlisted(removed, empty_exclusive_list("services", present, names))

    teams = {service.name: service.values["team"] for service in current}
    teams.update({entry.name: entry.values["team"] for entry in present if "team" in entry.values})
    others = [entry.name for entry in present if teams.get(entry.name, "") != reach.team]
    if not others:
        return Unlisted(removed)
    limit = f"exclusive is limited to the team {reach.team!r}"
    fix = "correct the team, or set it as `team` in each entry"
    if removed and len(others) == len(present):
        reason = f"{limit}, which no entry has. So it would remove {', '.join(names)}"
        return Unlisted(removed, [Problem("services", reason, fix)])
    reason = f"{limit}, so it will not remove these services when they leave the list"
    return Unlisted(removed, warnings=[str(Problem(", ".join(others), reason, fix))])


def check_teams(entries: Sequence[Item], current: Sequence[Item], reach: Reach) -> tuple[list[Problem], list[str]]:
    """Return the problems and warnings for entries with the name of another team's service."""
    teams = {service.name: service.values.get("team") for service in current}
    problems, warnings = [], []
    for entry in entries:
        owner = teams.get(entry.name)
        requested = entry.values.get("team", reach.team)
        if not owner or requested in (None, owner):
            continue
        reason = f"the service with this name belongs to the team {owner}"
        if reach.team in (None, owner):
            warnings.append(about(entry.where, f"{reason}, and this entry takes it over. For a separate service, use another name."))
        else:
            fix = "use another name. To take it over, run once without limiting exclusive to a team"
            problems.append(Problem(entry.where, reason, fix))
    return problems, warnings


def _is_owned(service: Item) -> bool:
    return owned(dig(service.document, ("Spec", "Labels")) or {})
