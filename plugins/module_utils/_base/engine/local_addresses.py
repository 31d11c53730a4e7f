# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what decides the subnet of a new bridge, from the kernel and the Engine."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from ipaddress import IPv4Network
from typing import Any

from ..core.bridge_subnets import DOCKER0, GWBRIDGE, SMALLEST_SUMMARY, LocalAddresses, bound_address, ipv4, parse_pools
from ..core.errors import SwarmError
from ..kernel import host_network
from ..kernel.routes import MAIN, read_routes
from ..system.docker_process import DAEMON_FILE
from ..system.host import Host
from .client import SOCKET, Engine


def read_kernel() -> LocalAddresses:
    """Return the routes, the bridges and the SSH client of this host. Raises OSError."""
    connected = [str(server) for server in ipv4(host_network.nameservers())]
    routed = []
    for route in read_routes():
        # VPNs replace the default route with two halves
        if ":" in route.subnet or route.subnet.endswith(("/0", "/1")):
            continue
        if route.table == MAIN and not route.gateway:
            connected.append(route.subnet)
        elif IPv4Network(route.subnet).num_addresses < SMALLEST_SUMMARY:
            routed.append(route.subnet)
    bridges = sorted(host_network.interface_names() & {DOCKER0, GWBRIDGE})
    return LocalAddresses(_ssh_client(), connected, routed, bridges, default_binding=_default_binding())


def _default_binding() -> str:
    """The API does not show default-network-opts. The role engine reports a file that is not valid."""
    with suppress(SwarmError, ValueError, LookupError, TypeError, AttributeError):
        return bound_address(json.loads(Host().read(DAEMON_FILE) or "{}")["default-network-opts"]["bridge"])
    return ""


def _ssh_client() -> str:
    client = (Host().ssh_connection() or "").partition(" ")[0].removeprefix("::ffff:")
    return client if ipv4([client]) else ""


def read_local_addresses(engine: Engine | None, given: Mapping[str, Any] | None = None, docker_host: str = SOCKET) -> LocalAddresses:
    """Return the addresses of this host, with those that the controller has `given`.

    Nothing is known about the host of a remote Engine.
    """
    if not docker_host.startswith("unix:"):
        return LocalAddresses()
    given = given or {}
    found = replace(read_kernel(), **given)
    if engine is None or not found.remote:
        return found
    connected, bridges = list(found.connected), set(found.bridges)
    for network in engine.get("/networks", {"filters": {"scope": ["local"]}}) or ():
        # a macvlan network has no route
        connected += [pool.get("Subnet", "") for pool in network["IPAM"].get("Config") or ()]
        bridges |= {network["Name"]} & {GWBRIDGE}
    pools = given.get("pools") or parse_pools(engine.get("/info").get("DefaultAddressPools"))
    return replace(found, connected=connected, bridges=sorted(bridges), pools=pools)
