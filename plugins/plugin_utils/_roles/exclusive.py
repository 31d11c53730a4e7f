# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who removes what has no entry: `site` if it is the whole run, and else the role prune, after all calls of the roles."""

from ...module_utils._base.core.table import Json
from .._model.run import PRUNE, Run

ROLES = ("networks", "services", "attachments")
NEEDS_PRUNE = (
    "{name}: a later task of this run can have more {role}, so only the role meshwork.swarm.prune removes those without an entry. "
    "Add it at the end of the last play, and set `swarm_prune_follows: true`. To remove nothing, set `{role}_exclusive: false`."
)


def leaves_to_prune(run: Run) -> bool:
    """Return whether other tasks of the run can have entries, too."""
    return PRUNE not in run.roles and run.has_other_owners


def prune_follows(run: Run) -> bool:
    """Return whether the user has announced the role prune, and it has not begun. That does not count in a run without this role."""
    return PRUNE not in run.roles and bool(run.own.swarm_prune_follows) and run.can_call_prune()


def wants_exclusive(run: Run, role: str) -> bool:
    """Return whether the module of a role is to remove what its list lacks. The role prune names the services and networks instead."""
    if PRUNE in run.roles:
        return role == "attachments"
    return bool(run.own.value(f"{role}_exclusive")) and not leaves_to_prune(run)


def is_exclusive(run: Run, role: str) -> bool:
    """Return whether it may do so, too."""
    return wants_exclusive(run, role) and not run.removal_obstacle


def gap_option(run: Run) -> Json:
    """Return the option with which a module keeps what it would remove, and reports it as a fault."""
    return {"_has_gap": True} if run.removal_obstacle else {}


def exclusive_options(run: Run, role: str) -> Json:
    """Return the options of the module `services` or `networks` that remove unlisted objects.

    A team also keeps an entry from taking over the service of another one.
    """
    options: Json = {"exclusive": is_exclusive(run, role)}
    if role == "services" and run.own.services_exclusive and run.own.services_exclusive_team is not None and PRUNE not in run.roles:
        options["exclusive_team"] = run.own.services_exclusive_team
    return options


def exclusive_problems(run: Run, role: str) -> list[str]:
    """Return a problem if the variables ask for a removal that no task of the run would make."""
    if role not in ROLES or not run.own.value(f"{role}_exclusive") or prune_follows(run) or not leaves_to_prune(run):
        return []
    if role == "attachments" and not run.own.attachments_list:
        return []
    name = "swarm_exclusive" if run.own.value("swarm_exclusive") else f"{role}_exclusive"
    return [NEEDS_PRUNE.format(name=name, role=role)]
