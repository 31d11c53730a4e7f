# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the rules of a host do with one packet.

The rules of Docker differ between its versions, and other programs add their own. So no list
of expected rules would be correct, and all checks follow a packet through the chains.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from .chain_walk import Way, merged, walk_chain
from .model import CONNTRACK, DESTINATION_NAT, SOURCE_NAT, Chain, Place, Ruleset
from .packet import INVALID, NEW, Packet

FIRST, LAST = float("-inf"), float("inf")
ENTRANCES = ("PREROUTING", "OUTPUT")
KernelWork = Callable[[Packet], Packet]


@dataclass(frozen=True)
class Outcome:
    """All `ways` that a packet can take. That of the kernel is among them, and it is the only one if no match is unknown."""

    ways: Sequence[Way]

    @property
    def denied(self) -> bool:
        """Whether the packet is certainly dropped or rejected."""
        return all(way.denied for way in self.ways)

    @property
    def accepted(self) -> bool:
        """Whether the packet certainly passes."""
        return not any(way.denied for way in self.ways)

    @property
    def plain(self) -> Way:
        """The way on which no rule with an unknown match applies."""
        return next(way for way in self.ways if not way.assumed)

    @property
    def denied_by(self) -> Place | None:
        """The rule or the policy that denies the way that gets furthest. None if the packet can pass."""
        return self.ways[-1].decided_by if self.denied else None


def walk(ruleset: Ruleset, packet: Packet, hooks: Sequence[str], own_addresses: Collection[str] = ()) -> Outcome:
    """Follow a packet through some hooks of the kernel.

    The walk knows no routes. To follow DNAT, walk PREROUTING, and continue with the packet of each way and its
    route. A packet that has its `original` already keeps this translation, and earlier chains see it without.
    Without the `own_addresses` of the host, it is unknown whether a translated packet is still for the host.
    """
    denied: list[Way] = []
    ways = [Way(packet)]
    for hook in hooks:
        for stage in _stages(ruleset, packet, hook):
            if not isinstance(stage, Chain):
                ways = [way._replace(packet=stage(way.packet)) for way in ways]
                continue
            ends = [way for way in ways if not _enters(stage, way.packet)]
            ends += walk_chain(ruleset, stage, [way for way in ways if _enters(stage, way.packet)])
            denied += [way for way in ends if way.denied]
            ways = merged(_located(way, own_addresses) for way in ends if not way.denied)
    return Outcome([*denied, *ways])


def translate(ruleset: Ruleset, packet: Packet, hook: str) -> Outcome:
    """Follow a packet only through the chains for NAT, even if another chain drops it."""
    chains = tuple(chain for chain in ruleset.chains if chain.nat or not chain.hook)
    return walk(replace(ruleset, chains=chains), packet, [hook])


def _located(way: Way, own_addresses: Collection[str]) -> Way:
    packet = way.packet
    if packet.to_host is None and packet.destination and own_addresses:
        return way._replace(packet=replace(packet, to_host=packet.destination in own_addresses))
    return way


def _stages(ruleset: Ruleset, packet: Packet, hook: str) -> list[Chain | KernelWork]:
    """Return the chains of a hook and the kernel's own work, in their order."""
    chains = ruleset.at(hook, packet.family)
    # The priority of a chain for NAT counts only among these chains.
    of_nat = DESTINATION_NAT if hook in ENTRANCES else SOURCE_NAT
    stages: list[tuple[float, Chain | KernelWork]] = [(chain.priority, chain) for chain in chains if not chain.nat]
    stages += _work_of_kernel(packet, hook)
    stages += [(of_nat, chain) for chain in chains if chain.nat]
    return [stage for _priority, stage in sorted(stages, key=lambda stage: stage[0])]


def _work_of_kernel(given: Packet, hook: str) -> Iterator[tuple[float, KernelWork]]:
    """Hide from the early chains what the routing, connection tracking and a known translation add to a packet."""
    if hook == "PREROUTING":
        yield FIRST, lambda packet: replace(packet, outgoing="")
        yield LAST, lambda packet: replace(packet, outgoing=given.outgoing)
    if hook in ENTRANCES:
        yield FIRST, lambda packet: replace(packet, state=INVALID)
        # at the same priority, the order is that of the registration, and a chain that reads the state must come later
        yield CONNTRACK - 0.5, lambda packet: replace(packet, state=given.state) if packet.state == INVALID else packet
    if not given.original:
        return
    address, port = given.original
    if given.is_reply and hook in ("POSTROUTING", "INPUT"):
        yield SOURCE_NAT, lambda packet: replace(packet, source=address, source_port=port, from_host=None) if packet.is_tracked else packet
    if not given.is_reply and hook in ENTRANCES:
        yield FIRST, lambda packet: replace(packet, destination=address, port=port, to_host=True, original=None)
        yield DESTINATION_NAT, lambda packet: _addressed_like(given, packet)


def _addressed_like(given: Packet, packet: Packet) -> Packet:
    return replace(packet, destination=given.destination, port=given.port, to_host=given.to_host, original=given.original)


def _enters(chain: Chain, packet: Packet) -> bool:
    """Return whether a packet passes a base chain. Those for NAT see the first packet of a connection, until one translates it."""
    if not chain.nat:
        return True
    is_translated = packet.original if chain.hook in ENTRANCES else packet.masqueraded
    return packet.state == NEW and not is_translated
