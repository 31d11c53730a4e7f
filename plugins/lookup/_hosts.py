# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of the swarm, for playbooks and roles."""

DOCUMENTATION = r"""
name: _hosts
short_description: "Internal: the hosts of the swarm in the inventory"
description:
  - Only for the playbooks and roles of this collection. It can change in any version.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  _terms:
    description:
      - V(managers) for the managers, V(outside) for those that are not in the play. Without a term, all hosts.
      - V(managers_first) for all hosts, beginning with the managers.
      - V(all) for the whole inventory.
      - V(edge) for the group of the edge hosts.
      - V(locked) for the hosts whose locks the host of the task must release.
      - V(without_facts) for the hosts whose facts a variable needs. Together with V(managers), for a run that reads only managers.
        Together with V(unread), for a run that has not read its hosts.
    type: list
    elements: str
  playbook:
    description: The playbook whose first play asks for its hosts. The lookup checks its inventory and its extra variables.
    type: str
"""

EXAMPLES = r"""
- name: Use all hosts of the swarm
  hosts: "{{ query('meshwork.swarm._hosts') }}"
  tasks: []
"""

RETURN = r"""
_raw:
  description: The names of the hosts.
  type: list
  elements: str
"""

import os
import stat
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import context
from ansible.errors import AnsibleTemplatePluginError
from ansible.inventory.manager import InventoryManager
from ansible.plugins.lookup import LookupBase
from ansible.utils.display import Display
from ansible.vars.manager import VariableManager
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model import groups as names
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.facts import hosts_without_facts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import UnsupportedAnsible, require_safeguards
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import lock_marker
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.command_line import (
    check_extra_variables,
    check_node_in_inventory,
    check_selection,
    chosen_hosts,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.project_layout import check_variables_beside
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import targeted_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.whole_inventory import check_playbook, check_syntax
from ansible_collections.meshwork.swarm.plugins.plugin_utils._validate.unknown import is_only_playbook, skip_locked_files


def _runs_nothing() -> bool:
    """Return whether ansible-playbook only checks or lists. Many inventories are missing then, as in an editor."""
    return any(context.CLIARGS.get(option) for option in ("syntax", "listhosts", "listtasks", "listtags"))


def _edge_group(groups: Mapping[str, Sequence[str]]) -> str:
    """Return the group of the edge. Raises SwarmError if it has no hosts, since Ansible would end with success."""
    if groups.get("edge") or _runs_nothing():
        return "edge"
    if not set(groups["all"]) - {"localhost"}:
        raise SwarmError("The inventory has no hosts. Set its path with -i.")
    raise SwarmError("The inventory has no hosts in the group edge. Add your hosts to this group.")


class LookupModule(LookupBase):
    """Finds the groups of the swarm."""

    def run(self, terms: Sequence[str], variables: Mapping[str, Any], **kwargs: Any) -> list[str]:
        """Return the names. A wrong extra variable, or a playbook without hosts, ends the run. For a role, the template fails."""
        playbook = kwargs.get("playbook")
        if not playbook or _runs_nothing():
            try:
                return self._hosts(terms, variables)
            except SwarmError as error:
                raise AnsibleTemplatePluginError(f"{error} Nothing was changed.") from None
        if playbook == "validate" and is_only_playbook():
            skip_locked_files(self._loader)
        try:
            require_safeguards()
            check_playbook(playbook, variables, self._loader)
            check_variables_beside(variables, self._loader)
            hosts = self._hosts(terms, variables)
            if playbook == "validate":
                check_syntax(variables, self._loader, hosts)
            check_extra_variables(playbook, variables, self._loader, hosts)
            name = f"{playbook}_node"
            if playbook in ("reboot", "upgrade") and name in variables:
                hosts = chosen_hosts(name, self._templar.template(variables[name]), hosts)
            elif playbook in ("reboot", "upgrade"):
                check_node_in_inventory(name, variables, self._loader, hosts)
            check_selection(playbook, variables, self._loader, hosts)
            return hosts
        except (SwarmError, UnsupportedAnsible) as error:
            # For an error in `hosts`, Ansible exits with 4, which pipelines accept for an unreachable host.
            Display().error(f"{error} Nothing was changed.")
            raise SystemExit(2) from None

    def _hosts(self, terms: Sequence[str], variables: Mapping[str, Any]) -> list[str]:
        if "all" in terms:
            return ["all"]
        if "edge" in terms:
            return [_edge_group(variables["groups"])]
        own = Variables(variables if "inventory_hostname" in variables else self._with_inventory(variables), self._templar.template)
        groups = names.find_groups(variables["groups"], own.text, "live_manager_group")
        if "without_facts" in terms:
            return hosts_without_facts(own, groups, only_managers="managers" in terms, are_unread="unread" in terms)
        if "locked" in terms:
            outside = set(groups.hosts).difference(variables["ansible_play_hosts_all"])
            return [host for host in (variables["inventory_hostname"], *sorted(outside)) if lock_marker(host).exists()]
        if "managers" in terms or "outside" in terms:
            inside = set(targeted_hosts(variables)) if terms[0] == "outside" else ()
            return [host for host in groups.managers if host not in inside]
        problem = next(iter(groups.problems), "") or ("" if groups.hosts else names.no_hosts(variables["groups"], own.text))
        if problem and not _runs_nothing():
            raise SwarmError(problem + ("" if groups.hosts else _ignored_configuration()))
        hosts = list(groups.hosts)
        if "managers_first" in terms:
            managers = [host for host in groups.managers if host in hosts]
            hosts = list(dict.fromkeys(managers + hosts))
        return hosts or [names.SWARM]

    def _with_inventory(self, variables: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the variables of a play, with the names of the groups from the inventory.

        The keyword `hosts` does not see variables of the inventory, so it is read again, unless the groups have the usual names.
        """
        groups = variables["groups"]
        if groups.get(names.SWARM) or {names.MANAGERS, names.WORKERS} <= set(groups):
            return variables
        inventory = InventoryManager(self._loader, variables["ansible_inventory_sources"])
        manager = VariableManager(self._loader, inventory)
        for host in groups.get(self._templar.template(variables.get(names.CHOICE_VARIABLE, "all")), ()):
            found = manager.get_vars(host=inventory.get_host(host)) if inventory.get_host(host) else {}
            own = {name: found[name] for name in (*names.MANAGERS_VARIABLES, names.WORKERS_VARIABLE) if name in found}
            if own:
                return {**own, **variables}
        return variables


def _ignored_configuration() -> str:
    """Return a sentence if Ansible has not read the ansible.cfg of the current folder, which can name the inventory."""
    if "ANSIBLE_CONFIG" in os.environ or not os.path.exists("ansible.cfg") or not os.stat(".").st_mode & stat.S_IWOTH:
        return ""
    return " Ansible ignores ansible.cfg here, since all users can write to this folder. To use it, set ANSIBLE_CONFIG=$PWD/ansible.cfg."
