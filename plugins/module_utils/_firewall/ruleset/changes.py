# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a rule does to a packet besides its verdict: marks, connection tracking and NAT."""

from __future__ import annotations

import operator
from dataclasses import replace
from typing import NamedTuple, Union

from .matches import ALL_BITS
from .packet import INVALID, UNTRACKED, Packet

OPERATORS = {"&": operator.and_, "|": operator.or_, "^": operator.xor, "<<": operator.lshift, ">>": operator.rshift}
Term = Union[int, str, None, tuple[str, "Term", "Term"]]
"""A number, "mark", "connmark", an unknown value, or one of OPERATORS with its two operands."""


class SetMark(NamedTuple):
    """Sets the `field` "mark" or "connmark"."""

    field: str
    value: Term

    def apply(self, packet: Packet) -> Packet:
        value = _compute(self.value, packet)
        if self.field == "mark":
            return replace(packet, mark=value)
        return replace(packet, connmark=value) if packet.is_tracked else packet


class NoTrack:
    """Exempts a packet from connection tracking, unless that has seen it already."""

    def apply(self, packet: Packet) -> Packet:
        return replace(packet, state=UNTRACKED) if packet.state == INVALID else packet


Change = Union[SetMark, NoTrack]


class Translation(NamedTuple):
    """The new address and port of a rule for NAT. Each is "" if the rule has none, and can be a range."""

    address: str = ""
    port: str = ""

    def apply(self, target: str, packet: Packet) -> Packet:
        address = "" if "-" in self.address else self.address
        if target in ("SNAT", "MASQUERADE"):
            return replace(packet, source=address, source_port=self._port(packet.source_port), from_host=None, masqueraded=True)
        packet = replace(packet, port=self._port(packet.port), original=(packet.destination, packet.port))
        if target == "REDIRECT":
            return replace(packet, destination="", to_host=True)
        return replace(packet, destination=address, to_host=None) if self.address else packet

    def _port(self, current: int | None) -> int | None:
        if not self.port:
            return current
        return int(self.port) if self.port.isdigit() else None


ANYWHERE = Translation("0.0.0.0-255.255.255.255", "1-65535")
"""For a rule that computes its translation."""


def _compute(term: Term, packet: Packet) -> int | None:
    if isinstance(term, str):
        return packet.mark if term == "mark" else packet.connmark
    if not isinstance(term, tuple):
        return term
    name, left, right = term[0], _compute(term[1], packet), _compute(term[2], packet)
    if name == "&" and 0 in (left, right):
        return 0
    if left is None or right is None:
        return None
    return int(OPERATORS[name](left, right)) & ALL_BITS
