# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes small tables of nftables for the guard, over netlink. No library or program can do that there:

- The guard runs with the standard library alone (`python -S`), so that no change of a package stops it. The role firewall also runs
  on hosts without pyroute2.
- Many hosts have nf_tables, but not the program nft.
- iptables writes only to its shared tables, which other programs flush.

The numbers are those of linux/netfilter/nf_tables.h. A rule is the sum of its expressions.
"""

from __future__ import annotations

import os
import struct
from collections.abc import Sequence
from typing import NamedTuple

from .netlink import ACKNOWLEDGE, BUFFER, HEADER, NESTED, NETFILTER, REQUEST, _attribute, _attributes, _dump, _open, _text

NEW_TABLE, DELETE_TABLE, NEW_CHAIN, NEW_RULE, GET_RULE = 0xA00, 0xA02, 0xA03, 0xA06, 0xA07
BATCH_BEGIN, BATCH_END, NFTABLES = 0x10, 0x11, 10
CREATE, APPEND = 0x400, 0x800
INET, BRIDGE = 1, 7
IP_FAMILIES = {"ip": 2, "ip6": 10}
OUTPUT, POSTROUTING = 3, 4
META_PRIORITY, META_MARK, META_OIFNAME, META_L4PROTO = 2, 3, 7, 16
RT_XFRM = 4
VERDICT, REGISTER = 0, 1
EQUAL = 0
UDP = 17
NF_DROP = 0


class Chain(NamedTuple):
    """A chain with its hook. One of the `kind` "route" routes a packet again if its mark changes."""

    name: str
    hook: int
    priority: int
    rules: Sequence[bytes]
    kind: str = "filter"


class Table(NamedTuple):
    """A table in the network namespace of the thread."""

    family: int
    name: str
    chains: Sequence[Chain]


def leaves_through(prefix: str) -> bytes:
    """Return `oifname "PREFIX*"`."""
    return _equals("meta", META_OIFNAME, prefix.encode())


def has_meta(key: int, value: int) -> bytes:
    """Return `meta KEY VALUE`."""
    return _equals("meta", key, struct.pack("=I", value))


def is_udp() -> bytes:
    """Return `meta l4proto udp`."""
    return _equals("meta", META_L4PROTO, bytes([UDP]))


def lacks_ipsec() -> bytes:
    """Return `rt ipsec missing`, which needs Linux 4.20."""
    return _equals("rt", RT_XFRM, bytes(1))


def set_meta(key: int, value: int) -> bytes:
    """Return `meta KEY set VALUE`."""
    data = _nested(2, _attribute(1, struct.pack("=I", value)))
    load = _expression("immediate", _integer(1, REGISTER), data)
    return load + _expression("meta", _integer(2, key), _integer(3, REGISTER))


def drop() -> bytes:
    """Return `counter drop`."""
    verdict = _nested(2, _nested(2, _integer(1, NF_DROP)))
    return _expression("counter") + _expression("immediate", _integer(1, VERDICT), verdict)


def read_rules(table: Table) -> list[str]:
    """Return the chain of each rule that the kernel has in a table. Empty without nf_tables."""
    request = bytes([table.family, 0, 0, 0]) + _name(1, table.name)
    try:
        rules = list(_dump(NETFILTER, GET_RULE, request))
    except OSError:
        return []
    return [_text(_attributes(rule[4:])[2]) for rule in rules]


def family_with_rules(name: str) -> str:
    """Return the first of the families ip and ip6 in which a table has rules. "" if it has none."""
    return next((family for family, number in IP_FAMILIES.items() if read_rules(Table(number, name, ()))), "")


def is_complete(table: Table) -> bool:
    """Return whether each chain has its number of rules in the kernel."""
    expected = [chain.name for chain in table.chains for _rule in chain.rules]
    return sorted(read_rules(table)) == sorted(expected)


def is_supported(table: Table) -> bool:
    """Return whether the kernel accepts a table, and change nothing, as `nft --check` does."""
    try:
        _transaction(table.family, _replacement(table), commit=False)
    except OSError:
        return False
    return True


def write_table(table: Table) -> None:
    """Create a table, or replace it in one transaction. Raises OSError."""
    _transaction(table.family, _replacement(table), commit=True)


def delete_table(table: Table) -> None:
    """Delete a table if it exists. Raises OSError."""
    _transaction(table.family, _removal(table), commit=True)


def _removal(table: Table) -> list[tuple[int, bytes]]:
    return [(NEW_TABLE, _name(1, table.name)), (DELETE_TABLE, _name(1, table.name))]


def _replacement(table: Table) -> list[tuple[int, bytes]]:
    name = _name(1, table.name)
    changes = [*_removal(table), (NEW_TABLE, name)]
    for chain in table.chains:
        hook = _nested(4, _integer(1, chain.hook), _attribute(2, struct.pack("!i", chain.priority)))
        changes.append((NEW_CHAIN, name + _name(3, chain.name) + hook + _name(7, chain.kind)))
        for rule in chain.rules:
            changes.append((NEW_RULE, name + _name(2, chain.name) + _nested(4, rule)))
    return changes


def _transaction(family: int, changes: Sequence[tuple[int, bytes]], commit: bool) -> None:
    """Send all changes at once. The kernel discards a batch that has no end."""
    subsystem = struct.pack("!xxH", NFTABLES)
    flags = REQUEST | ACKNOWLEDGE | CREATE | APPEND
    batch = _message(BATCH_BEGIN, REQUEST, subsystem)
    for kind, attributes in changes:
        batch += _message(kind, flags, bytes([family, 0, 0, 0]) + attributes)
    if commit:
        batch += _message(BATCH_END, REQUEST, subsystem)
    with _open(NETFILTER) as netlink:
        netlink.send(batch)
        for _change in changes:
            code = -struct.unpack_from("=i", netlink.recv(BUFFER), HEADER.size)[0]
            if code:
                raise OSError(code, os.strerror(code))


def _equals(source: str, key: int, value: bytes) -> bytes:
    load = _expression(source, _integer(1, REGISTER), _integer(2, key))
    data = _nested(3, _attribute(1, value))
    return load + _expression("cmp", _integer(1, REGISTER), _integer(2, EQUAL), data)


def _message(kind: int, flags: int, body: bytes) -> bytes:
    return HEADER.pack(HEADER.size + len(body), kind, flags, 1, 0) + body


def _expression(name: str, *values: bytes) -> bytes:
    return _nested(1, _name(1, name), _nested(2, *values))


def _nested(kind: int, *attributes: bytes) -> bytes:
    return _attribute(NESTED | kind, b"".join(attributes))


def _name(kind: int, name: str) -> bytes:
    return _attribute(kind, name.encode() + b"\0")


def _integer(kind: int, value: int) -> bytes:
    return _attribute(kind, struct.pack("!I", value))
