# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads docker_gwbridge, its users, and the subnets that it must not overlap."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from ipaddress import ip_network
from typing import Any

from ..._base.core.bridge_subnets import bridge_interface
from ..._base.core.docker_names import is_balancer
from ..._base.core.item import Item
from ..._base.engine.client import Engine
from ..._base.kernel.host_network import interface_names, routes
from ..._base.system.host import Host
from ..._cluster.membership.read import own_membership
from ..._cluster.nodes.model import manager, reachable
from ..._cluster.nodes.read import list_nodes
from ..._hosts.daemon.read_saved_availability import read_saved_availability
from ..definitions.address_plan import DEFAULT_ROUTE_PREFIX
from ..definitions.model import TASK_LABEL, read_network, subnets_of
from ..definitions.read_overlays import container_name
from .plan import NAME, RESTART_MARKER, GatewayBridge


def read_bridge(engine: Engine, host: Host) -> GatewayBridge:
    """Read docker_gwbridge of this host. Raises SwarmError."""
    membership = own_membership(engine)
    networks = [read_network(document) for document in engine.get("/networks") or ()]
    listed = next((item for item in networks if item.name == NAME), None)
    bridge = read_network(engine.get(f"/networks/{listed.id}")) if listed else None
    connected: Mapping[str, Any] = (bridge.document.get("Containers") or {}) if bridge else {}
    running = engine.get("/containers/json") or ()
    managers = [node for node in list_nodes(engine) if manager(node)] if membership.live_manager else []
    names = {key: str((endpoint or {}).get("Name") or key) for key, endpoint in connected.items()}
    mesh = next((name for key, name in names.items() if is_balancer(key)), "")
    endpoints = [name for name in names.values() if name != mesh]
    standalone = [container for container in running if TASK_LABEL not in (container.get("Labels") or {})]
    return GatewayBridge(
        network=bridge,
        membership=membership,
        endpoints=tuple(sorted(endpoints)),
        mesh=mesh,
        containers=tuple(sorted(map(container_name, running))),
        managers={node.id: reachable(node) for node in managers},
        used_subnets={**_network_subnets(networks), **_route_subnets(bridge_interface(listed.document) if listed else NAME)},
        needs_restart=os.path.exists(RESTART_MARKER),
        saved_availability=read_saved_availability(host).of(membership.node_id),
        standalone=tuple(sorted(map(container_name, standalone))),
        is_lost=_is_lost(engine, listed),
    )


def has_lost_bridge(engine: Engine) -> bool:
    """Return whether the Engine lists docker_gwbridge, although the host has no such interface."""
    networks = map(read_network, engine.get("/networks", {"filters": {"driver": ["bridge"]}}) or ())
    return _is_lost(engine, next((item for item in networks if item.name == NAME), None))


def _is_lost(engine: Engine, bridge: Item | None) -> bool:
    if bridge is None or not engine.on_this_host:
        return False
    return bridge_interface(bridge.document) not in interface_names()


def _network_subnets(networks: Sequence[Item]) -> dict[str, tuple[str, ...]]:
    return {f"network {item.name}": subnets_of(item) for item in networks if item.name != NAME}


def _route_subnets(own: str) -> dict[str, tuple[str, ...]]:
    """Return the IPv4 routes of the host, without default routes (VPNs use two halves) and those of docker_gwbridge itself."""
    found: dict[str, tuple[str, ...]] = {}
    for subnet, interface in routes():
        network = ip_network(subnet)
        if network.version == 4 and network.prefixlen > DEFAULT_ROUTE_PREFIX and interface != own:
            found[f"route on {interface}"] = (*found.get(f"route on {interface}", ()), subnet)
    return found
