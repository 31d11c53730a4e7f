# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's task with the module nodes can name a host of the inventory in place of its hostname, and can promote a node."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.node_names import OPTION
from ...module_utils._base.core.table import Json
from ...module_utils._diagnosis.preflight.peers import GOSSIP_TCP, MANAGEMENT
from .._model.node_names import identities
from .._runtime.ansible_internals import COLLECTION
from .._runtime.output import is_ours
from .task import current_run


def inventory_option(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the option with which the module recognizes such a name. Only a removal needs it: other entries fail without a node."""
    entries = action._task.args.get("nodes")
    if not isinstance(entries, list):
        return {}
    removed = [entry.get("id") or entry.get("name") for entry in entries if isinstance(entry, Mapping) and entry.get("state") == "absent"]
    hosts = [str(name) for name in removed if name in variables["groups"]["all"]]
    if not hosts:
        return {}
    run = current_run(action, variables)
    return {OPTION: identities(replace(run, targeted=[*run.targeted, *hosts]))}


def promotion_problems(action: Any, variables: Json) -> list[str]:
    """Return a problem for each node that would go down, because this manager does not reach the port for its new role.

    A node can have another address than the one that the swarm lists. So its port counts as closed only if its gossip answers there.
    """
    given = action._task.args
    entries = [entry for entry in given["nodes"] if isinstance(entry, Mapping)] if isinstance(given.get("nodes"), list) else []
    names = {str(entry.get("id") or entry.get("name")) for entry in entries if entry.get("role") == "manager"}
    is_local = str(given.get("docker_host") or "unix:").startswith("unix:")
    # in check mode, an earlier task can have planned to open the port
    if not names or not is_local or is_ours(variables) or action._task.check_mode:
        return []
    engine = {name: value for name, value in given.items() if name in ("docker_host", "timeout")}
    report = action._execute_module(f"{COLLECTION}cluster_info", {**engine, "gather": ["nodes"]}, task_vars=variables)
    workers = [node for node in report.get("nodes", ()) if node["role"] == "worker" and {node["id"], node["hostname"]} & names]
    if not workers:
        return []
    paths = [{"peer": node["address"], "port": port} for node in workers for port in (MANAGEMENT, GOSSIP_TCP)]
    options = {"step": "paths", "address": report["membership"]["node_addr"], "paths": paths}
    closed = action._execute_module(f"{COLLECTION}_traffic", options, task_vars=variables).get("closed", ())
    return [
        f"node {node['hostname']}: the promotion needs {MANAGEMENT} on {node['address']}, which a firewall blocks. "
        "Run the module firewall with `role: manager` there first, or open the port for all nodes in your own firewall."
        for node in workers
        if [path["port"] for path in closed if path["peer"] == node["address"]] == [MANAGEMENT]
    ]
