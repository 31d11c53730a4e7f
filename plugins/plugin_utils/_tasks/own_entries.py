# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A role that gets its own entries touches only these, and what they use. The other lists of the inventory belong to other plays."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from .._model.run import Run
from .._model.variables import OF_INVENTORY, Variables
from .._roles.entries import present
from .._roles.stacks_role.last_deploy import WithLastDeploy
from .._runtime.ansible_internals import call_of, inventory_variables

LISTS = {
    "services": ("services_list", "services_secrets", "services_configs"),
    "networks": ("networks_list", "networks_local", "swarm_host_local_networks"),
}
"""The roles with several lists. The entries of the first one can use those of the others."""
BY_INVENTORY_NAME = {OF_INVENTORY.get(name, name): name for lists in LISTS.values() for name in lists}


class OwnEntries(WithLastDeploy):
    """The variables of a host, in which the `foreign` lists have only what the call uses."""

    def __init__(self, whole: Variables, foreign: Collection[str]) -> None:
        super().__init__(whole, whole.releases if isinstance(whole, WithLastDeploy) else dict)
        self._foreign = foreign

    def only(self, name: str) -> Collection[str] | None:
        """Return the names in a foreign list that the entries of the call use."""
        name = BY_INVENTORY_NAME.get(name, name)
        if name not in self._foreign:
            return None
        if name.endswith("_list"):
            return frozenset()
        if name in LISTS["networks"]:
            return frozenset(network["config_from"] for network in self.networks_list if "config_from" in network)
        kind = name.removeprefix("services_")
        services = present(self.services_list)
        used = {str(entry.get("source")) for service in services for entry in service.get(kind) or ()}
        if kind == "configs":
            used.update(str(service.get("credential_spec")).partition("config://")[2] for service in services)
        return frozenset(used - {""})

    def source(self, name: str) -> str:
        """Return the name under which a variable is set. A list without a used entry is not set, since its template can fail."""
        return "" if self.only(name) == frozenset() else super().source(name)


def with_only_own_entries(task: Any, run: Run) -> Run:
    """Return the run without the entries that the call of its role has not asked for."""
    role = next((role for role in run.roles if role in LISTS), "")
    if not role:
        return run
    foreign = _foreign_lists(task, run.site[run.caller], role)
    return replace(run, site=run.site.changed(lambda whole: OwnEntries(whole, foreign))) if foreign else run


def _foreign_lists(task: Any, own: Variables, role: str) -> list[str]:
    given = call_of(task).given
    passed = [name for name in LISTS[role] if _is_from(given, own, name) and given[own.source(name)]]
    if passed:
        return [name for name in LISTS[role] if name not in passed]
    contents = [name for name in LISTS[role][1:] if own.source(name)]
    if role != "services" or not contents or not own.source("services_list"):
        return []
    # the services can also be in the variables of the play, or in those of its tasks
    of_inventory = inventory_variables(task, own.raw["inventory_hostname"])
    if _is_from(of_inventory, own, "services_list"):
        return []
    return [name for name in contents if _is_from(of_inventory, own, name)]


def _is_from(variables: Mapping[str, Any], own: Variables, name: str) -> bool:
    source = own.source(name)
    return source in variables and bool(variables[source] == own.raw[source])
