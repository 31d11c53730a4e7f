# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes that hosts were before a new installation, or before they left without a removal."""

from __future__ import annotations

from ...module_utils._base.core.table import Document
from ...module_utils._cluster.membership.addresses import resolved
from .reported import Cluster, ReportedHost


def old_managers(cluster: Cluster, by_hostname: bool = True) -> dict[str, str]:
    """Return the IDs of such nodes that still count for the majority, each with its host.

    Hostnames are not unique, so one can also belong to a manager that is only switched off.
    After a forced new cluster, the old managers have no reachability, and do not count.
    """
    current = {host.membership.node_id for host in cluster.hosts if host.member}
    # a host in any other state can still be its old node
    hosts = [host for host in cluster.hosts if not host.member or host.membership.node_id in cluster.ids]
    found = {}
    for node in cluster.nodes:
        if node["id"] in current or not _is_lost_manager(node):
            continue
        same = [host for host in hosts if _address(host) == node["address"]]
        if not same and by_hostname:
            same = [host for host in hosts if host.membership.hostname == node["hostname"]]
        if len(same) == 1:
            found[str(node["id"])] = same[0].name
    return found


def _is_lost_manager(node: Document) -> bool:
    return bool(node["role"] == "manager" and node.get("reachability") == "unreachable")


def _address(host: ReportedHost) -> str:
    return host.membership.node_addr or resolved(host.requested.advertise_addr or "", host.interfaces)
