# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name of the owner of a file. It does not depend on where the project is, so each clone and AWX have the same one."""

import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible import constants, context

from ...module_utils._services.spec.takeover import INVENTORY

OF_INVENTORY = ("group_vars", "host_vars")
OF_ROLE = ("defaults", "vars", "meta", "tasks", "handlers")
OF_PROJECT = (".git", "ansible.cfg")


def owner_of_file(file: str, variables: Mapping[str, Any]) -> str:
    """Return who owns the entries in a file. Empty for a file of `-e`. `variables` are those of a task."""
    path = Path(os.path.abspath(file))
    if not file or path.resolve() in _extra_files():
        return ""
    if role := _role_of(path, variables):
        return f"role {role}"
    sources = _sources(variables)
    if any(folder.name in OF_INVENTORY for folder in path.parents) or any(map(path.is_relative_to, sources)):
        return INVENTORY
    path = path.parent.resolve() / path.name
    return f"file {path.relative_to(_project_of(path, sources))}"


def folder_of_file(file: str, variables: Mapping[str, Any]) -> str:
    """Return the folder of the playbook in whose group_vars or host_vars a file is. Empty if all playbooks get it with the inventory."""
    path, sources = Path(os.path.abspath(file)), _sources(variables)
    holder = next((folder for folder in (path, *path.parents) if folder.name in OF_INVENTORY), None)
    if not file or holder is None:
        return ""
    homes = [source if source.is_dir() else source.parent for source in sources]
    shared = [(home / name).resolve() for home in homes for name in OF_INVENTORY]
    # the file or its folder can be a link to that of the inventory
    if holder.resolve() in shared or any(map(path.resolve().is_relative_to, shared)):
        return ""
    folder = holder.parent.resolve()
    return str(folder.relative_to(_project_of(folder / holder.name, sources)))


def folder_of_playbook(variables: Mapping[str, Any]) -> str:
    """Return the folder of the running playbook, if it has group_vars or host_vars of its own."""
    if "playbook_dir" not in variables:
        return ""
    holders = [os.path.join(variables["playbook_dir"], name) for name in OF_INVENTORY]
    return max((folder_of_file(holder, variables) for holder in holders if os.path.isdir(holder)), default="")


def _sources(variables: Mapping[str, Any]) -> list[Path]:
    return [Path(os.path.abspath(source)) for source in variables.get("ansible_inventory_sources", ())]


def _extra_files() -> Iterator[Path]:
    for option in context.CLIARGS.get("extra_vars") or ():
        if option.startswith("@"):
            yield Path(os.path.expandvars(option[1:])).expanduser().resolve()


def _role_of(path: Path, variables: Mapping[str, Any]) -> str:
    """Return the name of the role that has a file. A project can have the folders `vars` and `tasks`, too."""
    calling = [Path(folder).resolve() for folder in variables.get("ansible_parent_role_paths", ())]
    with_roles = [Path(folder).resolve() for folder in constants.config.get_config_value("DEFAULT_ROLES_PATH")]
    for folder in path.parents:
        role = folder.parent
        if folder.name not in OF_ROLE:
            continue
        if role.parent.name == "roles" or role.parent.resolve() in with_roles or role.resolve() in calling:
            return role.name
    return ""


def _project_of(path: Path, sources: list[Path]) -> Path:
    """Return the top folder of the project that has a file. AWX runs a copy without .git, and starts in its top folder."""
    for folder in path.parents:
        if any(os.path.exists(folder / name) for name in OF_PROJECT):
            return folder
    for folder in path.parents:
        if folder == Path.cwd() or any(source.resolve().is_relative_to(folder) for source in sources):
            return folder
    return path.parents[-1]
