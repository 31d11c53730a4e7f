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
MESSAGE = struct.Struct("=BBxxBBxBI")
"""struct rtmsg: the family, the prefix length, the table, the protocol, the type and the flags. A rule has its action as the type."""
NEXT_HOP = struct.Struct("=Hxxi")
"""struct rtnexthop: its length with its attributes, and the index of the interface."""
DESTINATION, INTERFACE, GATEWAY, PRIORITY, SOURCE, METRICS, MULTIPATH, CACHE_INFO, TABLE = 1, 4, 5, 6, 7, 8, 9, 12, 15
VIA = 18
"""RTA_VIA: two bytes with a family, and a gateway of it. Unnumbered BGP routes IPv4 through IPv6 gateways."""
MTU, ADVMSS = 2, 8
"""Inside of METRICS."""
EXPIRES = slice(8, 12)
"""rta_expires, inside of CACHE_INFO."""
UNICAST = 1
"""RTN_UNICAST. Other routes are addresses of the host, or reject packets."""
LOOKUP = 1
"""FR_ACT_TO_TBL, the action of a rule that names a table."""
LOOKUP_TABLE = 0x1000
"""RTM_F_LOOKUP_TABLE. Without it, the answer for an IPv4 address always names the main table."""
FIB_MATCH = 0x2000
"""RTM_F_FIB_MATCH: the answer is the entry of the table."""
SENDER, INCOMING, MARK, PROTOCOL, SOURCE_PORT, PORT = 2, 3, 16, 27, 28, 29


class Route(NamedTuple):
    """A route, with the interface of its first next hop. `mtu` is 0 unless it is configured."""

    subnet: str
    interface_index: int
    gateways: tuple[str, ...]
    """One for each next hop, "" if that reaches the subnet directly."""
    table: int
    mtu: int
    kind: int
    protocol: int
    source: str
    metric: int
    advmss: int

    @property
    def gateway(self) -> str:
        """Return the gateway of the first next hop."""
        return self.gateways[0]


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
        found += [route for route in all_routes(family) if route.kind == UNICAST and route.table in tables]
    return sorted(found, key=lambda route: route.table != MAIN)


def all_routes(family: int) -> list[Route]:
    """Return the routes of all tables and types. Raises OSError."""
    return [_parse(message) for message in _messages(GET_ROUTE, family)]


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
    return _ask(MESSAGE.pack(family, 8 * len(packed), 0, 0, 0, flags) + _attribute(DESTINATION, packed))


def route_of(protocol: int, sender: tuple[str, int], receiver: tuple[str, int], incoming: int, mark: int) -> Route | None:
    """Return the route of a packet that arrives on an interface, or that the host sends (0). Sends nothing.

    None if the kernel would drop the packet, also because of rp_filter. Raises OSError.
    """
    family, flags = (socket.AF_INET6, 0) if ":" in receiver[0] else (socket.AF_INET, LOOKUP_TABLE)
    values = {
        SENDER: socket.inet_pton(family, sender[0]),
        SOURCE_PORT: sender[1].to_bytes(2, "big"),
        DESTINATION: socket.inet_pton(family, receiver[0]),
        PORT: receiver[1].to_bytes(2, "big"),
        PROTOCOL: bytes([protocol]),
        INCOMING: struct.pack("=I", incoming),
        MARK: struct.pack("=I", mark),
    }
    header = MESSAGE.pack(family, 8 * len(values[DESTINATION]), 0, 0, 0, flags | FIB_MATCH)
    return _ask(header + b"".join(_attribute(kind, value) for kind, value in values.items()))


def _ask(body: bytes) -> Route | None:
    with _open(ROUTE) as kernel:
        kernel.send(HEADER.pack(HEADER.size + len(body), GET_ROUTE, REQUEST, 1, 0) + body)
        answer = kernel.recv(BUFFER)
    length, kind, _flags, _sequence, _port = HEADER.unpack_from(answer)
    return None if kind == ERROR else _parse(answer[HEADER.size : length])


def _messages(request: int, family: int) -> list[bytes]:
    """Return the routes or the rules of a family. A kernel without it answers for all others."""
    messages = _dump(ROUTE, request, MESSAGE.pack(family, 0, 0, 0, 0, 0))
    return [message for message in messages if message[0] == family]


def _tables_of_rules(family: int) -> list[int]:
    try:
        rules = _messages(GET_RULE, family)
    except OSError:
        # the kernel has no policy routing
        return []
    tables = []
    for rule in rules:
        *_others, action, _flags = MESSAGE.unpack_from(rule)
        if action == LOOKUP:
            tables.append(_number(_attributes(rule[MESSAGE.size :]).get(TABLE)))
    return tables


def _parse(message: bytes) -> Route:
    family, prefix, table, protocol, kind, _flags = MESSAGE.unpack_from(message)
    values = _attributes(message[MESSAGE.size :])
    destination = _address(values[DESTINATION]) if DESTINATION in values else FAMILIES[family]
    indexes, gateways = zip(*_next_hops(values))
    return Route(
        subnet=f"{destination}/{prefix}",
        interface_index=indexes[0],
        gateways=gateways,
        table=_number(values.get(TABLE)) or table,
        mtu=_configured_mtu(values),
        kind=kind,
        protocol=protocol,
        source=_address(values[SOURCE]) if SOURCE in values else "",
        metric=_number(values.get(PRIORITY)),
        advmss=_number(_attributes(values.get(METRICS, b"")).get(ADVMSS)),
    )


def _next_hops(values: dict[int, bytes]) -> list[tuple[int, str]]:
    """Return the index of the interface and the gateway of each next hop."""
    hops = []
    rest = values.get(MULTIPATH, b"")
    while rest:
        length, index = NEXT_HOP.unpack_from(rest)
        hops.append((index, _gateway(_attributes(rest[NEXT_HOP.size : length]))))
        rest = rest[length:]
    return hops or [(_number(values.get(INTERFACE)), _gateway(values))]


def _gateway(hop: dict[int, bytes]) -> str:
    packed = hop.get(GATEWAY) or hop.get(VIA, b"")[2:]
    return _address(packed) if packed else ""


def _configured_mtu(values: dict[int, bytes]) -> int:
    """Return a route's configured MTU, or 0. A learned one expires, so two reads would not agree."""
    if _number(values.get(CACHE_INFO, b"")[EXPIRES]):
        return 0
    return _number(_attributes(values.get(METRICS, b"")).get(MTU))
