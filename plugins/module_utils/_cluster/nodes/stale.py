# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stale nodes: Docker keeps the node of a host that left, also after this host or its replacement joined as another node.

The nodes are those that `cluster_info` returns. A machine that is only switched off can share a hostname, or the address of a NAT.
So no run removes or changes a node because it is stale.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from ..._base.core.table import Document

MANAGER_ADDRESS = "_manager_address"
"""The advertised address of a manager, if its connections come from another one."""


def own_address(node: Document) -> str:
    """Return the address of a node. `address` is the source of its connections, after NAT (moby/moby#35437)."""
    return str(node.get(MANAGER_ADDRESS) or node["address"])


def stale_nodes(nodes: Sequence[Document], in_use: Collection[str] = ()) -> dict[str, str]:
    """Return the ID of each stale node with that of its successor. `in_use` are the IDs that hosts report as their own."""
    ready = [node for node in nodes if node.get("state") == "ready"]
    stale = {}
    for node in nodes:
        if node.get("state") == "ready" or node["id"] in in_use:
            continue
        successor = _successor(node, ready)
        if successor:
            stale[node["id"]] = successor
    return stale


def _successor(node: Document, ready: Sequence[Document]) -> str:
    """Return the ready node with this address or hostname. One that several ready nodes share identifies no machine."""
    address = own_address(node)
    same_address = {other["id"] for other in ready if address and own_address(other) == address}
    same_hostname = {other["id"] for other in ready if other["hostname"] == node["hostname"]}
    same_source = {other["id"] for other in ready if other["address"] == node["address"]}
    matches = [same_source & same_hostname]
    # after an election, the state of a live node is unknown for some seconds
    if node.get("state") == "down":
        matches += [same_address, same_hostname]
    return next((str(min(ids)) for ids in matches if len(ids) == 1), "")


def rejoined_nodes(nodes: Sequence[Document], successors: Mapping[str, str]) -> dict[str, str]:
    """Return those of the `stale_nodes` that have both the hostname and the address of their successor."""
    hosts = {node["id"]: (node["hostname"], node["address"]) for node in nodes}
    return {old: new for old, new in successors.items() if hosts[old] == hosts[new]}


def with_left_nodes_down(nodes: Sequence[Document], advertised: Mapping[str, str]) -> list[Document]:
    """A node stays ready for three heartbeats after its host left. `advertised` has the address that each host reports, by its ID."""
    machines = {(node["hostname"], advertised[node["id"]]) for node in nodes if node["id"] in advertised}
    left = {node["id"] for node in nodes if (node["hostname"], node["address"]) in machines} - advertised.keys()
    return [{**node, "state": "down"} if node["id"] in left else node for node in nodes]


def without_stale(nodes: Sequence[Document]) -> list[Document]:
    """Return the nodes that are up, or can return."""
    stale = stale_nodes(nodes)
    return [node for node in nodes if node["id"] not in stale]


def stale_name(hostname: str, node_id: str) -> str:
    """Return what messages call a stale node. Its hostname alone can mean a live one."""
    return f"{hostname} (old node {node_id})"


def with_stale_names(nodes: Sequence[Document]) -> list[Document]:
    """Return the nodes for a table, in which the hostname of a stale one has its ID."""
    names = {node["id"]: node["hostname"] for node in nodes}
    for node_id in stale_nodes(nodes):
        names[node_id] = stale_name(names[node_id], node_id)
    return [{**node, "hostname": names[node["id"]]} for node in nodes]


def removal_advice(node_id: str) -> str:
    """Return the fix for a stale node."""
    return f"Remove the old node with the playbook remove_node (removal_node={node_id})"
