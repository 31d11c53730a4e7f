# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules around one that denies a packet. An exception must not lead a client past its ban, or past an allow-list."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ..._firewall.docker_copy.user_chain import is_of_owner
from ..._firewall.ruleset.docker_rules import USER_CHAIN
from ..._firewall.ruleset.matches import all_hold
from ..._firewall.ruleset.model import DENIED, Chain, Place, Rule, Ruleset
from ..._firewall.ruleset.packet import Packet


def is_stray(place: Place, ruleset: Ruleset) -> bool:
    """Return whether a rule denies all packets, and is not the end of an allow-list."""
    chain, rule = place.chain, place.rule
    if not rule or rule.matches or rule.target not in DENIED:
        return False
    # the last rule of another chain can be the purpose of that chain
    if chain.name != USER_CHAIN and place.position == len(chain.rules):
        return False
    earlier = chain.rules[: place.position - 1]
    if any(each.target in ("RETURN", "GOTO") for each in earlier):
        return False
    return not any(each.target == "ACCEPT" for each in _met(ruleset, chain, earlier, None))


def choosing_rule(ruleset: Ruleset, chain: Chain, skipped: Iterable[Rule], packet: Packet) -> Rule | None:
    """Return the first of the `skipped` rules that chooses the clients of this packet, if they deny any."""
    rules = list(_met(ruleset, chain, skipped, replace(packet, source="")))
    if not any(rule.target in DENIED for rule in rules):
        return None
    return next((rule for rule in rules if rule.target and rule.on("source")), None)


def _met(ruleset: Ruleset, chain: Chain, rules: Iterable[Rule], packet: Packet | None) -> Iterator[Rule]:
    """Yield the rules that a packet can match, also in the chains that they call. None stands for any packet."""
    for rule in rules:
        if packet and all_hold(rule.matches, packet, ruleset.sets) is False:
            continue
        yield rule
        yield from _met(ruleset, chain, rule.branches, packet)
        called = ruleset.called(chain, rule)
        # an exception has the sources of our own limit
        if called and is_of_owner(called.name):
            yield from _met(ruleset, called, called.rules, packet)
