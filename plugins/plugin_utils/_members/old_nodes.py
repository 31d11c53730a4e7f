# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes that hosts were before a new installation, or before they left without a removal."""

from collections.abc import Sequence

from ...module_utils._base.core.table import Document
from ...module_utils._cluster.membership.addresses import resolved
from ...module_utils._cluster.nodes.stale import own_address, stale_nodes
from .reported import ReportedCluster, ReportedHost


def successors(cluster: ReportedCluster) -> dict[str, str]:
    """Return the ID of each stale node with that of its successor."""
    return stale_nodes(cluster.nodes, {host.membership.node_id for host in cluster.hosts if host.member})


def old_managers(cluster: ReportedCluster, by_hostname: bool = True) -> dict[str, str]:
    """Return the IDs of such nodes that still count for the majority, each with its host.

    Hostnames are not unique, so one can also belong to a manager that is only switched off.
    After a forced new cluster, the old managers have no reachability, and do not count.
    """
    lost = [node for node in cluster.nodes if node["role"] == "manager" and node.get("reachability") == "unreachable"]
    return _hosts_of(lost, cluster, by_hostname)


def managers_without_vote(cluster: ReportedCluster) -> dict[str, str]:
    """Return the IDs of such nodes that were managers before a forced new cluster, each with its host."""
    lost = [node for node in cluster.nodes if has_lost_vote(node)]
    return _hosts_of(lost, cluster, by_hostname=True)


def has_lost_vote(node: Document) -> bool:
    """Return whether a node was a manager before a forced new cluster, and has not joined that."""
    return bool(node.get("reachability") == "" and node["role"] == "manager" and node["state"] != "ready")


def _hosts_of(nodes: Sequence[Document], cluster: ReportedCluster, by_hostname: bool) -> dict[str, str]:
    current = {host.membership.node_id for host in cluster.hosts if host.member}
    # a host in any other state can still be its old node
    hosts = [host for host in cluster.hosts if not host.member or host.membership.node_id in cluster.ids]
    found = {}
    for node in nodes:
        if node["id"] in current:
            continue
        same = [host for host in hosts if _address(host) == own_address(node)]
        if not same and by_hostname:
            same = [host for host in hosts if host.membership.hostname == node["hostname"]]
        if len(same) == 1:
            found[str(node["id"])] = same[0].name
    return found


def _address(host: ReportedHost) -> str:
    return host.membership.node_addr or resolved(host.requested.advertise_addr or "", host.interfaces)
