# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who owns an entry: the inventory, a role or another file, in which it is written. An empty name means that it owns nothing."""

from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils._services.spec.takeover import INVENTORY
from .._inventory.owner_names import owner_of_file
from .._inventory.template_names import referenced_names
from .._runtime.ansible_internals import origin
from .run import SWARM_ROLES, Run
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
    return {name: owners[place] for name, place in entries.items()}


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


def _written_by(run: Run, host: str, name: str) -> str:
    if _is_of_inventory(run, host, name):
        return INVENTORY
    raw = run.site[host].raw
    found = origin(raw[name])
    return owner_of_file((found and found.path) or "", raw)


def _is_of_inventory(run: Run, host: str, name: str) -> bool:
    """Return whether a variable has the value that the inventory gives it."""
    if not run.inventory:
        return True
    inventory = run.inventory(host)
    if name not in inventory and run.own_play and run.own_play.role in SWARM_ROLES:
        # a manager also deploys for the hosts of a play
        inventory = run.inventory(run.caller or host)
    value = run.site[host].raw[name]
    # mostly they are one object, which can be large or encrypted
    return name in inventory and (inventory[name] is value or bool(inventory[name] == value))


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
