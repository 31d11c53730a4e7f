# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services and networks that a run declares anywhere. `exclusive` of a role keeps them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._runtime.output import recall, remember
from .._runtime.role_calls import role_calls
from .._site.model.call_variables import with_own_entries
from .._site.model.partial_entries import partial_entries
from .._site.model.run import Declared, Run
from .._site.model.variables import Variables
from .._site.options.exclusive import ROLES
from .._site.options.networks.networks import names, present


def record_entries(module: str, options: Mapping[str, Any]) -> None:
    """Record the entries of a task. Its variables can have other values when a later role runs."""
    if module not in ROLES or options.get("scope") == "local" or not isinstance(options.get(module), list):
        return
    # the module has not validated them yet
    entries = [entry for entry in options[module] if isinstance(entry, dict) and "name" in entry]
    remember(f"declared-{module}", names(present(entries)))


def find_declared(action: Any, run: Run, role: str) -> Declared:
    """Return the entries of earlier tasks, and of all calls of a role for the same swarm."""
    calls = role_calls(action._task, role, [run.host, *run.site.groups.managers, *run.names])
    found = set(recall(f"declared-{role}"))
    if len(calls) < 2:
        return Declared(found)
    unknown_teams = set()
    for readings, call in calls:
        variables = [_variables(action, with_own_entries(raw, call)) for raw in readings]
        lists = [partial_entries(own, f"{role}_list", ("name", "state")) for own in variables]
        for parsed in lists:
            found.update(entry["name"] for entry in present(parsed.value or ()) if "name" in entry)
        if all(parsed.problems for parsed in lists):
            unknown_teams.add(variables[-1].services_exclusive_team)
    return Declared(found, unknown_teams)


def _variables(action: Any, raw: Mapping[str, Any]) -> Variables:
    return Variables(raw, action._templar.copy_with_new_env(available_variables=raw).template)
