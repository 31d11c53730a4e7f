# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only what the inventory gives may remove something unasked, or is recorded as ours.

A play, a role, a task or `-e` can give the inventory single values, such as a tag or a password, but no entries, options or keys.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils._base.core.table import Json
from ...module_utils._services.spec.takeover import INCOMPLETE, INVENTORY, OTHER_ENTRY
from .._inventory.variables import VARIABLES, parse_variable
from .._inventory.whole import is_exact, with_empty_options
from .._model.run import SWARM_ROLES, Run
from .._model.site import used_variables
from .._model.variables import OF_INVENTORY, Variables, role_variables


def with_definer(run: Run, variable: str, entries: Sequence[Json]) -> list[Json]:
    """Return services or containers for the module. Each exact one says whether the inventory has it with the same options."""
    names = {entry["name"] for entry in entries if is_exact(entry)}
    if names and run.removal_obstacle:
        return [without_consent(entry) if is_exact(entry) else entry for entry in entries]
    listed = {entry["name"]: entry for entry in _inventory_value(run, run.host, variable, names) or ()} if names else {}
    marked = []
    for entry in entries:
        definer = INVENTORY if _shape(entry) == _shape(listed.get(entry["name"])) else OTHER_ENTRY
        marked.append({**entry, "_defined_by": definer} if is_exact(entry) else entry)
    return marked


def without_consent(entry: Json) -> Json:
    """Return an exact entry for a run that may not remove. It is refused if it would take a setting from its object."""
    return {**entry, "exact": None, "_defined_by": INCOMPLETE}


def stacks_of_inventory(run: Run) -> list[str]:
    """Return the names of the stacks that the run deploys from the files of their one entry in the inventory.

    In the play of a user, a relative name can mean a file of this play or of one of its roles.
    """
    files = {entry["name"]: entry.get("files") for entry in run.own.stacks_list}
    if run.own_play:
        files = {name: paths for name, paths in files.items() if all(str(path).startswith(("/", "~")) for path in paths or ())}
    listed: dict[str, list[Any]] = {}
    for entry in _inventory_value(run, run.host, "stacks_list", files) or ():
        listed.setdefault(entry["name"], []).append(entry.get("files"))
    return [name for name in files if listed.get(name) == [files[name]]]


def keys_of_inventory(run: Run, host: str, variable: str) -> Json | None:
    """Return the part of a dictionary that has its lines in the inventory. None if the run only merges its own.

    It does so if the variable is undefined or has no value, if it lacks one of these lines, and if it may not remove.
    """
    own = run.site[host]
    if own.raw.get(own.source(variable), {}) is None:
        return None
    given = own.value(variable) or {}
    listed = _inventory_value(run, host, variable)
    if listed is None or not _has_keys(given, listed) or run.removal_obstacle:
        return None
    return _common(given, listed)


def _inventory_value(run: Run, host: str, variable: str, only: Collection[str] | None = None) -> Any:
    """Return the parsed value that the inventory gives the variable of a role. None if it gives none."""
    own = run.site[host]
    inventory = run.inventory.variables_of(host) if run.inventory else own.raw
    if run.inventory and run.own_play and run.own_play.role in SWARM_ROLES:
        # a manager also deploys for the hosts of a play
        inventory = {**run.inventory.variables_of(run.caller or host), **inventory}
    names = (variable, OF_INVENTORY.get(variable, variable))
    source = next((name for name in names if name in inventory and name not in own.ignored), "")
    if not source:
        return None
    used = (source, *used_variables({**own.raw, **inventory}, source))
    overridden = {name: inventory[name] for name in used if name in inventory and not _is_same(inventory[name], own.raw.get(name))}
    withheld = [name for name in used if name not in inventory and _has_parts(own, name)]
    if not run.inventory or (source == own.source(variable) and not overridden and not withheld):
        # without what a subclass adds, such as the files of `-e file`
        return Variables.value(own, variable)
    raw = {name: value for name, value in {**own.raw, **overridden}.items() if name not in withheld}
    spec = VARIABLES.get(names[1]) or role_variables()[variable]
    return with_empty_options(source, parse_variable(source, raw[source], run.inventory.template_with(raw), spec, only).value)


def _is_same(first: Any, second: Any) -> bool:
    """Return whether two values are equal. Mostly they are one object, which can be large or encrypted."""
    return first is second or bool(first == second)


def _has_parts(own: Variables, name: str) -> bool:
    """Return whether a variable is a list or a dictionary, also as JSON."""
    try:
        value = own.template(own.raw.get(name))
    except AnsibleError:
        return False
    return isinstance(value, (list, tuple, Mapping)) or str(value).startswith(("[", "{"))


def _shape(value: Any) -> Any:
    """Return the keys of a value and the lengths of its lists, without its single values."""
    if isinstance(value, Mapping):
        return {name: _shape(inner) for name, inner in value.items()}
    return [_shape(inner) for inner in value] if isinstance(value, list) else None


def _has_keys(given: Any, listed: Any) -> bool:
    if not isinstance(listed, Mapping):
        return True
    return isinstance(given, Mapping) and all(name in given and _has_keys(given[name], inner) for name, inner in listed.items())


def _common(given: Json, listed: Mapping[str, Any]) -> Json:
    return {name: _common(given[name], inner) if isinstance(inner, Mapping) else given[name] for name, inner in listed.items()}
