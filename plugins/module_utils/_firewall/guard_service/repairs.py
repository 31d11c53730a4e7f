# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the repairs of the guard: the smallest change from the rules in the kernel to the stored ones. Pure.

A rule or an address that an administrator has added stays, also inside of our chains and sets. Only a peer that a run has removed does
not. Each description is a line for the journal.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..backends import iptables_chain, nftables_table
from ..backends.iptables_chain import MARK, SWARM, Chain, Saved
from ..backends.nftables_table import KIND, PARTS, TABLE
from ..rules.model import Entry, Layer
from ..ruleset.iptables import from_iptables
from ..ruleset.model import DENIED
from ..ruleset.nftables_parse import Table


@dataclass
class Repair:
    """The `lines` for one transaction of a program, and what they change, for the journal."""

    lines: list[str] = field(default_factory=list)
    changes: list[str] = field(default_factory=list)


def repair_ipset(family: int, current: Sequence[str] | None, stored: Layer) -> Repair:
    """Plan the input of `ipset restore`. `current` is None if the set does not exist."""
    missing, returned = _differences(current, stored)
    if not (missing or returned or current is None):
        return Repair()
    lines = iptables_chain.set_lines(family, missing, returned, create=current is None)
    return Repair(list(lines), _describe_peers(missing, returned) or ["created the set"])


def _differences(current: Sequence[str] | None, stored: Layer) -> tuple[list[str], list[str]]:
    """Return the peers that are missing, and the removed ones that have returned."""
    members = set(current or ())
    missing = [address for address in stored.peers or () if address not in members]
    returned = [address for address in stored.removed if address in members]
    return missing, returned


def _describe_peers(missing: Sequence[str], returned: Sequence[str]) -> list[str]:
    changes = []
    if missing:
        changes.append(f"admitted {', '.join(missing)} again")
    if returned:
        changes.append(f"removed {', '.join(returned)}, which the role firewall had removed")
    return changes


def repair_iptables(saved: str, table: str, stored: Mapping[Chain, Sequence[Entry] | None]) -> Repair:
    """Plan the input of iptables-restore for the chains of one table. `saved` is the output of iptables-save."""
    repair = Repair()
    for chain, entries in stored.items():
        if chain.table != table:
            continue
        current = iptables_chain.read_saved(saved, chain)
        _repair_chain(repair, chain, current, entries or ())
        if entries and len(current.jumps) != 1:
            repair.lines += [f"-D{jump[2:]}" for jump in current.jumps]
            repair.lines.append(f"-I {chain.hook} {current.number}{chain.jump.removeprefix(chain.hook)}")
            repair.changes.append(f"the jump from {chain.hook} to {chain.name}")
            if chain == SWARM and _drops_everything(saved):
                repair.changes[-1] += ", which admits the peers above a rule that drops everything"
    if repair.lines:
        repair.lines = [f"*{table}", *repair.lines, "COMMIT"]
    return repair


def _drops_everything(saved: str) -> bool:
    for chain in from_iptables(saved).find(SWARM.table, SWARM.hook):
        if chain.policy in DENIED or any(rule.target in DENIED and not rule.matches for rule in chain.rules):
            return True
    return False


def _repair_chain(repair: Repair, chain: Chain, current: Saved, stored: Sequence[Entry]) -> None:
    """Replace our rules in their place. One too many counts, too: a tool that has saved all rules loads those of an earlier run."""
    entries = current.entries or ()
    own = [entry for entry in entries if entry.verb]
    is_leftover = not stored and current.entries == ()
    if own == list(stored) and not is_leftover:
        return
    if current.entries is None:
        repair.lines.append(f":{chain.name} - [0:0]")
    repair.lines += [f"-D{entry.text[2:]}" for entry in own]
    start = entries.index(own[0]) if own else len(entries)
    for number, entry in enumerate(stored, start + 1):
        repair.lines.append(f"-I {chain.name} {number}{entry.text.removeprefix(f'-A {chain.name}')}")
    if not stored and own == list(entries):
        repair.lines += [*(f"-D{jump[2:]}" for jump in current.jumps), f"-X {chain.name}"]
    repair.changes.append(_describe_chain(chain.name, stored))


def _describe_chain(name: str, stored: Sequence[Entry]) -> str:
    blocked = dict.fromkeys(entry.subject for entry in stored if entry.verb == "block")
    if blocked:
        return f"chain {name}, which limits {' and '.join(blocked)}"
    return f"chain {name}" if stored else f"chain {name} without the rules of an earlier run"


def repair_nftables(table: Table, stored: Mapping[int, Layer]) -> Repair:
    """Plan the input of `nft -f` for our table."""
    repair = Repair()
    current, _attached = nftables_table.read_table({nftables_table.KEY: table}, tuple(stored))
    for family, layer in stored.items():
        name = nftables_table.SETS[family]
        if current[family].peers is None:
            repair.lines.append(f"add set {TABLE} {name} {{ type {KIND[family]}; }}")
        repair_set(repair, f"{TABLE} {name}", current[family].peers, layer)
    for name, part in PARTS.items():
        wanted = [entry for layer in stored.values() for entry in getattr(layer, part) or ()]
        found = [entry for layer in current.values() for entry in getattr(layer, part) or () if entry.verb]
        if found == wanted:
            continue
        rules = table.chains[name].rules if name in table.chains else ()
        own = [rule.handle for rule in rules if rule.comment.startswith(MARK)]
        addition = f"insert rule {TABLE} {name} position {own[0]}" if own else f"add rule {TABLE} {name}"
        repair.lines.append(nftables_table.chain_line(name))
        repair.lines += [f"{addition} {entry.text}" for entry in wanted]
        repair.lines += [f"delete rule {TABLE} {name} handle {handle}" for handle in own]
        repair.changes.append(_describe_chain(name, wanted))
    if repair.lines:
        repair.lines.insert(0, f"add table {TABLE}")
    return repair


def repair_set(repair: Repair, name: str, current: Sequence[str] | None, stored: Layer) -> None:
    """Add the changes of a set of nftables. `name` begins with that of its table."""
    missing, returned = _differences(current, stored)
    for verb, addresses in (("add", missing), ("delete", returned)):
        if addresses:
            repair.lines.append(f"{verb} element {name} {{ {', '.join(addresses)} }}")
    repair.changes += _describe_peers(missing, returned)
