# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a few options of the entries of a list that the run does not apply."""

from collections.abc import Collection, Mapping

from ansible.errors import AnsibleError

from .._inventory.variables import VARIABLES, Parsed, parse_variable
from .variables import OF_INVENTORY, Variables


def partial_entries(variables: Variables, name: str, keys: Collection[str]) -> Parsed:
    """Parse only these options of the variable of a role. The others can use credentials or values that the run does not have."""
    source = variables.source(name)
    if source:
        raw = variables.raw[source]
        if isinstance(raw, list):
            raw = [_with_only(entry, keys) for entry in raw]
        spec = VARIABLES[OF_INVENTORY[name]]
        options = {key: {**option, "required": False} for key, option in spec["options"].items()}
        try:
            return parse_variable(source, raw, variables.template, {**spec, "options": options})
        except AnsibleError as error:
            return Parsed([], (f"{source}: its template fails.",), undefined=(error,))
    return Parsed([], ())


def _with_only(entry: object, keys: Collection[str]) -> object:
    if not isinstance(entry, Mapping):
        return entry
    return {key: entry[key] for key in keys if key in entry}
