# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A `Run` for the functions that decide, without a play."""

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, show_membership
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.site import Site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.variables import Variables
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.live_manager_role.tasks import compare_reports

HOST = {"clock": 1.0, "clock_offset": 0.0, "address_here": True, "address_interface": "eth0", "manager_addr": "", "manager_addr_here": None}


def report(number: int, role: str = "", mesh: bool | None = None, **membership: Any) -> dict[str, Any]:
    """The result of cluster_info on the host 10.0.0.NUMBER. Without a `role`, it is in no swarm."""
    own = {"state": "active", "node_id": f"n{number}", "node_addr": f"10.0.0.{number}"} if role else {"state": "inactive"}
    shown = show_membership(Membership(**own, control=role == "manager", cluster_id="c1" if role == "manager" else ""))
    return {"membership": {**shown, "role": role, **membership}, "host": {**HOST, "certificate": None, "routing_mesh": mesh}, "nodes": []}


def site(hosts: Mapping[str, Mapping[str, Any]], groups: Mapping[str, Sequence[str]] | None = None, strict: bool = False) -> Site:
    """Without `groups`, the hosts whose names begin with m are managers."""
    usual = {"swarm": list(hosts), "swarm_managers": [name for name in hosts if name.startswith("m")]}

    def variables_of(name: str) -> Variables:
        return Variables(hosts[name], Templar(DataLoader(), dict(hosts[name])).template, strict)

    return Site({"all": list(hosts), **(usual if groups is None else groups)}, variables_of, next(iter(hosts)))


def inventory_with(**variables: Any) -> Callable[[str], Mapping[str, Any]]:
    """An inventory that gives each host only these variables. The others of a run are from a play or from `-e`."""
    return lambda _host: variables


def written_in(file: str, value: Any) -> Any:
    """A value as Ansible loads it from this file, which need not exist."""
    return DataLoader().load(trust_as_template(yaml.safe_dump(value)), file_name=os.path.abspath(file))


def run_of(hosts: Mapping[str, Mapping[str, Any]], host: str = "", common: Mapping[str, Any] | None = None, **options: Any) -> Run:
    """The run of a task on `host`, after the hosts were compared. The n-th host has the address 10.0.0.n, and all have `common`."""
    variables = {name: {"ansible_host": f"10.0.0.{n}", **(common or {}), **own} for n, (name, own) in enumerate(hosts.items(), 1)}
    given = {"host": host or next(iter(hosts)), "targeted": list(hosts), "active": list(hosts), **options}
    found = compare_reports(narrowed(Run(site(variables), **given)))
    facts = {"__live_manager_hosts": found, "live_manager_host": found["live_manager"], "live_manager_view": found["view"]}
    compared = site({name: {**facts, **own} for name, own in variables.items()}, strict=options.get("planning", False))
    return narrowed(Run(compared, **given))


def narrowed(run: Run, selection: Mapping[str, Any] | None = None) -> Run:
    """With a selection, a deploy whose variables have only the selected entries already."""
    selection = selection or run.selection
    if not selection:
        return run

    class OfDeploy(Variables):
        is_whole = False
        from_swarm = "action" in selection

    of_deploy = run.site.changed(lambda whole: OfDeploy(whole.raw, whole.template, whole._strict))
    return replace(run, selection=selection, site=of_deploy, tags=("networks", "services", "stacks"))
