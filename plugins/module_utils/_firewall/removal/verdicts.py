# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the chains of a host do with a packet once the rules of the collection are gone."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from ..ruleset.chain_walk import Way, walk_chain
from ..ruleset.model import Chain, Ruleset
from ..ruleset.packet import UNTRACKED, Packet
from ..ruleset.walk import Outcome, walk

OWN_NAMES = ("meshwork-swarm", "meshwork_swarm")
"""Each backend has one of these in the names of our chains or tables."""


@dataclass(frozen=True)
class End:
    """Where a packet is denied. `position` counts the rules of the chain from 1, and is 0 for its policy."""

    target: str
    chain: str = ""
    position: int = 0


@dataclass(frozen=True)
class Block:
    """The rule or policy that blocks a packet."""

    end: End
    is_certain: bool


def new_blocks(ruleset: Ruleset, packet: Packet) -> Iterator[Block]:
    """Yield a block for each base chain that the packet passes only with the rules of the collection."""
    before = by_base_chain(ruleset, packet)
    for base, after in by_base_chain(ruleset.without(is_ours), packet).items():
        known = set(denials(before[base]))
        ends = [end for end in denials(after) if end not in known]
        if ends:
            yield Block(ends[-1], is_certain=after.denied)


def stays_blocked(ruleset: Ruleset, packet: Packet) -> bool:
    """Return whether the rules of others certainly block a packet."""
    return any(outcome.denied for outcome in by_base_chain(ruleset.without(is_ours), packet).values())


def is_ours(chain: Chain) -> bool:
    """Return whether a backend of the collection has written a chain."""
    return any(name in chain.title.lower() for name in OWN_NAMES)


def by_base_chain(ruleset: Ruleset, packet: Packet) -> dict[Chain, Outcome]:
    """Return what each input chain does with a packet, or each output chain if the host sends it. Each needs a fix of its own."""
    first_hook, hook = ("OUTPUT", "OUTPUT") if packet.from_host else ("PREROUTING", "INPUT")
    # an earlier chain can exempt the packet from connection tracking
    untracked = replace(packet, state=UNTRACKED)
    earlier = walk(ruleset, packet, [first_hook]).ways
    ways = [Way(untracked if way.packet.state == UNTRACKED else packet, way.assumed) for way in earlier]
    chains = [chain for chain in ruleset.at(hook, packet.family) if not chain.nat]
    return {base: Outcome(walk_chain(ruleset, base, ways)) for base in chains}


def denials(outcome: Outcome) -> Iterator[End]:
    """Yield where the packet can be denied. The last end catches all that is left."""
    for way in outcome.ways:
        if way.denied and way.decided_by:
            # after RETURN or a goto, a rule at the end of the base chain would come too late
            place = way.decided_by if way.decided_by.rule else way.left_at or way.decided_by
            yield End(way.verdict, place.chain.title, place.position)
