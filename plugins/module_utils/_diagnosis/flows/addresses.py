# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The clients of a published port at one address of the host, for IPv6 and for `trace`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_address, ip_network

from ..._firewall.rules.model import Published
from .clients import SOMEWHERE
from .model import LISTED, OUTSIDE, TRACED, Flow
from .routes import MAIN, Routing

SOMEWHERE_IN_IPV6 = ("2001:db8::1", "2a00::1")
"""As for IPv4: nothing is sent to them, and lists of bogons have the first one (RFC 3849)."""


class Addresses:
    """The addresses of one family to which other hosts can connect. `of_ipv4` are the interfaces with an IPv4 default route."""

    def __init__(self, routing: Routing, of_ipv4: Sequence[str]) -> None:
        self._routing = routing
        self._somewhere = SOMEWHERE_IN_IPV6 if routing.is_ipv6 else SOMEWHERE
        self.all = [
            address
            for address, interface in routing.addresses.items()
            if not (ip_address(address).is_loopback or ip_address(address).is_link_local or interface in routing.networks)
        ]
        with_address = [name for name in of_ipv4 if self._first_on(name)]
        self._uplink = self._entrance(self._somewhere[0]) or next(filter(routing.ignores_routers, with_address), "")

    def expected(self, port: Flow, limit: Published | None) -> Iterator[list[Flow]]:
        """Yield the flows of each source of a limit, or of the clients behind the default route."""
        for source, clients in self._clients(limit):
            interface = self._entrance(clients[0]) or self._uplink
            address = self._first_on(interface)
            if address:
                yield _flows(replace(port, kind=LISTED if limit else OUTSIDE, sources=source), clients, address, interface)

    def traced(self, port: Flow, limit: Published | None) -> Iterator[list[Flow]]:
        """Yield the flows of one client for each address: a listed one, one behind the default route, or else one in its subnet."""
        source, usual = next(self._clients(limit), ("", self._somewhere))
        for address in self.all:
            interface = self._routing.addresses[address]
            subnet = min(own for own in self._routing.links[interface]["addresses"] if own.startswith(f"{address}/"))
            clients = usual if source or interface == self._uplink else self._samples(subnet) or usual
            yield _flows(replace(port, kind=TRACED, sources=source), clients, address, self._entrance(clients[0]) or interface)

    def _clients(self, limit: Published | None) -> Iterator[tuple[str, Sequence[str]]]:
        for source in limit.sources[6 if self._routing.is_ipv6 else 4] if limit else ["::/0"]:
            if source.endswith("/0"):
                yield "", self._somewhere
            elif clients := self._samples(source):
                yield source, clients

    def _samples(self, source: str) -> list[str]:
        subnet = ip_network(source, strict=False)
        samples = dict.fromkeys(str(subnet[subnet.num_addresses * sixths // 6]) for sixths in (3, 1))
        return [sample for sample in samples if sample not in self._routing.addresses and not self._routing.bridge_of(sample)[0]]

    def _entrance(self, client: str) -> str:
        """Return the interface on which a client arrives. A VPN for all addresses is not its way, if there is another."""
        routing = self._routing
        usable = [route for route in routing.covering(client) if not route.kind and not routing.is_dead_end(route.interface)]
        usable.sort(key=lambda route: (route.table != MAIN, route.length <= 3 and routing.is_tunnel(route.interface)))
        return usable[0].interface if usable else ""

    def _first_on(self, interface: str) -> str:
        return next((address for address in self.all if self._routing.addresses[address] == interface), "")


def _flows(port: Flow, clients: Sequence[str], address: str, interface: str) -> list[Flow]:
    # the IPv6 addresses of the containers are not known
    flow = replace(port, destination=address, incoming=interface, receivers=() if ":" in address else port.receivers)
    return [replace(flow, source=client) for client in clients]
