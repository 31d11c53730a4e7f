# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the expressions of the rules of nftables as the kernel has them, without a program that interprets them."""

from __future__ import annotations

import struct
from collections.abc import Iterator
from typing import NamedTuple

from .netlink import NETFILTER, _attributes, _dump, _text
from .nf_tables import GET_RULE, Table, _name

RETURN = struct.pack("!i", -5)
EXTENSIONS = ("match", "target")
"""These expressions call an extension of iptables. The program nft cannot write them."""


class Expression(NamedTuple):
    """The `data` are its attributes. An extension has only its name there, since the rest can change while the rule is loaded."""

    name: str
    data: bytes

    @property
    def verdict(self) -> tuple[bytes, str]:
        """The code of its verdict, and the chain to which that leads. Both can be empty."""
        value = _attributes(self.data).get(2, b"") if self.name == "immediate" else b""
        verdict = _attributes(_attributes(value).get(2, b""))
        return verdict.get(1, b""), _text(verdict.get(2, b""))

    @property
    def called(self) -> str:
        return self.verdict[1]


Expressions = tuple[Expression, ...]


def read_chain(table: Table, chain: str) -> list[Expressions]:
    """Return the rules of a chain, without their counters. Empty without this chain, or without nf_tables."""
    request = bytes([table.family, 0, 0, 0]) + _name(1, table.name) + _name(2, chain)
    try:
        rules = list(_dump(NETFILTER, GET_RULE, request))
    except OSError:
        return []
    return [tuple(_expressions(_attributes(rule[4:]).get(4, b""))) for rule in rules]


def _expressions(listed: bytes) -> Iterator[Expression]:
    position = 0
    while position < len(listed):
        (length,) = struct.unpack_from("=H", listed, position)
        values = _attributes(listed[position + 4 : position + length])
        name, data = _text(values[1]), values.get(2, b"")
        if name in EXTENSIONS:
            yield Expression(name, _attributes(data)[1].rstrip(b"\0"))
        elif name == "cmp":
            # nft fills the name of an interface with zeros, and iptables ends it with one
            parts = _attributes(data)
            value = _attributes(parts[3])[1]
            yield Expression(name, parts[1] + parts[2] + value[: len(value.rstrip(b"\0")) + 1])
        elif name != "counter":
            yield Expression(name, data)
        position += length + 3 & ~3
