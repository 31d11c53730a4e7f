# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the addresses of one host, which networks of the swarm must not overlap."""

from __future__ import annotations

import socket
from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.bridge_subnets import GWBRIDGE, bridge_interface, mesh_address
from ..._base.core.context import Context
from ..._base.core.values import host_part
from ..._base.engine.client import Engine
from ..._base.engine.local_addresses import read_local_addresses
from ..._base.kernel import host_network
from ..._base.kernel.routes import paths
from .address_plan import HostAddresses
from .model import read_network, subnets_of


def host_addresses(engine: Engine | None) -> dict[str, Any]:
    """Return the routes, addresses, nameservers and MTUs of the host, and the bridge networks of its Engine."""
    bridges = engine.get("/networks", {"filters": {"driver": ["bridge"]}}) if engine else ()
    routes = [{"subnet": subnet, "interface": interface} for subnet, interface in host_network.routes()]
    # the pools of the Engine only decide about a new docker_gwbridge
    has_gwbridge = any(bridge["Name"] == GWBRIDGE for bridge in bridges or ())
    local = read_local_addresses(None if has_gwbridge else engine)
    return {
        "_local": asdict(local),
        "_mesh_address": mesh_address(bridges or ()),
        "routes": routes,
        "addresses": host_network.addresses(),
        "nameservers": host_network.nameservers(),
        "mtus": host_network.mtus(),
        "_interfaces": {name: list(own) for name, own in host_network.interfaces().items() if own},
        "networks": [_show_bridge(bridge) for bridge in bridges or ()],
    }


def with_own_host(hosts: HostAddresses, params: Mapping[str, Any], engine: Engine | None = None) -> HostAddresses:
    """Add what only the host of a module knows, such as its SSH client. Only bridges need the `engine`."""
    given = Context.of(params).site.get("local")
    return replace(hosts, local=read_local_addresses(engine, given, params["docker_host"]))


def _show_bridge(network: Mapping[str, Any]) -> dict[str, Any]:
    return {"name": str(network["Name"]), "subnets": list(subnets_of(read_network(network))), "interface": bridge_interface(network)}


def peer_paths(report: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the interfaces and MTUs of the kernel's routes to the nodes in a result of cluster_info, each with these `peers`."""
    peers = {*report.get("overlays", {}).get("peers", ()), *map(host_part, report["membership"]["managers"])}
    peers.update(node["address"] for node in report.get("nodes", ()) if node["address"])
    found: dict[tuple[str, int], list[str]] = {}
    for peer, path in paths(sorted(peers)).items():
        found.setdefault((path.interface, path.mtu), []).append(peer)
    return [{"interface": interface, "mtu": mtu, "peers": addresses} for (interface, mtu), addresses in found.items()]


def name_addresses(name: str) -> list[str]:
    """Return the addresses that a name has for this host. None for an alias of ssh, which only the controller knows."""
    try:
        return sorted({str(found[4][0]) for found in socket.getaddrinfo(name, None)})
    except (OSError, UnicodeError):
        return []
