# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who owns an entry: the inventory, a role or another file, in which it is written. An empty name means that it owns nothing."""

from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils._base.core.own_keys import Place
from ...module_utils._services.spec.takeover import INVENTORY
from .._inventory.owner_names import folder_of_file, folder_of_playbook, owner_of_file
from .._inventory.reader import Written
from .._inventory.template_names import referenced_names
from .._runtime.ansible_internals import origin
from .run import Run
from .site import used_variables
from .variables import Variables

OF_HOST = ("ansible_", "hostvars")
"""Facts and the variables of other hosts give single values."""


def entry_owners(run: Run, host: str, variable: str) -> dict[str, str]:
    """Return the owner of each entry of a list, by its name."""
    own = run.site[host]
    entries = own.entries_of(variable)
    owners = {}
    for place in set(entries.values()):
        if not run.inventory or (not place.is_from_template and _is_of_inventory(run, host, own.source(variable))):
            # the values of a dynamic inventory, such as that of AWX, have no file
            owners[place] = INVENTORY
        elif place.is_from_template and not place.file:
            owners[place] = variable_owner(run, host, variable)
        else:
            owners[place] = owner_of_file(place.file, own.raw)
    found = {name: owners[place] for name, place in entries.items()}
    if run.inventory and Written("", is_from_template=True) in owners:
        for name in _of_dynamic_inventory(run, host, own.source(variable)):
            if name in entries and not entries[name].file:
                found[name] = INVENTORY
    return found


def _of_dynamic_inventory(run: Run, host: str, source: str) -> Iterator[str]:
    """Yield the names of the entries that a template takes from a dynamic inventory. They have the owner that their file would give."""
    raw = run.site[host].raw
    for variable in _built_from(raw, source):
        if isinstance(raw[variable], list) and not _file(raw[variable]) and _is_of_inventory(run, host, variable):
            yield from (str(entry.get("name")) for entry in raw[variable] if isinstance(entry, Mapping))


def _file(value: Any) -> str:
    found = origin(value)
    return (found and found.path) or ""


def variable_owner(run: Run, host: str, variable: str) -> str:
    """Return the owner of a whole variable. It has none if its template builds it from a list or a mapping of another owner."""
    own = run.site[host]
    source = own.source(variable)
    if not source:
        return ""
    owner = _written_by(run, host, source)
    for name in _built_from(own.raw, source):
        if _written_by(run, host, name) not in (owner, INVENTORY) and _has_parts(own, name):
            return ""
    return owner


def place_of_keys(own: Variables, variable: str) -> Place:
    """Return where a dictionary of the inventory is from. One variable of its templates beside a playbook can add keys, so it counts."""
    source = own.source(variable)
    files = {_file(own.raw.get(name)) for name in (source, *used_variables(own.raw, source))}
    folder = max(folder_of_file(file, own.raw) for file in files)
    return Place(folder, folder_of_playbook(own.raw) or folder)


def _written_by(run: Run, host: str, name: str) -> str:
    if _is_of_inventory(run, host, name):
        return INVENTORY
    raw = run.site[host].raw
    owner = owner_of_file(_file(raw[name]), raw)
    # a fact keeps the file of the value that it was built from, and vars_files can read a file that the inventory overrides
    return "" if owner == INVENTORY else owner


def _is_of_inventory(run: Run, host: str, name: str) -> bool:
    """Return whether a variable has the value that the inventory gives it, and no copy in another file."""
    if not run.inventory:
        return True
    inventory = run.inventory(host)
    if name not in inventory:
        # a manager also deploys for the hosts of a play
        inventory = run.inventory(run.caller or host)
    value = run.site[host].raw[name]
    if name not in inventory or _file(inventory[name]) != _file(value):
        return False
    # mostly they are one object, which can be large or encrypted
    return inventory[name] is value or bool(inventory[name] == value)


def _built_from(raw: Mapping[str, Any], source: str) -> Iterator[str]:
    """Yield the variables from which templates build a value or its entries, also through other variables."""
    seen, waiting = {source}, [source]
    while waiting:
        value = raw[waiting.pop()]
        parts = value if isinstance(value, list) else [value]
        for name in referenced_names([part for part in parts if isinstance(part, str)]):
            if name in raw and name not in seen and not name.startswith(OF_HOST):
                seen.add(name)
                waiting.append(name)
                yield name


def _has_parts(own: Variables, name: str) -> bool:
    """Return whether a variable is a list or a dictionary, also as JSON."""
    try:
        value = own.template(own.raw[name])
    except AnsibleError:
        return False
    return isinstance(value, (list, tuple, Mapping)) or str(value).startswith(("[", "{"))
