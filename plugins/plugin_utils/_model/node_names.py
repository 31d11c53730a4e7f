# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which node of the swarm is which host of the inventory."""

from collections.abc import Sequence

from ...module_utils._base.core.node_names import match_names, read_identities
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import host_part
from .._members.visibility import identity_of
from .run import Run


def identities(run: Run) -> dict[str, list[str]]:
    """Return the node ID, the hostname and the address of each host. It is empty if all hostnames are the names of the inventory."""
    hosts = {}
    for name in run.names:
        membership = run.info_of(name).get("membership", {})
        address = membership.get("node_addr") or host_part(run.configured_address(name))
        hosts[name] = [membership.get("node_id", ""), membership.get("hostname", ""), address]
    if all(name == hostname for name, (_node_id, hostname, _address) in hosts.items()):
        return {}
    return hosts


def node_names(run: Run, listed: Sequence[Json]) -> dict[str, str]:
    """Return what messages call the nodes that `cluster_info` listed, by their IDs."""
    nodes = [identity_of(node) for node in listed]
    hostnames = {node.node_id: node.hostname for node in nodes}
    return {**hostnames, **match_names(read_identities(identities(run)), nodes)}


def named_nodes(run: Run, listed: Sequence[Json]) -> list[Json]:
    """Return the nodes for code that only prints their hostnames, with their names in the inventory in place of these."""
    names = node_names(run, listed)
    return [{**node, "hostname": names[node["id"]]} for node in listed]


def hosts_of_nodes(run: Run) -> dict[str, str]:
    """Return the host of each node that the live manager listed and that the inventory has, by the ID of the node."""
    names = node_names(run, run.info_of(run.live_manager).get("nodes", ()))
    return {node_id: name for node_id, name in names.items() if name in run.names}
