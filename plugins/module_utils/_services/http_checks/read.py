# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the nodes, services and tasks that decide where the requests go."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.docker_names import balancer_name
from ..._base.core.table import Document
from ..._base.engine.balancers import find_balancers
from ..._base.engine.client import Engine
from ..._base.kernel.namespaces import has_namespace
from ..._cluster.nodes.model import WINDOWS, node_name, platform, ready
from ..._cluster.nodes.read import list_nodes, show_node
from .targets import Swarm, TargetNode, overlay_addresses


def read_swarm(engine: Engine, services: Sequence[Document]) -> Swarm:
    """Read the nodes and the tasks for these services, with three calls."""
    nodes = {}
    members = list_nodes(engine)
    for node in members:
        address = show_node(node)["address"]
        nodes[node.id] = TargetNode(node.id, node_name(node), address, ready(node), platform(node) != WINDOWS)
    tasks: dict[str, list[Document]] = {}
    own_node = engine.get("/info")["Swarm"]["NodeID"]
    networks: set[str] = set()
    own_networks: set[str] = set()
    # the successor of a failed task is "ready" during the restart delay
    for task in engine.get("/tasks", {"filters": {"desired-state": ["running", "ready"]}}) or ():
        tasks.setdefault(task.get("ServiceID", ""), []).append(task)
        networks.update(overlay_addresses(task))
        if task.get("NodeID") == own_node:
            own_networks.update(overlay_addresses(task))
    found = find_balancers([balancer_name(network) for network in own_networks])
    names = {network: balancer_name(network) for network in networks}
    local_networks = {network for network, name in names.items() if name in found or has_namespace(name)}
    return Swarm(own_node, nodes, services, tasks, local_networks, members=members)
