# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the input chains of a host do with a packet once the rules of the collection are gone.

`Ruleset.follow` gives the likely verdict. A refusal needs a certain one, so this file follows both ways at each rule that may match.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from ..encryption.packet_path import CONTINUE, DENIED, MAX_DEPTH, BaseChain, Packet, Rule, Ruleset
from ..rules.model import BARE_PROTOCOLS, is_address

OWN_NAMES = ("meshwork-swarm", "meshwork_swarm")
"""Each backend has one of these in the names of our input chains."""


@dataclass(frozen=True)
class End:
    """Where the way of a packet can end. `position` counts the rules of the chain from 1, and is 0 for its policy."""

    target: str
    chain: str = ""
    position: int = 0


RETURNED, ACCEPTED = End("RETURN"), End("ACCEPT")


@dataclass(frozen=True)
class Block:
    """The rule or policy that blocks a packet."""

    end: End
    is_certain: bool


def new_blocks(ruleset: Ruleset, packet: Packet) -> Iterator[Block]:
    """Yield a block for each input chain that the packet passes only with the rules of the collection."""
    for base in _input_chains(ruleset):
        before = _Path(ruleset, base, packet, with_ours=True).ends()
        after = _Path(ruleset, base, packet, with_ours=False).ends()
        denials = [end for end in after if end.target in DENIED and end not in before]
        if denials:
            # the last one catches all that is left
            yield Block(denials[-1], is_certain=ACCEPTED not in after)


def stays_blocked(ruleset: Ruleset, packet: Packet) -> bool:
    """Return whether the rules of others certainly block a packet."""
    return any(ACCEPTED not in _Path(ruleset, base, packet, with_ours=False).ends() for base in _input_chains(ruleset))


def _input_chains(ruleset: Ruleset) -> list[BaseChain]:
    return [base for base in ruleset.hooks.get("INPUT", ()) if not base.nat]


@dataclass(frozen=True)
class _Path:
    """The ways of one packet from one base chain."""

    ruleset: Ruleset
    base: BaseChain
    packet: Packet
    with_ours: bool

    def ends(self) -> list[End]:
        """Return the possible ends, in the order of the rules."""
        return [self._by_policy(0) if end == RETURNED else end for end in self._ends_of(self.base.name, 0)]

    def _by_policy(self, position: int) -> End:
        policy = self.ruleset.policies.get((self.base.table, self.base.name), "ACCEPT")
        return End(policy, self.base.name, position) if policy in DENIED else ACCEPTED

    def _ends_of(self, chain: str, depth: int) -> list[End]:
        if not self.with_ours and any(name in chain.lower() for name in OWN_NAMES):
            return [RETURNED]
        ends: list[End] = []
        for position, rule in enumerate(self.ruleset.rules[self.base.table][chain], 1):
            matches = self._matches(rule)
            if matches is False or rule.target in CONTINUE:
                continue
            of_rule = self._ends_of_target(End(rule.target, chain, position), depth)
            if rule.leaves_chain and depth == 0:
                # an appended rule would come too late
                of_rule = [self._by_policy(position) if end == RETURNED else end for end in of_rule]
            ends += [end for end in of_rule if rule.leaves_chain or end != RETURNED]
            if matches and (rule.leaves_chain or RETURNED not in of_rule):
                return ends
        return [*ends, RETURNED]

    def _ends_of_target(self, rule: End, depth: int) -> list[End]:
        if rule.target in DENIED:
            return [rule]
        if rule.target in ("ACCEPT", "RETURN"):
            return [End(rule.target)]
        if rule.target in self.ruleset.rules[self.base.table] and depth < MAX_DEPTH:
            return self._ends_of(rule.target, depth + 1)
        # a program decides, as with NFQUEUE
        return [ACCEPTED, RETURNED, replace(rule, target="DROP")]

    def _matches(self, rule: Rule) -> bool | None:
        result: bool | None = True
        for option, value, negated in rule.matches:
            found = self._has(rule, option, value)
            if found is negated:
                return False
            if found is None:
                result = None
        return result

    def _has(self, rule: Rule, option: str, value: str) -> bool | None:
        if option == "--dst-type":
            return "LOCAL" in value.split(",")
        if option == "-p":
            value = ",".join(BARE_PROTOCOLS.get(name, name) for name in value.split(","))
        if self._is_unknown(option, value):
            return None
        return self.ruleset.matches(replace(rule, matches=((option, value, False),)), self.packet)

    def _is_unknown(self, option: str, value: str) -> bool:
        """Return whether the ruleset would only guess the result of a match."""
        if option in ("--sport", "--sports"):
            # a node never sends from a privileged port
            return not all(port.isdigit() and int(port) < 1024 for port in value.split(","))
        if option in ("--ctstate", "--state"):
            return "UNTRACKED" in value and "NEW" not in value
        if option == "--match-set":
            members = self.ruleset.sets.get(value.partition(" ")[0], ())
            return any("," in member or not is_address(member.partition("/")[0]) for member in members)
        return option == "-i" and value != "lo" and not self.packet.incoming
