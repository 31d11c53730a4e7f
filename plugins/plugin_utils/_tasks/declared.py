# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services, networks and attachments that a run declares anywhere. `exclusive` of a role keeps them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from .._model.call_variables import with_own_entries
from .._model.partial_entries import partial_entries
from .._model.run import Declared, Run
from .._model.variables import Variables
from .._model.without_effect import inventory_gaps, unread_limits
from .._roles.entries import names, present
from .._roles.exclusive import KEYS, entry_name
from .._runtime.output import recall, remember, warn
from .._runtime.role_calls import other_calls

OF_SWARM = ("networks", "services")
UNKNOWN_NAMES = (
    "the names in another call of the role {role} are not known yet: they depend on {place}. "
    "Define them before the play, or use `state: absent`."
)
UNREAD = (
    "it cannot tell which tasks {place} includes, and these can have more {role}. "
    "Name the files or roles in a plain `loop`, or use `state: absent`."
)


def record_entries(module: str, options: Mapping[str, Any]) -> None:
    """Record the entries of a task. Its variables can have other values when a later role runs."""
    if module not in OF_SWARM or options.get("scope") == "local" or not isinstance(options.get(module), list):
        return
    # the module has not validated them yet
    entries = [entry for entry in options[module] if isinstance(entry, dict) and "name" in entry]
    remember(f"declared-{module}", names(present(entries)))


def find_declared(action: Any, run: Run, role: str) -> Declared:
    """Return the entries of earlier tasks, and of all calls of a role for the same swarm."""
    hosts = [run.host, *run.site.groups.managers, *run.names] if role in OF_SWARM else [run.host]
    calls = other_calls(action._task, role, hosts)
    found = set(recall(f"declared-{role}"))
    unknown: dict[str | None, str] = {}
    for other in calls.found:
        variables = [parsed_variables(action, with_own_entries(raw, other.call)) for raw in other.readings]
        lists = [partial_entries(own, f"{role}_list", (*KEYS[role], "state")) for own in variables]
        for parsed in lists:
            found.update(entry_name(role, entry) for entry in present(parsed.value or ()) if entry.keys() >= set(KEYS[role]))
        if other.depends_on or lists[-1].problems:
            reason = UNKNOWN_NAMES.format(role=role, place=other.depends_on or other.place)
            unknown.setdefault(variables[-1].services_exclusive_team, reason)
    if calls.unread:
        unknown[None] = UNREAD.format(role=role, place=calls.unread[0])
    return Declared(found, unknown, has_gaps=bool(inventory_gaps(run.own)))


def keep_unread_entries(action: Any, variables: Mapping[str, Any]) -> None:
    """Keep the module of a user's task from removing what is, or can be, in a file that Ansible does not apply."""
    module, options = action._task.action.rpartition(".")[2], action._task.args
    removes_limits = module == "firewall" and options.get("published") is not None
    removes_objects = module in (*KEYS, "secrets", "configs") and boolean(options.get("exclusive"), strict=False)
    if not (removes_limits or removes_objects):
        return
    own = parsed_variables(action, variables)
    gaps = inventory_gaps(own)
    for gap in gaps:
        warn(gap.message)
    if gaps and removes_limits:
        options["_leaving"] = unread_limits(own)
    elif gaps:
        options["exclusive"] = False
        options.pop("exclusive_team", None)


def parsed_variables(action: Any, raw: Mapping[str, Any]) -> Variables:
    """Return variables whose templates see only each other."""
    return Variables(raw, action._templar.copy_with_new_env(available_variables=raw).template)
