# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the entry of a list of addresses for which a rule applies to a packet."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network
from typing import NamedTuple

from ..._firewall.ruleset.matches import Sets, inside
from ..._firewall.ruleset.model import Rule
from ..._firewall.ruleset.packet import Packet
from .routes import Routing


class Entry(NamedTuple):
    """An address or a subnet in a list. `ipset` is "" for a set of nftables. `covered` are Docker's smaller subnets in it."""

    text: str = ""
    ipset: str = ""
    covered: tuple[str, ...] = ()

    def __str__(self) -> str:
        covers = f", which covers Docker's subnet {', '.join(self.covered)}" if self.covered else ""
        return f"the set {f'{self.ipset} ' if self.ipset else ''}has the entry {self.text}{covers}"


def entry_of(rule: Rule | None, packet: Packet, sets: Sets, routing: Routing) -> Entry:
    """Return the narrowest entry that matches, or an empty one."""
    for match in rule.on("source", "destination") if rule else ():
        words = set(sets.get(match.ipset, match.values).words)
        address = packet.source if match.field == "source" else packet.destination
        if match.negated or not address or not (match.ipset or len(words) > 1):
            continue
        text = next((subnet for subnet in _subnets_with(address) if subnet in words), "")
        if text:
            return Entry(text, match.ipset, tuple(_covered(text, routing)) if routing.bridge_of(address)[0] else ())
    return Entry()


def _subnets_with(address: str) -> Iterator[str]:
    yield address
    own = ip_network(address)
    yield from (str(own.supernet(bits)) for bits in range(own.prefixlen + 1))


def _covered(entry: str, routing: Routing) -> Iterator[str]:
    for bridge in sorted(routing.networks):
        for own in routing.links.get(bridge, {}).get("addresses", ()):
            subnet = ip_network(own, strict=False)
            if inside(str(subnet[0]), entry) and subnet.prefixlen > ip_network(entry).prefixlen:
                yield str(subnet)
