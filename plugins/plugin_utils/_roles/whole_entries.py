# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gives the modules the owners of their entries. Only an owner removes something unasked, and only what it has defined."""

from collections.abc import Mapping, Sequence

from ...module_utils._base.core.table import Json
from ...module_utils._services.spec.takeover import COPY, ENTRY, INCOMPLETE, INVENTORY, Definer
from .._inventory.whole import is_exact
from .._model.owners import entry_owners, variable_owner
from .._model.run import Run
from .._model.variables import OF_INVENTORY, Variables


def with_definer(run: Run, variable: str, entries: Sequence[Json]) -> list[Json]:
    """Return services or containers for the module. Each exact one has its owner."""
    if not any(map(is_exact, entries)):
        return list(entries)
    if run.removal_obstacle:
        return [without_consent(entry) if is_exact(entry) else entry for entry in entries]
    owners = _owners(run, variable)
    marked = []
    for entry in entries:
        definer = Definer(ENTRY, owners.get(entry["name"], ""))
        marked.append({**entry, "_defined_by": definer.option} if is_exact(entry) else entry)
    return marked


def _owners(run: Run, variable: str) -> dict[str, str]:
    """Return the owner of each entry, and mark the copies of the inventory's entries."""
    owners = entry_owners(run, run.host, variable)
    written = run.inventory(run.host).get(OF_INVENTORY[variable]) if run.inventory else None
    for entry in written if isinstance(written, list) else ():
        if not isinstance(entry, Mapping) or not (is_exact(entry) or entry.get("files")):
            continue
        name = str(entry.get("name"))
        if owners.get(name, "") not in ("", INVENTORY):
            owners[name] = COPY + owners[name]
    return owners


def without_consent(entry: Json) -> Json:
    """Return an exact entry for a run that may not remove. It is refused if it would take a setting from its object."""
    return {**entry, "exact": None, "_defined_by": INCOMPLETE}


def stack_owners(run: Run) -> dict[str, str]:
    """Return the owner of each stack. One whose files `-e` has replaced has none."""
    owners = _owners(run, "stacks_list")
    # without what a subclass adds
    written = {entry["name"]: entry.get("files") for entry in Variables.value(run.own, "stacks_list") or ()}
    found = {}
    for entry in run.own.stacks_list:
        if owners.get(entry["name"]) and entry.get("files") == written.get(entry["name"]):
            found[entry["name"]] = owners[entry["name"]]
    return found


def keys_of_inventory(run: Run, host: str, variable: str) -> Json | None:
    """Return a dictionary whose keys go with their lines. None if the run only merges it.

    It does so if the variable is not that of the inventory or has no value, and if it may not remove.
    """
    own = run.site[host]
    if variable_owner(run, host, variable) != INVENTORY or run.removal_obstacle:
        return None
    # first, since it has the message for a template that fails
    keys: Json = own.value(variable) or {}
    if not keys and own.template(own.raw[own.source(variable)]) is None:
        return None
    return keys
