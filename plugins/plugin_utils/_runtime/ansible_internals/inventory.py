# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory of the run. A plugin gets only its hosts and groups in public, and not which sources have failed."""

import traceback
from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

from ansible import context
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager

from .changes import expect, expect_members, needed_to

reads_inventory = needed_to("check that Ansible has read the whole inventory")


class PlainLoader(DataLoader):
    """A loader without vault passwords, which does not open the files of `-e`.

    Ansible keeps the extra variables only if there is one. So it reads these files again only if all of them are empty.
    """

    def load_from_file(self, file_name: str, *arguments: Any, **options: Any) -> Any:
        """Return the content of a file."""
        if f"@{file_name}" in (context.CLIARGS.get("extra_vars") or ()):
            return {}
        return super().load_from_file(file_name, *arguments, **options)


@reads_inventory
def inventory_of(node: Any) -> Any:
    """Return the inventory of a task or a play. A plugin gets only the names of its hosts."""
    return node.get_variable_manager()._inventory


def inventory_variables(task: Any, host: str) -> Mapping[str, Any]:
    """Return the variables that the inventory and `-e` give a host, without those of plays and tasks."""
    inventory = inventory_of(task)
    found: Mapping[str, Any] = VariableManager(task.get_loader(), inventory).get_vars(host=inventory.get_host(host))
    return found


@needed_to("tell which variables are from the inventory")
def inventory_alone(task: Any, host: str) -> Mapping[str, Any]:
    """Return the variables that the inventory gives a host, also without `-e` and the fact cache, to which set_fact can write."""
    inventory = inventory_of(task)
    manager = VariableManager(task.get_loader(), inventory)
    expect_members(manager, "_extra_vars")
    manager._extra_vars = {}
    found = manager.get_vars(host=inventory.get_host(host))
    facts = found.get("ansible_facts", {})
    return {name: value for name, value in found.items() if name not in facts or facts[name] != value}


@reads_inventory
def inventory_behind(variables: Mapping[str, Any]) -> Any:
    """Return the InventoryManager behind the variables of a host. None if they come from none."""
    hostvars = variables.get("hostvars")
    # a subclass of dict would be one of Ansible, and must have an inventory
    if hostvars is None or type(hostvars) is dict:  # pylint: disable=unidiomatic-typecheck
        return None
    return hostvars._inventory


def running_inventory() -> Any:
    """Return the InventoryManager for the keyword `hosts`, or None. Only the callers of its template have it."""
    for frame, _line in traceback.walk_stack(None):
        if frame.f_globals.get("__name__") == "ansible.executor.playbook_executor":
            return getattr(frame.f_locals.get("self"), "_inventory", None)
    return None


@reads_inventory
def loader_of(manager: Any) -> Any:
    """Return the DataLoader of an InventoryManager. It has the vault passwords, and the files that it has read."""
    return manager._loader


@reads_inventory
def parsed_sources(manager: Any) -> list[str]:
    """Return the sources that a plugin of an InventoryManager has accepted."""
    return list(manager._inventory.processed_sources)


@reads_inventory
def hosts_in_limit(task: Any) -> list[str]:
    """Return the hosts of the inventory that `--limit` allows. `ansible_limit` has only its pattern, which can name a file."""
    return [host.name for host in inventory_of(task).get_hosts("all", ignore_restrictions=True)]


@reads_inventory
def probe_inventory() -> None:
    """Check that a task and its variables lead to their inventory."""
    from ansible.vars.hostvars import HostVars

    loader = PlainLoader()
    inventory = InventoryManager(loader, parse=False)
    manager = VariableManager(loader, inventory)
    hostvars = HostVars(inventory=inventory, variable_manager=manager, loader=loader)
    expect(inventory_behind({"hostvars": hostvars}) is inventory, "hostvars has no inventory")
    expect_members(hostvars, "raw_get")
    expect_members(manager, "_extra_vars")
    hosts_in_limit(SimpleNamespace(get_variable_manager=lambda: manager))
    loader_of(inventory)
    parsed_sources(inventory)
