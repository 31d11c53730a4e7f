# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rules and chains, in the same form for iptables and nftables. Targets and hooks have the names of iptables."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from fnmatch import fnmatchcase
from functools import cached_property
from typing import NamedTuple

from .changes import Change, Translation
from .matches import Condition, Match, Sets

NFT = "nft"
CONNTRACK, DESTINATION_NAT, SOURCE_NAT = -200, -100, 100
"""The priorities of the kernel's own work at a hook (linux/netfilter_ipv4.h)."""
DENIED = ("DROP", "REJECT")
TRANSLATED = ("DNAT", "REDIRECT", "SNAT", "MASQUERADE")


@dataclass(frozen=True, eq=False)
class Rule:
    """One rule. A packet that `matches` gets the `changes`, and then the `target`, or the first of the `branches` that matches.

    The target is "" if the packet continues with the next rule. JUMP and GOTO lead to the chain `calls`.
    `branches` are the elements of a verdict map, or the rest of a rule that has a match after a change.
    """

    text: str
    matches: tuple[Condition, ...] = ()
    target: str = ""
    calls: str = ""
    changes: tuple[Change, ...] = ()
    to: Translation = field(default_factory=Translation)
    branches: tuple[Rule, ...] = ()

    def on(self, *fields: str) -> list[Match]:
        """Return its matches for some fields."""
        return [match for match in self.matches if isinstance(match, Match) and match.field in fields]

    def value(self, field: str, negated: bool = False) -> str:
        """Return the value that it requires of a field, or excludes. "" unless there is exactly one."""
        words = {word for match in self.on(field) if match.negated == negated for word in match.values.words}
        return words.pop() if len(words) == 1 else ""

    def with_branches(self) -> Iterator[Rule]:
        yield self
        for branch in self.branches:
            yield from branch.with_branches()


@dataclass(frozen=True, eq=False)
class Chain:
    """One chain. The kernel calls a base chain at its `hook`, for packets of its `families`.

    `program` lists the chain. The name of a table of nftables begins with its family.
    """

    program: str
    table: str
    name: str
    parse: Callable[[], Iterable[Rule]] = field(repr=False)
    hook: str = ""
    priority: int = 0
    policy: str = "ACCEPT"
    nat: bool = False
    families: tuple[int, ...] = (4, 6)

    @cached_property
    def rules(self) -> Sequence[Rule]:
        """Its rules. They are parsed on their first use, because a list of bans can have thousands."""
        return tuple(self.parse())

    @property
    def title(self) -> str:
        """Its name in a command of its program."""
        return f"{self.table} {self.name}" if self.program == NFT else self.name


class Place(NamedTuple):
    """A rule with its position in a chain, from 1. The policy has no rule, and the position 0."""

    chain: Chain
    position: int = 0
    rule: Rule | None = None

    def __str__(self) -> str:
        chain = self.chain
        names_table = chain.program != NFT and chain.table != "filter"
        if self.rule:
            return f"-t {chain.table} {self.rule.text}" if names_table else self.rule.text
        table = f" in the table {chain.table}" if names_table else ""
        return f"the policy of the chain {chain.title}{table} is {chain.policy}"


@dataclass(frozen=True)
class Ruleset:
    """The chains of a host. `a + b` has those of two programs, which a packet must both pass."""

    chains: tuple[Chain, ...] = ()
    sets: Sets = field(default_factory=dict)

    def __add__(self, other: Ruleset) -> Ruleset:
        return Ruleset(self.chains + other.chains, {**self.sets, **other.sets})

    def find(self, table: str = "*", chain: str = "*") -> list[Chain]:
        """Return the chains whose names match shell patterns."""
        return [found for found in self.chains if fnmatchcase(found.table, table) and fnmatchcase(found.name, chain)]

    def at(self, hook: str, family: int) -> list[Chain]:
        """Return the base chains of a hook, by their priority."""
        chains = [chain for chain in self.chains if chain.hook == hook and family in chain.families]
        return sorted(chains, key=lambda chain: chain.priority)

    def select(self, table: str = "*", chain: str = "*", target: str = "*") -> list[Rule]:
        """Return the rules of these chains that have a target."""
        return [rule for found in self.find(table, chain) for rule in found.rules if target in ("*", rule.target)]

    def without(self, is_left_out: Callable[[Chain], bool]) -> Ruleset:
        """Return the ruleset in which some chains are empty, and at no hook."""
        chains = (replace(chain, parse=tuple, hook="") if is_left_out(chain) else chain for chain in self.chains)
        return replace(self, chains=tuple(chains))

    def with_target(self, place: Place, target: str) -> Ruleset:
        """Return the ruleset in which a rule or a policy only has this target, for all packets."""
        key = (place.chain.program, place.chain.table, place.chain.name)
        before = self._by_name[key]
        rules = list(before.rules)
        if place.rule:
            rules[place.position - 1] = Rule(place.rule.text, target=target)
        after = replace(before, parse=rules.copy, policy=before.policy if place.rule else target)
        return replace(self, chains=tuple(after if chain is before else chain for chain in self.chains))

    def called(self, chain: Chain, rule: Rule) -> Chain | None:
        """Return the chain to which a rule of `chain` leads."""
        return self._by_name.get((chain.program, chain.table, rule.calls))

    def reachable(self, start: Chain) -> list[Chain]:
        """Return a chain, and all to which its rules can lead."""
        found, seen = [], {start}
        waiting = deque([start])
        while waiting:
            chain = waiting.popleft()
            found.append(chain)
            for rule in _all_rules(chain):
                called = self.called(chain, rule)
                if called and called not in seen:
                    seen.add(called)
                    waiting.append(called)
        return found

    def can_deny(self, start: Chain) -> bool:
        """Return whether a chain, or one that it calls, has a policy or a rule that denies any packet."""
        if start.policy in DENIED:
            return True
        return any(rule.target in DENIED for chain in self.reachable(start) for rule in _all_rules(chain))

    @cached_property
    def _by_name(self) -> dict[tuple[str, str, str], Chain]:
        return {(chain.program, chain.table, chain.name): chain for chain in self.chains}


def _all_rules(chain: Chain) -> Iterator[Rule]:
    for rule in chain.rules:
        yield from rule.with_branches()
