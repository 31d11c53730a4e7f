# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The clients for which a published port is followed, and the interface on which each arrives."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from ipaddress import IPv4Address, IPv4Network
from itertools import islice

from ..._base.core.bridge_subnets import GWBRIDGE
from ..._firewall.blocked import routed_part
from ..._firewall.rules.model import Published
from ..._firewall.ruleset.matches import Values, inside
from ..._firewall.ruleset.model import DENIED, Ruleset
from .model import LISTED, NODE, OUTSIDE, POSSIBLE, Flow
from .routes import MAIN, Routing, TableEntry

SOMEWHERE = ("192.0.2.1", "11.0.0.1")
"""Addresses behind the default route, to which nothing is sent. Lists of bogons have the first one (RFC 5737)."""
PRIVATE = ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
DOCKER_POOL = IPv4Network("172.16.0.0/12")
MAX_SINGLED_OUT = 3


class Clients:
    """The clients of the host with this `address`. `nodes` are those that test its ports."""

    def __init__(self, routing: Routing, ruleset: Ruleset, address: str, nodes: Sequence[str]) -> None:
        self._routing = routing
        self._ruleset = ruleset
        self._address = address
        self._nodes = nodes
        self._exceptions: dict[str, list[str]] = {}

    def of(self, port: Flow, limit: Published | None) -> Iterator[list[Flow]]:
        """Yield some flows for each client. If one of them passes, a ban has only hit the address of another."""
        sources = limit.sources[4] if limit else ()
        for source in sources:
            if not source.endswith("/0"):
                yield self._flows(port, LISTED, source, _samples(routed_part(source, self._routes)))
        is_open = not limit or "0.0.0.0/0" in sources
        if is_open:
            kind = LISTED if limit else OUTSIDE
            for interface in self.uplinks:
                yield [self._flow(port, kind, "", address, interface) for address in SOMEWHERE]
                kind = POSSIBLE
        own = self._routing.addresses.get(self._address, "")
        for node in self._nodes:
            yield [self._flow(port, NODE, node, node, self._entrance(node) or own)]
        for address in islice(self._singled_out(PRIVATE if is_open else sources), MAX_SINGLED_OUT):
            yield self._flows(port, POSSIBLE, address, [address])

    @cached_property
    def uplinks(self) -> list[str]:
        """The interfaces with a default route, from the usual one. A tunnel counts only if there is no other."""
        defaults = [route for route in self._usable(SOMEWHERE[0]) if not route.length]
        defaults.sort(key=lambda route: route.table != MAIN)
        names = list(dict.fromkeys(route.interface for route in defaults))
        return [name for name in names if not self._routing.is_tunnel(name)] or names[:1]

    @cached_property
    def _routes(self) -> list[tuple[str, str]]:
        return [(route.subnet, route.interface) for route in self._in_use(self._routing.routes)]

    def can_arrive(self, address: str, interface: str) -> bool:
        """Return whether any table has a route to a client through an interface."""
        return any(route.interface == interface for route in self._usable(address))

    def _flows(self, port: Flow, kind: str, sources: str, addresses: Sequence[str]) -> list[Flow]:
        entrances = {address: self._entrance(address) for address in addresses if not self._is_local(address, sources)}
        return [self._flow(port, kind, sources, address, interface) for address, interface in entrances.items() if interface]

    def _flow(self, port: Flow, kind: str, sources: str, address: str, interface: str) -> Flow:
        own = [candidate for candidate, name in self._routing.addresses.items() if name == interface]
        destination = own[0] if own and self._address not in own else self._address
        return replace(port, kind=kind, sources=sources, source=address, destination=destination, incoming=interface)

    def _is_local(self, address: str, sources: str) -> bool:
        """Return whether a source means the host or its containers. F204 is about clients in the subnet of docker_gwbridge."""
        bridge, own = self._routing.bridge_of(address)
        if address in self._routing.addresses or IPv4Address(address).is_loopback or self._routing.networks.get(bridge) == GWBRIDGE:
            return True
        if not bridge:
            return False
        subnet = IPv4Network(own, strict=False)
        return subnet.subnet_of(DOCKER_POOL) and subnet.subnet_of(IPv4Network(sources, strict=False))

    def _entrance(self, address: str) -> str:
        """Return the interface of a route for this very subnet, or else the uplink. Two /1 routes replace a default route."""
        specific = [route for route in self._usable(address) if route.length > 1]
        if specific:
            return min(specific, key=lambda route: route.table != MAIN).interface
        return next(iter(self.uplinks), "")

    def _usable(self, address: str) -> list[TableEntry]:
        return self._in_use(self._routing.covering(address))

    def _in_use(self, candidates: Iterable[TableEntry]) -> list[TableEntry]:
        tables = {MAIN, *(rule.table for rule in self._routing.rules)}
        routes = (route for route in candidates if route.table in tables and not route.kind)
        return [route for route in routes if not self._routing.is_dead_end(route.interface)]

    def _singled_out(self, sources: Sequence[str]) -> Iterator[str]:
        """Yield addresses among the sources that a ban or a route treats differently, as that of a load balancer."""
        for source in sources:
            if source not in self._exceptions:
                found = dict.fromkeys(self._exceptions_in(source))
                self._exceptions[source] = [address for address in found if address not in (source, *self._nodes)]
            yield from self._exceptions[source]

    def _exceptions_in(self, source: str) -> Iterator[str]:
        subnet = IPv4Network(source, strict=False)
        for values in self._bans:
            for number in values.starts_between(int(subnet[0]), int(subnet[-1]))[:MAX_SINGLED_OUT]:
                # a whole private subnet is denied against spoofing
                if source not in PRIVATE or not values.has_range(number, number + 255):
                    yield str(IPv4Address(number))
        for route in self._routing.routes:
            if source in PRIVATE:
                is_suspect = route.rejects and route.length > 24
            else:
                is_suspect = route.rejects or (not route.kind and self._routing.is_dead_end(route.interface))
            if is_suspect and route.length > subnet.prefixlen and inside(route.subnet.partition("/")[0], source):
                yield _samples(route.subnet)[0]

    @cached_property
    def _bans(self) -> list[Values]:
        rules = [rule for target in DENIED for rule in self._ruleset.select(target=target)]
        matches = [match for rule in rules for match in rule.on("source") if not match.negated]
        return [self._ruleset.sets.get(match.ipset, match.values) for match in matches]


def _samples(source: str) -> list[str]:
    subnet = IPv4Network(source, strict=False)
    return list(dict.fromkeys(str(subnet[subnet.num_addresses * sixths // 6]) for sixths in (3, 1, 5)))
