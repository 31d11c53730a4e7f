# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the routes of the network namespace of this thread, and asks its kernel for the route of a packet."""

from __future__ import annotations

import socket
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from ipaddress import IPv4Address

from ..._base.core.errors import MissingLibrary
from ..._base.core.table import Document
from ..._base.kernel import netlink, routes, routing
from ..._firewall.ruleset.packet import Packet
from ..._hosts.settings.read import read_parameter
from .routes import Routing, RoutingRule, TableEntry

NUMBERS = {"tcp": socket.IPPROTO_TCP, "udp": socket.IPPROTO_UDP}
ANY_SOURCE = "0.0.0.0"


def read_routing(networks: Mapping[str, str], containers: Sequence[str] = (), is_ipv6: bool = False) -> Routing:
    """`networks` are those of Docker by their bridge. Raises OSError."""
    links = netlink.links()
    family, folder = (socket.AF_INET6, "ipv6") if is_ipv6 else (socket.AF_INET, "ipv4")
    indexes = {name: link["index"] for name, link in links.items()}
    names = {index: name for name, index in indexes.items()}

    def ask(packet: Packet) -> TableEntry | None:
        sender = (packet.source, packet.source_port or 0)
        receiver = (packet.destination, packet.port or 0)
        incoming = indexes.get(packet.incoming or "", 0)
        found = routes.route_of(NUMBERS[packet.protocol], sender, receiver, incoming, packet.mark or 0)
        return _route(found, names) if found else None

    def setting(interface: str, name: str) -> int:
        return int(read_parameter(f"net/{folder}/conf/{interface}/{name}") or 0)

    rules = []
    # the kernel still applies the rules, and only their names are missing
    with suppress(MissingLibrary):
        rules = [RoutingRule(*rule) for rule in routing.rules(family)]
    entries = [_route(route, names) for route in routes.all_routes(family)]
    return Routing(links, entries, rules, networks, ask, setting, containers, is_ipv6)


def read_routes_to(addresses: Iterable[str], protocol: str, port: int) -> dict[str, Document]:
    """Return the route of the host's own packets to each IPv4 address of another host, if there is one. Raises OSError."""
    tables = read_routing({})
    found: dict[str, Document] = {}
    for address in filter(_is_ipv4, addresses):
        packet = Packet(protocol, port, ANY_SOURCE, address, mark=0)
        route = tables.explain(packet, tables.ask(packet)).route
        if route and (route.rejects or not route.kind):
            found[address] = route._asdict()
    return found


def _is_ipv4(text: str) -> bool:
    try:
        IPv4Address(text)
    except ValueError:
        return False
    return True


def _route(route: routes.Route, names: Mapping[int, str]) -> TableEntry:
    return TableEntry(
        text=routing.described(route, names),
        subnet=route.subnet,
        table=routes.table_name(route.table),
        kind=routing.KINDS.get(route.kind, ""),
        interface=names.get(route.interface_index, ""),
        gateways=route.gateways,
        metric=route.metric,
        protocol=route.protocol,
    )
