# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What `exclusive` may remove if the run has more than one list of services, networks or attachments."""

from __future__ import annotations

from ...module_utils._base.core.table import Json
from .._model.run import Run

KEYS = {"networks": ("name",), "services": ("name",), "attachments": ("container", "network")}
"""The options that identify an entry of each role."""
ROLES = tuple(KEYS)


def entry_name(role: str, entry: Json) -> str:
    """Return the name of an entry, such as "web". That of an attachment is "CONTAINER/NETWORK"."""
    return "/".join(str(entry.get(key)) for key in KEYS[role])


def is_exclusive(run: Run, role: str) -> bool:
    """Return whether a role may remove what its list lacks."""
    return bool(run.own.value(f"{role}_exclusive")) and not _obstacle(run, role) and not run.declared(role).has_gaps


def exclusive_options(run: Run, role: str) -> Json:
    """Return the options of the module `services` or `networks` that remove unlisted objects."""
    if not is_exclusive(run, role):
        return {"exclusive": False}
    options: Json = {"exclusive": True}
    if _team(run, role) is not None:
        options["exclusive_team"] = _team(run, role)
    of_others = _of_others(run, role)
    if of_others:
        options["_declared"] = of_others
    return options


def exclusive_warnings(run: Run, role: str) -> list[str]:
    """Return why a role removes nothing, although its variables ask for it."""
    if run.own.value(f"{role}_exclusive"):
        obstacle = _obstacle(run, role)
        return [f"{role}_exclusive removes nothing, because {obstacle}"] if obstacle else []
    if _team(run, role) is None or not run.own_play:
        return []
    fix = "Set both under `vars:` of the role services. Its own defaults win over those of your role."
    return [f"services_exclusive_team has no effect, because services_exclusive is false. {fix}"]


def _team(run: Run, role: str) -> str | None:
    return run.own.services_exclusive_team if role == "services" else None


def _obstacle(run: Run, role: str) -> str:
    """Return why the run does not know all entries, with the fix. Empty if it does."""
    managers = {run.live_manager, *run.site.groups.managers}
    if run.own_play and role != "attachments" and managers.isdisjoint(run.own_play.hosts):
        return "a play without a manager can lack entries of the managers. Add a manager to its hosts."
    team = _team(run, role)
    for other_team, reason in run.declared(role).unknown.items():
        if team is None or other_team in (team, None):
            return reason
    return _shared_container(run) if role == "attachments" else ""


def _of_others(run: Run, role: str) -> list[str]:
    listed = [entry_name(role, entry) for entry in run.own.value(f"{role}_list")]
    return sorted(set(run.declared(role).names).difference(listed))


def _shared_container(run: Run) -> str:
    """Return the obstacle if another call connects a listed container to a further network."""
    of_others = _of_others(run, "attachments")
    for entry in run.own.attachments_list:
        container = entry.get("container")
        if any(name.startswith(f"{container}/") for name in of_others):
            return f"another call of the role attachments connects the container {container}, too. List all its networks in one call."
    return ""
