# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible gives the group_vars and host_vars beside a playbook only to this playbook. Ours would act on a part of the variables."""

import os
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import context

from ...module_utils._base.core.errors import SwarmError
from .._inventory.read_unused import files_beside, is_imported, variables_of_files
from .._inventory.source import short_path
from .._inventory.template_names import referenced_names
from .._model.variables import FOREIGN_VALUES, IGNORED
from .._model.without_effect import our_names
from .._runtime.ansible_internals import inventory_variables
from .._runtime.loaded_inventory import LoadedInventory, inventory_of_play, inventory_of_task
from .._runtime.output import GROUP_VARIABLES, in_site_of_user

OUR_COMMAND = "ansible-playbook meshwork.swarm."
PLAYBOOKS = "playbooks"
"""The folder of a project in which Ansible's manual has the playbooks."""


def check_variables_beside(variables: Mapping[str, Any], loader: Any) -> None:
    """Raise SwarmError if one of our playbooks starts beside a file with our variables that it does not get."""
    lines = []
    for file, target in _unread_files(inventory_of_play(variables, loader), variables):
        reason = "it has variables of the swarm, and Ansible does not give it to the playbooks of a collection"
        lines.append(f"{file}: {reason}. {_fix(file, target)}")
    if lines:
        raise SwarmError("\n".join(lines))


def for_this_project(lines: Sequence[str], task: Any, variables: Mapping[str, Any]) -> list[str]:
    """Return the next steps of a run. After the role site, each command must see the variables that the role has seen."""
    if not in_site_of_user(variables) or not any(OUR_COMMAND in line for line in lines):
        return list(lines)
    inventory = inventory_of_task(variables)
    unread = _unread_files(inventory, variables) if inventory else []
    of_inventory = inventory_variables(task, variables["inventory_hostname"])
    groups = [name for name in GROUP_VARIABLES if variables.get(name) != of_inventory.get(name)]
    options = "".join(f" -e {shlex.quote(f'{name}={variables[name]}')}" for name in groups)
    found = []
    for line in lines:
        if line.endswith(f"{OUR_COMMAND}site"):
            found.append(line.replace("meshwork.swarm.site", shlex.join(_playbooks())))
        elif OUR_COMMAND not in line:
            found.append(line)
        elif unread:
            found += [f"The playbooks of the collection do not get {file}. {_fix(file, target)}" for file, target in unread]
        else:
            found.append(line + options)
    return found


def _fix(file: str, target: str) -> str:
    # without an inventory file, there is no other folder
    if target == file:
        return "Write an inventory file beside its folder, and use that with -i."
    return f"Move its variables into {target}, beside the inventory, where all playbooks get them. Do so for each of your inventories."


def _playbooks() -> list[str]:
    return list(context.CLIARGS.get("args") or ())


def _unread_files(inventory: LoadedInventory, variables: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return the files with our variables in the current folder and beside the playbooks, each with its path beside the inventory."""
    folders = [os.getcwd(), os.path.abspath(PLAYBOOKS)]
    folders += [os.path.dirname(os.path.abspath(path)) for path in _playbooks() if os.path.isfile(path)]
    given = {os.path.realpath(option[1:]) for option in context.CLIARGS.get("extra_vars") or () if option.startswith("@")}
    files = [found for found in files_beside(inventory, folders) if os.path.realpath(found[0]) not in given]
    if not files:
        return []
    sources = list(variables_of_files(inventory, [file for file, _target, _own in files]))
    names = our_names().difference(FOREIGN_VALUES, [IGNORED], _ignored([variables, *sources]))
    names = _with_those_of_templates(names, sources)
    unread = [(file, target) for file, target, own in files if own & names and not is_imported(inventory, file, own & names)]
    return [(short_path(str(file)), short_path(os.path.abspath(target))) for file, target in unread]


def _ignored(sources: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the names that belong to other roles."""
    names: set[str] = set()
    for source in sources:
        if isinstance(source.get(IGNORED), list):
            names.update(map(str, source[IGNORED]))
    return names


def _with_those_of_templates(names: set[str], sources: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return these variables, and those from which templates build them."""
    found, new = set(names), names
    while new:
        new = referenced_names([source[name] for source in sources for name in new.intersection(source)]) - found
        found |= new
    return found
