# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What `exclusive` may remove if the run has more than one list of services or networks."""

from __future__ import annotations

from ....module_utils._base.core.table import Json
from ..model.run import Run

ROLES = ("networks", "services")


def exclusive_options(run: Run, role: str) -> Json:
    """Return the options of the module `services` or `networks` that remove unlisted objects."""
    if not run.own.value(f"{role}_exclusive") or _obstacle(run, role):
        return {"exclusive": False}
    options: Json = {"exclusive": True}
    if _team(run, role) is not None:
        options["exclusive_team"] = _team(run, role)
    listed = [entry["name"] for entry in run.own.value(f"{role}_list")]
    of_others = sorted(set(run.declared(role).names).difference(listed))
    if of_others:
        options["_declared"] = of_others
    return options


def exclusive_warnings(run: Run, role: str) -> list[str]:
    """Return why a role removes nothing, although its variables ask for it."""
    if run.own.value(f"{role}_exclusive"):
        obstacle = _obstacle(run, role)
        return [f"{role}_exclusive removes nothing, because {obstacle}"] if obstacle else []
    if _team(run, role) is None:
        return []
    fix = "Set both under `vars:` of the role services. Its own defaults win over those of your role."
    return [f"services_exclusive_team has no effect, because services_exclusive is false. {fix}"]


def _team(run: Run, role: str) -> str | None:
    return run.own.services_exclusive_team if role == "services" else None


def _obstacle(run: Run, role: str) -> str:
    """Return why the run does not know all entries, with the fix. Empty if it does."""
    if not run.own_play:
        return ""
    if {run.live_manager, *run.site.groups.managers}.isdisjoint(run.own_play.hosts):
        return "a play without a manager can lack entries of the managers. Add a manager to its hosts."
    team, unknown = _team(run, role), run.declared(role).unknown_teams
    if unknown and (team is None or team in unknown or None in unknown):
        fix = "Define them before the play, or use `state: absent`."
        return f"the names in another call of the role {role} are not known yet. {fix}"
    return ""
