# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the kernel which routes it uses for the packets of the host. Sends nothing."""

from __future__ import annotations

import socket
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict
from ipaddress import IPv4Address, IPv4Network

from ..._base.kernel.routes import UNICAST, all_routes, route_to, table_name
from ..._base.kernel.routing import KINDS
from .chosen_routes import ChosenRoute

REJECTING = ("blackhole", "unreachable", "prohibit")


def read_chosen_routes(addresses: Iterable[str]) -> dict[str, dict[str, str]]:
    """Return the route to each IPv4 address of another host, if there is one."""
    names = dict(socket.if_nameindex())
    entries = [(IPv4Network(route.subnet), route) for route in all_routes(socket.AF_INET)]
    entries.sort(key=lambda entry: (-entry[0].prefixlen, entry[1].metric))
    found = {}
    for address in addresses:
        with suppress(ValueError):
            parsed = IPv4Address(address)
            # the answer has the table and the next hop, but not the entry
            used = route_to(address)
            for route in (route for subnet, route in entries if parsed in subnet):
                table = table_name(route.table)
                if used is None and KINDS.get(route.kind) in REJECTING:
                    found[address] = ChosenRoute(route.subnet, table=table, rejects=KINDS[route.kind])
                    break
                if used and used.kind == UNICAST and used.table == route.table:
                    found[address] = ChosenRoute(route.subnet, names.get(used.interface_index, ""), used.gateway, table)
                    break
    return {address: asdict(route) for address, route in found.items()}
