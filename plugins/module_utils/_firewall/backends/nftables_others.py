# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules for peers in the nftables tables of others. Pure.

Each table whose chains can block peers gets a chain with the rules that allow them, one for each direction. It also gets the sets for
these rules, since chains and sets belong to one table. The first rule of each blocking chain jumps to the new chain.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Optional

from ..._base.core.commands import Command
from ..rules.model import Layer
from ..ruleset.nftables import can_block
from ..ruleset.nftables_parse import ADDRESS, NftablesRule, Ruleset, Table
from .iptables_chain import MARK
from .nftables_table import KEY, KIND, NAME, SETS, read_members

OTHER_SETS = {family: f"{NAME}_{name}" for family, name in SETS.items()}
"""The names of the sets in the tables of others."""
OUTGOING = f"{NAME}_out"
TARGETS = {"input": NAME, "output": OUTGOING}
"""Our chain for the chains of each hook."""

TableKey = tuple[str, str]
"""The address family and the name of a table."""
Sets = tuple[Optional[tuple[str, ...]], Optional[tuple[str, ...]]]


class Jump(NamedTuple):
    """The jump from the `chain` of another to our chain `target`."""

    chain: str
    target: str

    @property
    def text(self) -> str:
        return f'jump {self.target} comment "{MARK}ports of the swarm"'


Blocking = Mapping[TableKey, tuple[Jump, ...]]
"""The chains of others that can block peers, each as the jump that opens it."""


@dataclass(frozen=True)
class OtherTable:
    """The rules of this module in the table of another program or user.

    `peers` are the members of both sets, `texts` the rules of our chains by name, and `jumps` the first rules that lead there.
    `misplaced` counts other jumps to them. `valid` is true if the sets have the type that this module creates.
    """

    peers: Sets
    texts: Mapping[str, tuple[str, ...]]
    jumps: tuple[Jump, ...]
    misplaced: int = 0
    valid: bool = True


def blocking_chains(ruleset: Ruleset, families: Sequence[int]) -> Blocking:
    """Return the chains of others, by table, that can block packets of peers, at any priority.

    Excludes tables of iptables, which cannot read a table with other rules, and tables of programs.
    """
    found = {}
    for key, table in ruleset.items():
        if key == KEY or table.dormant or table.of_program or not covered(table.family, families):
            continue
        jumps = tuple(sorted(_needed_jumps(table)))
        if jumps:
            found[key] = jumps
    return found


def _needed_jumps(table: Table) -> Iterator[Jump]:
    for chain in table.chains.values():
        if chain.base is None or chain.of_iptables:
            continue
        kind, hook, _priority, _policy = chain.base
        if kind == "filter" and hook in TARGETS and can_block(table, chain):
            yield Jump(chain.name, TARGETS[hook])


def covered(family: str, families: Sequence[int]) -> tuple[int, ...]:
    """Return the address families of this host whose packets pass a table of nftables."""
    found = {"inet": (4, 6), "ip": (4,), "ip6": (6,)}.get(family, ())
    return tuple(version for version in found if version in families)


def read_other_tables(ruleset: Ruleset) -> tuple[dict[TableKey, OtherTable], dict[TableKey, tuple[tuple[str, int], ...]]]:
    """Return the rules of this module in the tables of others, and their jumps by chain and handle."""
    found, jumps = {}, {}
    for key, table in ruleset.items():
        own = [table.chains[name] for name in TARGETS.values() if name in table.chains]
        sets = {family: table.sets.get(name) for family, name in OTHER_SETS.items()}
        jumping = [(chain, rule) for chain in table.chains.values() for rule in chain.rules if _is_jump(rule)]
        if key == KEY or not (own or jumping or any(sets.values())):
            continue
        first_rules = {chain.name: rule.text for chain, rule in jumping if chain.rules[0] is rule}
        possible = [Jump(name, target) for name in sorted(first_rules) for target in TARGETS.values()]
        in_place = tuple(jump for jump in possible if first_rules[jump.chain] == jump.text)
        members = {family: read_members(named_set, family) for family, named_set in sets.items()}
        valid = all(members[family] is not None or named_set is None for family, named_set in sets.items())
        ipv4_peers = members[4] or (None if sets[4] is None else ())
        ipv6_peers = members[6] or (None if sets[6] is None else ())
        peers = (ipv4_peers, ipv6_peers)
        texts = {chain.name: tuple(rule.text for rule in chain.rules) for chain in own}
        found[key] = OtherTable(peers, texts, in_place, len(jumping) - len(in_place), valid)
        jumps[key] = tuple((chain.name, rule.handle) for chain, rule in jumping)
    return found, jumps


def _is_jump(rule: NftablesRule) -> bool:
    expressions = [expression for expression in rule.expr if isinstance(expression, dict)]
    return any(expression.get(word, {}).get("target") in TARGETS.values() for expression in expressions for word in ("jump", "goto"))


def rules_for_others(layers: Mapping[int, Layer], blocking: Blocking) -> dict[TableKey, OtherTable]:
    """Return the rules that the tables of others need, so that their `blocking` chains do not block peers."""
    found = {}
    for key, possible in blocking.items():
        families = [family for family in covered(key[0], list(layers)) if layers[family].peers is not None]
        peers = {family: layers[family].peers for family in families}
        entries = {
            NAME: [entry for family in families for entry in layers[family].entries or () if entry.verb in ("allow", "loopback")],
            OUTGOING: [entry for family in families for entry in layers[family].outgoing or ()],
        }
        jumps = tuple(jump for jump in possible if jump.target == NAME or entries[OUTGOING])
        texts = {jump.target: tuple(_other_table_text(key[0], entry.text) for entry in entries[jump.target]) for jump in jumps}
        if jumps:
            found[key] = OtherTable((peers.get(4), peers.get(6)), texts, jumps)
    return found


def _other_table_text(family: str, text: str) -> str:
    """Return a rule of this module for another table, with the names of the sets there.

    A table for one address family needs no match for it.
    """
    _start, _blank, rest = text.partition(' iifname "lo" ')
    text = f'iifname "lo" {rest}' if rest and family in ADDRESS else text
    return text.replace("addr @", f"addr @{NAME}_")


def other_table_lines(key: TableKey, other: OtherTable) -> tuple[str, ...]:
    """Return the lines that create or replace the chain and the sets in the table of another. They fail if that table does not exist."""
    table = " ".join(key)
    lines = [f"{verb} chain {table} {name}" for name in other.texts for verb in ("add", "flush")]
    for family, peers in zip(OTHER_SETS, other.peers):
        if peers is not None:
            name = f"{table} {OTHER_SETS[family]}"
            lines += [f"add set {name} {{ type {KIND[family]}; }}", f"flush set {name}"]
            if peers:
                lines.append(f"add element {name} {{ {', '.join(peers)} }}")
    lines += [f"add rule {table} {name} {text}" for name, texts in other.texts.items() for text in texts]
    return tuple(lines)


def jump_lines(key: TableKey, other: OtherTable) -> tuple[str, ...]:
    """Return the lines that add the jumps to the chain in the table of another."""
    return tuple(f"insert rule {' '.join(key)} {jump.chain} {jump.text}" for jump in other.jumps)


def remove_jumps(key: TableKey, jump: Jump) -> Command:
    """Return the command that removes the jumps from a chain in the table of another. It reads their handles first."""
    target = shlex.join((*key, jump.chain))
    handles = f"nft -a list chain {target} | sed -n 's/.*jump {jump.target} .*# handle //p'"
    return Command(("/bin/sh", "-c", f"for handle in $({handles}); do nft delete rule {target} handle $handle; done"))


def removal_lines(key: TableKey, other: OtherTable, jumps: Sequence[tuple[str, int]]) -> tuple[str, ...]:
    """Return the lines that remove the rules of this module from the table of another. `jumps` are their jumps by chain and handle."""
    table = " ".join(key)
    lines = [f"delete rule {table} {name} handle {handle}" for name, handle in jumps]
    for name in other.texts:
        lines += [f"flush chain {table} {name}", f"delete chain {table} {name}"]
    for family, peers in zip(OTHER_SETS, other.peers):
        if peers is not None:
            lines.append(f"delete set {table} {OTHER_SETS[family]}")
    return tuple(lines)
