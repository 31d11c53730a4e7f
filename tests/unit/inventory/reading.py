# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads variables from files with Ansible's own loader, inventory plugins and templates."""

from pathlib import Path
from typing import Any

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import Parsed, Spec, parse_variable


def load(content: str | bytes, file: str = "all.yml", loader: DataLoader | None = None) -> dict[str, Any]:
    """The variables in a file of group_vars, in the current folder."""
    Path(file).write_bytes(content.encode() if isinstance(content, str) else content)
    return (loader or DataLoader()).load_from_file(str(Path(file).resolve()), unsafe=True, trusted_as_template=True)


def load_inventory(content: str | bytes, file: str = "inventory.yml") -> dict[str, Any]:
    """The variables of the group swarm and its first host."""
    Path(file).write_bytes(content.encode() if isinstance(content, str) else content)
    group = InventoryManager(DataLoader(), sources=[str(Path(file).resolve())]).groups["swarm"]
    return {**group.vars, **group.get_hosts()[0].vars}


def parse(variables: dict[str, Any] | str, name: str = "swarm_services", spec: Spec | None = None) -> Parsed:
    variables = load(variables) if isinstance(variables, str) else variables
    return parse_variable(name, variables[name], Templar(DataLoader(), variables).template, spec)


def service(options: str, before: str = "") -> Parsed:
    """A service with options in flow style."""
    return parse(f"{before}swarm_services:\n  - {{name: web, {options}}}\n")


def clean(parsed: Parsed) -> Any:
    """The value of a variable without messages."""
    assert parsed.problems == ()
    return parsed.value
