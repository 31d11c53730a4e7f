# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services `exclusive` removes, and which belong to another team."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..._base.core.item import Item, owned
from ..._base.core.plan import Problem, empty_exclusive_list
from ..._base.core.table import dig


@dataclass(frozen=True)
class Reach:
    """What limits `exclusive`.

    `team` is None for all teams, and empty for the services without one.
    """

    team: str | None = None


@dataclass(frozen=True)
class Unlisted:
    """The services that `exclusive` removes."""

    services: Sequence[Item] = ()
    problems: Sequence[Problem] = ()


def find_unlisted(entries: Sequence[Item], current: Sequence[Item], reach: Reach) -> Unlisted:
    """Return the services that this collection created, and that the run does not have."""
    kept = {entry.name for entry in entries}
    removed = [service for service in current if service.name not in kept and _is_owned(service)]
    if reach.team is not None:
        removed = [service for service in removed if service.values["team"] == reach.team]
    names = [service.name for service in removed]
    present = [entry for entry in entries if entry.state == "present"]
    if reach.team is None or not present:
        return Unlisted(removed, empty_exclusive_list("services", present, names))

    teams = {service.name: service.values["team"] for service in current}
    teams.update({entry.name: entry.values["team"] for entry in present if "team" in entry.values})
    if removed and all(teams.get(entry.name, "") != reach.team for entry in present):
        reason = f"exclusive is limited to the team {reach.team!r}, which no entry has. So it would remove {', '.join(names)}"
        return Unlisted(removed, [Problem("services", reason, "correct the team, or set it as `team` in each entry")])
    return Unlisted(removed)


def check_teams(entries: Sequence[Item], current: Sequence[Item], reach: Reach, asking: Collection[str]) -> list[Problem]:
    """Refuse entries with the name of another team's service. Those in `asking` define a whole service, which can be meant as a new one."""
    teams = {service.name: service.values.get("team") for service in current}
    problems = []
    for entry in entries:
        owner = teams.get(entry.name)
        if not owner or entry.values.get("team", reach.team) in (None, owner):
            continue
        reason = f"the service with this name belongs to the team {owner}"
        if reach.team not in (None, owner):
            problems.append(
                Problem(entry.where, reason, "use another name. To take it over, run once without limiting exclusive to a team")
            )
        elif entry.name in asking:
            problems.append(Problem(entry.where, reason, "use another name. To take it over, set `exact: true` for one run"))
    return problems


def _is_owned(service: Item) -> bool:
    return owned(dig(service.document, ("Spec", "Labels")) or {})
