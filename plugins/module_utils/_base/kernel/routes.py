# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the routes, and the way to an address, which can be a tunnel. Each function reads the network namespace of its thread.

Each run reads these on each host, also on one without pyroute2, whose import would take a third of the module's time. The structures are
in linux/rtnetlink.h and linux/fib_rules.h.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Iterable
from typing import NamedTuple

from .netlink import BUFFER, ERROR, HEADER, REQUEST, ROUTE, _address, _attribute, _attributes, _dump, _number, _open, links

FAMILIES = {socket.AF_INET: "0.0.0.0", socket.AF_INET6: "::"}
TABLES = {253: "default", 254: "main", 255: "local"}
MAIN = 254
GET_ROUTE, GET_RULE = 26, 34
MESSAGE = struct.Struct("=BBxxBxxBI")
"""struct rtmsg: the family, the length of the prefix, the table, the type and the flags. A rule has its action in place of the type."""
NEXT_HOP = struct.Struct("=Hxxi")
"""struct rtnexthop: its length with its attributes, and the index of the interface."""
DESTINATION, INTERFACE, GATEWAY, METRICS, MULTIPATH, CACHE_INFO, TABLE = 1, 4, 5, 8, 9, 12, 15
MTU = 2
"""RTAX_MTU, inside of METRICS."""
EXPIRES = slice(8, 12)
"""rta_expires, inside of CACHE_INFO."""
UNICAST = 1
"""RTN_UNICAST. Other routes are addresses of the host, or reject packets."""
LOOKUP = 1
"""FR_ACT_TO_TBL, the action of a rule that names a table."""
LOOKUP_TABLE = 0x1000
"""RTM_F_LOOKUP_TABLE. Without it, the answer for an IPv4 address always names the main table."""


class Route(NamedTuple):
    """A route with its first next hop. `gateway` is empty if the subnet is reached directly. `mtu` is 0 unless it is configured."""

    subnet: str
    interface_index: int
    gateway: str
    table: int
    mtu: int


class Path(NamedTuple):
    """How packets leave the host. `mtu` is that of the route, else of the interface. `kind` is its type, such as wireguard or tun."""

    interface: str
    mtu: int
    table: str
    kind: str


def table_name(number: int) -> str:
    """Return a table as `ip route` names it."""
    return TABLES.get(number, str(number))


def read_routes() -> list[Route]:
    """Return the routes of the main table, then of those that a rule looks up. wg-quick and Tailscale have their own. Raises OSError."""
    found = []
    for family in FAMILIES:
        tables = {MAIN, *_tables_of_rules(family)}
        for message in _messages(GET_ROUTE, family, UNICAST):
            route = _parse(message)
            if route.table in tables:
                found.append(route)
    return sorted(found, key=lambda route: route.table != MAIN)


def paths(addresses: Iterable[str]) -> dict[str, Path]:
    """Return the kernel's path to each address that has a route. Raises OSError."""
    by_index = {link["index"]: (name, link) for name, link in links().items()}
    found = {}
    for address in addresses:
        route = route_to(address)
        if route and route.interface_index in by_index:
            name, link = by_index[route.interface_index]
            mtu = min(route.mtu or link["mtu"], link["mtu"])
            found[address] = Path(name, mtu, table_name(route.table), link["kind"])
    return found


def route_to(address: str) -> Route | None:
    """Return the route that the kernel chooses (`ip route get`); None without one, and for a name. Raises OSError."""
    family, flags = (socket.AF_INET6, 0) if ":" in address else (socket.AF_INET, LOOKUP_TABLE)
    try:
        packed = socket.inet_pton(family, address)
    except OSError:
        return None
    body = MESSAGE.pack(family, 8 * len(packed), 0, 0, flags) + _attribute(DESTINATION, packed)
    with _open(ROUTE) as kernel:
        kernel.send(HEADER.pack(HEADER.size + len(body), GET_ROUTE, REQUEST, 1, 0) + body)
        answer = kernel.recv(BUFFER)
    length, kind, _flags, _sequence, _port = HEADER.unpack_from(answer)
    return None if kind == ERROR else _parse(answer[HEADER.size : length])


def _messages(request: int, family: int, kind: int) -> list[bytes]:
    """Return the routes of one type, or the rules with one action. A kernel without the family answers for all others."""
    found = []
    for message in _dump(ROUTE, request, MESSAGE.pack(family, 0, 0, 0, 0)):
        own_family, _prefix, _table, own_kind, _flags = MESSAGE.unpack_from(message)
        if (own_family, own_kind) == (family, kind):
            found.append(message)
    return found


def _tables_of_rules(family: int) -> list[int]:
    try:
        rules = _messages(GET_RULE, family, LOOKUP)
    except OSError:
        # the kernel has no policy routing
        return []
    return [_number(_attributes(rule[MESSAGE.size :]).get(TABLE)) for rule in rules]


def _parse(message: bytes) -> Route:
    family, prefix, table, _kind, _flags = MESSAGE.unpack_from(message)
    values = _attributes(message[MESSAGE.size :])
    destination = _address(values[DESTINATION]) if DESTINATION in values else FAMILIES[family]
    index, hop = _number(values.get(INTERFACE)), values
    if MULTIPATH in values:
        length, index = NEXT_HOP.unpack_from(values[MULTIPATH])
        hop = _attributes(values[MULTIPATH][NEXT_HOP.size : length])
    gateway = _address(hop[GATEWAY]) if GATEWAY in hop else ""
    return Route(f"{destination}/{prefix}", index, gateway, _number(values.get(TABLE)) or table, _configured_mtu(values))


def _configured_mtu(values: dict[int, bytes]) -> int:
    """Return a route's configured MTU, or 0. A learned one expires, so two reads would not agree."""
    if _number(values.get(CACHE_INFO, b"")[EXPIRES]):
        return 0
    return _number(_attributes(values.get(METRICS, b"")).get(MTU))
