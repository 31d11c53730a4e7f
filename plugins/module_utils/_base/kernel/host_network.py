# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host's interfaces, addresses, routes, nameservers and MTUs. Each function raises OSError if the kernel does not show them."""

from __future__ import annotations

import ipaddress
import socket
from contextlib import suppress
from pathlib import Path

from . import netlink
from .routes import MAIN, read_routes

# systemd-resolved writes its own address to the first file. The second has the real nameservers, and Docker then reads it, too.
_RESOLVERS = (Path("/etc/resolv.conf"), Path("/run/systemd/resolve/resolv.conf"))
_VXLAN_PORT = 4789
IP_MTU = 14


def interfaces() -> dict[str, tuple[str, ...]]:
    """Return each interface's addresses."""
    return {name: tuple(cidr.partition("/")[0] for cidr in link["addresses"]) for name, link in netlink.links().items()}


def addresses() -> list[str]:
    """Return the host's addresses, IPv4 first."""
    return sorted(dict.fromkeys(address for own in interfaces().values() for address in own), key=lambda address: ":" in address)


def is_here(address: str) -> bool | None:
    """Return whether an interface has this address; None if the kernel does not show them.

    Other ways are not reliable: bind() depends on ip_nonlocal_bind, and a route lookup returns only the first address of an interface.
    """
    try:
        return ipaddress.ip_address(address) in map(ipaddress.ip_address, addresses())
    except OSError:
        return None


def source_and_mtu(address: str, port: int) -> tuple[str, int]:
    """Return the source address and MTU (0 for IPv6) of UDP to an address. Sends nothing."""
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as sender:
        sender.connect((address, port))
        return sender.getsockname()[0], sender.getsockopt(socket.IPPROTO_IP, IP_MTU) if sender.family == socket.AF_INET else 0


def source_address(address: str) -> str:
    """Return the source address of VXLAN to an address, "" without a route."""
    with suppress(OSError):
        return source_and_mtu(address, _VXLAN_PORT)[0]
    return ""


def interface_names() -> frozenset[str]:
    return frozenset(name for _index, name in socket.if_nameindex())


def interface_of(address: str) -> str:
    """Return the interface whose first IPv4 address this is, or ""."""
    return next((name for name, own in interfaces().items() if own[:1] == (address,) and ":" not in address), "")


def routes() -> list[tuple[str, str]]:
    """Return each route's destination and interface, except for routes that reject (blackhole)."""
    names = dict(socket.if_nameindex())
    found = [(route.subnet, names.get(route.interface_index, "")) for route in read_routes()]
    # every interface has a link-local and a multicast route
    return [(subnet, interface) for subnet, interface in dict.fromkeys(found) if not subnet.startswith(("fe80:", "ff00:"))]


def gateways() -> dict[str, str]:
    """Return the gateway of each IPv4 route in this thread's main table, by subnet: "" without an IPv4 gateway."""
    found: dict[str, str] = {}
    for route in read_routes():
        if route.table == MAIN and ":" not in route.subnet:
            found.setdefault(route.subnet, "" if ":" in route.gateway else route.gateway)
    return found


def nameservers() -> list[str]:
    words = [line.split() for file in _RESOLVERS for line in _lines(file)]
    # an IPv6 address can end with its interface (fe80::1%eth0)
    return list(dict.fromkeys(row[1].partition("%")[0] for row in words if len(row) > 1 and row[0] == "nameserver"))


def mtus() -> dict[str, int]:
    """Return each interface's MTU."""
    return {name: link["mtu"] for name, link in sorted(netlink.links().items())}


def _lines(file: Path) -> list[str]:
    """Return a file's lines; none if it is missing."""
    try:
        return file.read_text(errors="replace").splitlines()
    except OSError:
        return []
