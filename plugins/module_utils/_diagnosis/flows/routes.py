# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The routes of a host for IPv4 or for IPv6. The kernel chooses each route, but does not say which entry has made it drop a packet."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from ..._base.core.table import Document
from ..._firewall.ruleset.iptables_matches import masked
from ..._firewall.ruleset.matches import PROTOCOLS, UNKNOWN, Match, all_hold, inside, one_of
from ..._firewall.ruleset.packet import Packet

MAIN = "main"
REJECTING = ("blackhole", "unreachable", "prohibit")
TUNNELS = ("wireguard", "tun", "ovpn", "ovpn-dco", "xfrm", "vti", "gre", "ipip", "dummy")
STRICT = 1
"""With this value, rp_filter drops a packet whose reply would leave through another interface."""
_FIELDS = {"from": "source", "not from": "source", "to": "destination", "sport": "source_port", "dport": "port"}


class TableEntry(NamedTuple):
    """An entry of a table. `kind` is "" for unicast."""

    text: str
    subnet: str
    table: str
    kind: str
    interface: str
    gateways: Sequence[str]
    metric: int
    protocol: int

    @property
    def length(self) -> int:
        return int(self.subnet.partition("/")[2])

    @property
    def gateway(self) -> str:
        return self.gateways[0]

    @property
    def rejects(self) -> bool:
        return self.kind in REJECTING


class RoutingRule(NamedTuple):
    """A line of `ip rule`."""

    priority: int
    table: str
    text: str
    selectors: Mapping[str, str]
    action: str

    def selects(self, packet: Packet) -> bool:
        matches = filter(None, (_match(name, value) for name, value in self.selectors.items()))
        return bool(all_hold(matches, packet, {})) != ("not from" in self.selectors)


def _match(name: str, value: str) -> Match | None:
    if value == "all" or name in ("lookup", "suppress_prefixlength"):
        return None
    if name == "fwmark":
        mark, mask = masked(value)
        return one_of("mark", mark & mask, mask=mask)
    if name == "iif":
        return one_of("incoming", "" if value == "lo" else value)
    if name == "ipproto":
        return one_of("protocol", PROTOCOLS.get(value, value))
    return one_of(_FIELDS[name], value) if name in _FIELDS else UNKNOWN


class Choice(NamedTuple):
    """A route with the rule that selects its table. Without a route, the rule rejects the packet, or nothing matches."""

    route: TableEntry | None = None
    rule: RoutingRule | None = None

    def __str__(self) -> str:
        rule = f"ip rule `{self.rule.priority}: {self.rule.text}`" if self.rule else ""
        if not self.route:
            return rule
        route = f"route `{self.route.text}`"
        return f"{route}, selected by {rule}" if rule and self.route.table != MAIN else route


@dataclass(frozen=True)
class Routing:
    """`ask` returns the route of the kernel for a packet, and `setting` a parameter of an interface."""

    links: Mapping[str, Document]
    routes: Sequence[TableEntry]
    rules: Sequence[RoutingRule]
    networks: Mapping[str, str]
    """The networks of Docker by their bridge."""
    ask: Callable[[Packet], TableEntry | None]
    setting: Callable[[str, str], int]
    containers: Sequence[str] = ()
    """The addresses of the containers of the host."""
    is_ipv6: bool = False

    @cached_property
    def addresses(self) -> dict[str, str]:
        """The interface of each address of the host in this family."""
        found = {own.partition("/")[0]: name for name, link in self.links.items() for own in link["addresses"]}
        return {address: name for address, name in found.items() if (":" in address) == self.is_ipv6}

    def rp_filter(self, interface: str) -> int:
        return max(self.setting(name, "rp_filter") for name in ("all", interface))

    def ignores_routers(self, interface: str) -> bool:
        """Return whether only forwarding keeps an interface from the default route of a router advertisement."""
        return self.is_ipv6 and self.setting(interface, "accept_ra") == self.setting(interface, "forwarding") == 1

    def is_tunnel(self, interface: str) -> bool:
        return self.links.get(interface, {}).get("kind") in TUNNELS

    def is_dead_end(self, interface: str) -> bool:
        """Return whether an interface leads to no other host: a bridge of Docker, one of its ports, or an empty bridge."""
        link = self.links.get(interface)
        if link and link["kind"] == "veth":
            return any(link["master"] == self.links[bridge]["index"] for bridge in self.networks if bridge in self.links)
        if not link or link["kind"] != "bridge":
            return False
        kinds = {port["kind"] for port in self.links.values() if port["master"] == link["index"]}
        return not kinds or (interface in self.networks and kinds == {"veth"})

    def bridge_of(self, address: str) -> tuple[str, str]:
        """Return the bridge of Docker for an address, and its own address with the prefix length."""
        for name in self.networks:
            for own in self.links.get(name, {}).get("addresses", ()):
                if inside(address, own):
                    return name, own
        return "", ""

    def covering(self, address: str) -> list[TableEntry]:
        """Return the routes of all tables that match an address, from the best."""
        if address not in self._covering:
            matching = (route for route in self.routes if inside(address, route.subnet))
            self._covering[address] = sorted(matching, key=lambda route: (-route.length, route.metric))
        return self._covering[address]

    def best(self, table: str, address: str) -> TableEntry | None:
        return next((route for route in self.covering(address) if route.table == table), None)

    def explain(self, packet: Packet, chosen: TableEntry | None) -> Choice:
        """Return the rule for the route that the kernel has `chosen`, or else what the tables have for the packet."""
        rules = [rule for rule in self.rules if rule.selects(packet)]
        if chosen:
            return Choice(chosen, next((rule for rule in rules if rule.table == chosen.table), None))
        for rule in rules:
            if rule.action in REJECTING:
                return Choice(None, rule)
            route = self.best(rule.table, packet.destination)
            suppressed = int(rule.selectors.get("suppress_prefixlength", -1))
            if route and route.kind != "throw" and route.length > suppressed:
                return Choice(route, rule)
        return Choice(self.best("local", packet.destination) or self.best(MAIN, packet.destination))

    @cached_property
    def _covering(self) -> dict[str, list[TableEntry]]:
        return {}
