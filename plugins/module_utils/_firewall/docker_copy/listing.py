# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The chains in which Docker has rules, as text, and the input of iptables-restore or nft that changes them. Pure."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from ..ruleset.docker_rules import OWN_CHAINS, USER_CHAIN
from ..ruleset.iptables import split_tables
from ..ruleset.model import NFT
from ..ruleset.nftables import split_listing

IPTABLES = "iptables"
TABLES = ("raw", "mangle", "filter", "nat")
"""The order of a repair: what closes a bridge comes before what leads to it."""
SHARED = ("raw PREROUTING", "mangle OUTPUT", "filter FORWARD", "nat PREROUTING", "nat OUTPUT", "nat POSTROUTING")
"""The built-in chains of iptables in which Docker has rules, beside those of other programs."""
USER = f"filter {USER_CHAIN}"

Rules = Mapping[str, Sequence[str]]
"""The lines of each chain, such as "nat DOCKER". With nftables, a key is "chain NAME" or "map NAME"."""


class Listing(NamedTuple):
    """The rules of one address family. iptables cannot list the tables that are `unread`.

    nft needs the `declarations` to create a chain or a map, and the `handles` of a chain to change it.
    """

    program: str
    rules: Rules
    unread: Collection[str] = ()
    declarations: Mapping[str, str] = {}
    handles: Mapping[str, Sequence[int]] = {}


class ChainChange(NamedTuple):
    """The `wanted` lines of a chain. All occurrences of the `removed` lines go, and then the `added` ones come."""

    chain: str
    wanted: Sequence[str]
    added: Collection[str]
    removed: Collection[str]
    is_new: bool = False


def of_iptables(saved: str, unread: Collection[str] = ()) -> Listing:
    """Return the listing for the output of iptables-save. The content of DOCKER-USER is not part of it."""
    rules: dict[str, list[str]] = {chain: [] for chain in SHARED}
    for table, chains in split_tables(saved).items():
        for name, chain in chains.items():
            key = f"{table} {name}"
            if key in SHARED or (table in TABLES and name in OWN_CHAINS):
                rules[key] = [line.removeprefix(f"-A {name} ") for line in chain.lines]
            elif key == USER:
                rules[key] = []
    incompatible = re.findall(r"^# Table `(\w+)' is incompatible", saved, re.MULTILINE)
    return Listing(IPTABLES, rules, {*unread, *incompatible}.intersection(TABLES))


def of_nftables(listed: str) -> Listing:
    """Return the listing for the output of `nft --handle --stateless list table`."""
    rules: dict[str, list[str]] = {}
    declarations = {}
    for name, declaration, elements in re.findall(r"\tmap (\S+) \{.*\n\s*(type .*)\n(?:\s*elements = \{([^}]*)\})?", listed):
        declarations[f"map {name}"] = f"{declaration};"
        rules[f"map {name}"] = [element.strip() for element in elements.split(",") if element]
    handles: dict[str, list[int]] = {f"chain {name}": [] for name in re.findall(r"\tchain (\S+) \{", listed)}
    rules.update({chain: [] for chain in handles})
    for line in split_listing(listed):
        chain = f"chain {line.chain}"
        if line.handle:
            rules[chain].append(line.text)
            handles[chain].append(line.handle)
        else:
            declarations[chain] = line.text
    return Listing(NFT, rules, (), declarations, handles)


def iptables_input(changes: Sequence[ChainChange], listing: Listing) -> str:
    """Return the input of iptables-restore. It rewrites no chain, so a rule that Docker adds meanwhile stays."""
    lines = []
    for table in TABLES:
        own = {change.chain.removeprefix(f"{table} "): change for change in changes if change.chain.startswith(f"{table} ")}
        if not own:
            continue
        lines.append(f"*{table}")
        lines += [f"-N {name}" for name, change in own.items() if change.is_new]
        for name, change in own.items():
            lines += [f"-D {name} {line}" for line in listing.rules.get(change.chain, ()) if line in change.removed]
            for number, line, follower in _additions(change):
                lines.append(f"-I {name} {number} {line}" if follower else f"-A {name} {line}")
        lines.append("COMMIT")
    return "".join(f"{line}\n" for line in lines)


def nftables_input(changes: Sequence[ChainChange], listing: Listing, declarations: Mapping[str, str], table: str) -> str:
    """Return the input of `nft -f`, which is one transaction."""
    lines = [f"add table {table}"]
    for change in changes:
        if change.is_new:
            kind, name = change.chain.split()
            lines.append(f"add {kind} {table} {name} {{ {declarations.get(change.chain, '')} }}")
    for change in changes:
        kind, name = change.chain.split()
        if kind == "map":
            lines += [f"delete element {table} {name} {{ {line.partition(' : ')[0]} }}" for line in change.removed]
            lines += [f"add element {table} {name} {{ {line} }}" for line in change.added]
            continue
        current = list(zip(listing.rules.get(change.chain, ()), listing.handles.get(change.chain, ())))
        lines += [f"delete rule {table} {name} handle {handle}" for line, handle in current if line in change.removed]
        handles = dict(reversed(current))
        for _number, line, follower in _additions(change):
            place = f"insert rule {table} {name} position {handles[follower]}" if follower else f"add rule {table} {name}"
            lines.append(f"{place} {line}")
    return "".join(f"{line}\n" for line in lines)


def _additions(change: ChainChange) -> Iterator[tuple[int, str, str]]:
    """Yield each added line with its number, and with the next line that the chain has already. That is "" at its end."""
    waiting: list[tuple[int, str]] = []
    for number, line in enumerate((*change.wanted, ""), 1):
        if line in change.added:
            waiting.append((number, line))
            continue
        yield from ((*addition, line) for addition in waiting)
        waiting = []
