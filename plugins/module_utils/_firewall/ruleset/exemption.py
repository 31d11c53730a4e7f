# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the rule that keeps a packet from its translation."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from .matches import all_hold
from .model import NFT, Chain, Place, Ruleset
from .packet import Packet
from .walk import translate

LEAVING = ("ACCEPT", "RETURN", "GOTO")


def exemption(ruleset: Ruleset, packet: Packet, hook: str) -> Place | None:
    """Return the rule that lets a packet leave the table nat of iptables before the rule that would translate it."""
    bases = [base for base in ruleset.at(hook, packet.family) if base.nat and base.program != NFT]
    chains = [chain for base in bases for chain in ruleset.reachable(base)]
    exits = [
        Place(chain, position, rule)
        for chain in chains
        for position, rule in enumerate(chain.rules, 1)
        if rule.target in LEAVING and all_hold(rule.matches, packet, ruleset.sets)
    ]
    if not exits:
        return None
    # try each rule alone, then all together
    for removed in (*([place] for place in exits), exits):
        others = replace(ruleset, chains=tuple(_without(chain, set(removed)) for chain in chains))
        if translate(others, packet, hook).plain.translated_by:
            return removed[0]
    return None


def _without(chain: Chain, removed: Collection[Place]) -> Chain:
    rules = [rule for position, rule in enumerate(chain.rules, 1) if Place(chain, position, rule) not in removed]
    return replace(chain, parse=rules.copy)
