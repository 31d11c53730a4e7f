# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions of a rule. For a packet, each is true, false or unknown (None)."""

from __future__ import annotations

import ipaddress
from bisect import bisect_left
from collections.abc import Callable, Iterable, Mapping
from functools import cached_property, lru_cache
from operator import attrgetter
from typing import Any, NamedTuple, Union

from .packet import BARE_PROTOCOLS, ESTABLISHED, INVALID, UNTRACKED, Packet

ALL_BITS = 0xFFFFFFFF
TCP_FLAGS = {"fin": 1, "syn": 2, "rst": 4, "psh": 8, "ack": 16, "urg": 32, "ecn": 64, "cwr": 128}
NAT_FLAGS = {"snat": 16, "dnat": 32}
PROTOCOLS = {**BARE_PROTOCOLS, "1": "icmp", "6": "tcp", "17": "udp", "132": "sctp"}
UNPRIVILEGED = (1024, 65535)
_IPV6 = 1 << 128
"""Keeps the numbers of IPv6 addresses apart from those of IPv4."""
_ADDRESS_TYPES = {True: "LOCAL", False: "UNICAST", None: None}


@lru_cache(maxsize=1024)
def _address(text: str) -> int | None:
    try:
        return _number(text)
    except ValueError:
        return None


NUMBERS: Mapping[str, Callable[[Packet], int | None]] = {
    "source": lambda packet: _address(packet.source),
    "destination": lambda packet: _address(packet.destination),
    "original_destination": lambda packet: _address(packet.server[0]),
    "original_port": lambda packet: packet.server[1],
    "tcp_flags": lambda packet: None if packet.is_reply or packet.state == ESTABLISHED else TCP_FLAGS["syn"],
    "nat": lambda packet: NAT_FLAGS["dnat"] * bool(packet.original) + NAT_FLAGS["snat"] * packet.masqueraded,
    "fragment": lambda packet: 0,
    **{name: attrgetter(name) for name in ("port", "source_port", "mark", "connmark", "vni", "family")},
}
"""The fields of a packet that rules compare with ranges."""
NAMES: Mapping[str, Callable[[Packet], str | None]] = {
    "source_type": lambda packet: _ADDRESS_TYPES[packet.from_host],
    "destination_type": lambda packet: _ADDRESS_TYPES[packet.to_host],
    "packet_type": lambda packet: "unicast",
    "direction": lambda packet: "REPLY" if packet.is_reply else "ORIGINAL",
    "policy": lambda packet: "ipsec" if packet.ipsec else "none",
    "sender": lambda packet: "program" if packet.sent_by_program else "kernel",
    "owner": lambda packet: None if packet.sent_by_program else "",
    "chance": lambda packet: None,
    "unknown": lambda packet: None,
    **{name: attrgetter(name) for name in ("protocol", "incoming", "outgoing", "state")},
}
"""Those that they compare with names."""


class Values:
    """What a field is compared with: names ("eth*"), or numbers, addresses, subnets and ranges ("80-89")."""

    def __init__(self, words: Iterable[str]) -> None:
        self.words = tuple(words)

    def has_name(self, name: str) -> bool:
        return name in self.words or name.startswith(self._prefixes)

    def has_range(self, first: int, last: int) -> bool | None:
        """Return whether all of these numbers are among the values. None if only some are."""
        if self._ranges is None:
            return None
        starts, ends = self._ranges
        index = bisect_left(ends, first)
        if index == len(ends) or last < starts[index]:
            return False
        return True if starts[index] <= first and last <= ends[index] else None

    def starts_between(self, first: int, last: int) -> list[int]:
        """Return the first number of each range that begins between two numbers."""
        starts = self._ranges[0] if self._ranges else []
        return starts[bisect_left(starts, first) : bisect_left(starts, last + 1)]

    @cached_property
    def _prefixes(self) -> tuple[str, ...]:
        return tuple(word[:-1] for word in self.words if word.endswith("*"))

    @cached_property
    def _ranges(self) -> tuple[list[int], list[int]] | None:
        """The starts and the ends of the merged ranges. None if a word has another form."""
        try:
            ranges = sorted(map(_range, self.words))
        except ValueError:
            return None
        starts: list[int] = []
        ends: list[int] = []
        for first, last in ranges:
            if ends and first <= ends[-1] + 1:
                ends[-1] = max(last, ends[-1])
            else:
                starts.append(first)
                ends.append(last)
        return starts, ends


Sets = Mapping[str, Values]
"""The addresses of each ipset whose members are known."""


class Match(NamedTuple):
    """Compares a field of NUMBERS or NAMES with `values`, or with the members of an `ipset`."""

    field: str
    values: Values = Values(())
    negated: bool = False
    mask: int = -1
    ipset: str = ""

    def holds(self, packet: Packet, sets: Sets) -> bool | None:
        values = sets.get(self.ipset) if self.ipset else self.values
        if values is None:
            return None
        found = self._has_name(values, packet) if self.field in NAMES else self._has_number(values, packet)
        return None if found is None else found != self.negated

    def _has_name(self, values: Values, packet: Packet) -> bool | None:
        name = NAMES[self.field](packet)
        if name is None:
            return False if values.words == ("lo",) else None
        return values.has_name(name)

    def _has_number(self, values: Values, packet: Packet) -> bool | None:
        number = NUMBERS[self.field](packet)
        if number is None:
            return values.has_range(*UNPRIVILEGED) if self.field == "source_port" else None
        number &= self.mask
        return values.has_range(number, number)


class AnyOf(NamedTuple):
    """Holds if all matches of one of the `choices` do."""

    choices: tuple[tuple[Match, ...], ...]
    negated: bool = False

    def holds(self, packet: Packet, sets: Sets) -> bool | None:
        results = {all_hold(choice, packet, sets) for choice in self.choices}
        if True in results:
            return not self.negated
        return None if None in results else self.negated


Condition = Union[Match, AnyOf]


def all_hold(conditions: Iterable[Condition], packet: Packet, sets: Sets) -> bool | None:
    """Return False if one condition is false, and otherwise None if one is unknown."""
    result: bool | None = True
    for condition in conditions:
        found = condition.holds(packet, sets)
        if found is False:
            return False
        if found is None:
            result = None
    return result


def one_of(field: str, *values: Any, negated: bool = False, mask: int = -1) -> Match:
    """Return the match for a field that has one of these values."""
    return Match(field, Values(map(str, values)), negated, mask)


def any_bit(field: str, bits: int, negated: bool = False) -> Match:
    """Return the match for a field that has one of these bits."""
    return one_of(field, 0, negated=not negated, mask=bits)


UNKNOWN = Match("unknown")
BY_CHANCE = Match("chance")
TRACKED = one_of("state", UNTRACKED, INVALID, negated=True)
"""A match that reads the connection fails without one, even if it is negated."""


def inside(address: str, subnet: str) -> bool | None:
    """Return whether an address is in a subnet. None if one of them is not known."""
    number = _address(address)
    return None if number is None else Values([subnet]).has_range(number, number)


def _number(text: str) -> int:
    if ":" in text:
        return _IPV6 + int(ipaddress.IPv6Address(text))
    return int(ipaddress.IPv4Address(text)) if "." in text else int(text, 0)


def _range(word: str) -> tuple[int, int]:
    address, slash, length = word.partition("/")
    if slash:
        width = 128 if ":" in address else 32
        host_bits = (1 << (width - int(length))) - 1
        number = _number(address)
        return number & ~host_bits, number | host_bits
    first, _dash, last = word.partition("-")
    return _number(first), _number(last or first)
