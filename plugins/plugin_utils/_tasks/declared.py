# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services and networks that a run declares anywhere. `exclusive` of a role keeps them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._inventory.variables import Parsed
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
    complete = True
    for readings, call in calls:
        lists = [_read_list(action, with_own_entries(variables, call), role) for variables in readings]
        for parsed in lists:
            found.update(entry["name"] for entry in present(parsed.value or ()) if "name" in entry)
        if all(parsed.problems for parsed in lists):
            complete = False
    return Declared(found, complete)


def _read_list(action: Any, raw: Mapping[str, Any], role: str) -> Parsed:
    templar = action._templar.copy_with_new_env(available_variables=raw)
    return partial_entries(Variables(raw, templar.template), f"{role}_list", ("name", "state"))
