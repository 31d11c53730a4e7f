# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The matches of nftables (libnftables-json(5)). An expression that is not listed here is unknown."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .matches import (
    ALL_BITS,
    BY_CHANCE,
    NAMES,
    NAT_FLAGS,
    PROTOCOLS,
    TCP_FLAGS,
    TRACKED,
    UNKNOWN,
    AnyOf,
    Condition,
    Match,
    Values,
    any_bit,
    one_of,
)
from .nftables_parse import Table

FIELDS = {
    **dict.fromkeys(("ip saddr", "ip6 saddr"), "source"),
    **dict.fromkeys(("ip daddr", "ip6 daddr"), "destination"),
    **dict.fromkeys(("ip protocol", "ip6 nexthdr", "meta l4proto"), "protocol"),
    **dict.fromkeys(("tcp dport", "udp dport", "sctp dport", "th dport"), "port"),
    **dict.fromkeys(("tcp sport", "udp sport", "sctp sport", "th sport"), "source_port"),
    **dict.fromkeys(("meta iif", "meta iifname"), "incoming"),
    **dict.fromkeys(("meta oif", "meta oifname"), "outgoing"),
    **dict.fromkeys(("meta nfproto", "meta protocol"), "family"),
    **dict.fromkeys(("meta ipsec", "meta secpath"), "policy"),
    **dict.fromkeys(("meta skuid", "meta skgid"), "owner"),
    **dict.fromkeys(("ct original ip daddr", "ct original ip6 daddr"), "original_destination"),
    "@th,96,24": "vni",
    "ct original proto-dst": "original_port",
    "ct direction": "direction",
    "ct mark": "connmark",
    "ct state": "state",
    "ct status": "nat",
    "fib daddr type": "destination_type",
    "fib saddr type": "source_type",
    "meta mark": "mark",
    "meta pkttype": "packet_type",
    "numgen": "chance",
    "tcp flags": "tcp_flags",
}
WORDS = {
    "protocol": PROTOCOLS,
    "family": {"ip": "4", "ipv4": "4", "ip6": "6", "ipv6": "6"},
    "policy": {"True": "ipsec", "False": "none"},
    "packet_type": {"host": "unicast"},
}
"""The values that have another name in the model."""
UPPERCASE = ("state", "direction", "source_type", "destination_type")
FLAGS = {"tcp_flags": TCP_FLAGS, "nat": NAT_FLAGS}
MASKABLE = ("mark", "connmark", *FLAGS)
TRANSPORTS = ("tcp", "udp", "udplite", "sctp", "dccp", "esp", "ah", "comp", "icmp", "icmpv6", "igmp", "gre")
NO_USER = (ALL_BITS, -1)


def field_of(expression: Any) -> str:
    """Return the field of the model that an expression reads, "" if there is none."""
    return FIELDS.get(_name(expression), "")


class Matches:
    """Parses the matches of one table. All of its rules share the values of a named set."""

    def __init__(self, table: Table) -> None:
        self._table = table
        self._named: dict[tuple[str, str], Values] = {}

    def parse(self, left: Any, operator: str, right: Any) -> list[Condition]:
        """Return the conditions for one match."""
        implied = _implied(left)
        # each packet of a program has a user
        if field_of(left) == "owner" and operator == "!=" and right in NO_USER:
            return implied
        try:
            return [*implied, self._compare(left, operator, right)]
        except (KeyError, TypeError, ValueError):
            return [*implied, UNKNOWN]

    def members(self, right: Any) -> list[Any]:
        """Return the values on the right side of a match: one value, a list, or the elements of a set or map."""
        if _is_named(right):
            named = self._table.sets.get(right[1:])
            right = list(named.elements) if named else []
        if isinstance(right, dict) and "set" in right:
            right = right["set"]
        members = right if isinstance(right, list) else [right]
        return [member["elem"]["val"] if isinstance(member, dict) and "elem" in member else member for member in members]

    def _compare(self, left: Any, operator: str, right: Any) -> Condition:
        """Raises KeyError, TypeError or ValueError for a form that is not known."""
        if "concat" in left:
            fields = [FIELDS[_name(part)] for part in left["concat"]]
            return AnyOf(tuple(_row(fields, member["concat"]) for member in self.members(right)), operator == "!=")
        mask = -1
        if "&" in left:
            left, bits = left["&"]
            mask = _bits(field_of(left), bits)
        field = FIELDS[_name(left)]
        if field == "chance":
            return BY_CHANCE
        if field in FLAGS and operator in ("in", "!"):
            return any_bit(field, _bits(field, right) & mask, operator == "!")
        # the status of a connection has more bits than those of NAT
        if field == "nat" and not 0 <= mask <= sum(NAT_FLAGS.values()):
            return UNKNOWN
        if operator in ("==", "!=", "in", "!"):
            return Match(field, self._values(field, right), operator.startswith("!"), mask)
        first = {">=": right, ">": right + 1, "<": right, "<=": right + 1}[operator]
        return one_of(field, _word(field, {"range": [first, ALL_BITS + 1]}), negated=operator.startswith("<"), mask=mask)

    def _values(self, field: str, right: Any) -> Values:
        if field in FLAGS and isinstance(right, list):
            return Values([_word(field, right)])
        if _is_named(right) and (field, right) in self._named:
            return self._named[field, right]
        values = Values(_word(field, member) for member in self.members(right))
        if _is_named(right):
            self._named[field, right] = values
        return values


def _is_named(right: Any) -> bool:
    return isinstance(right, str) and right.startswith("@")


def _name(expression: Any) -> str:
    """Return an expression as users write it, such as "tcp dport"."""
    if not isinstance(expression, dict):
        return ""
    ((kind, details),) = expression.items()
    if kind == "payload" and "base" in details:
        return "@{base},{offset},{len}".format(**details)
    if kind == "payload":
        return f"{details.get('protocol')} {details.get('field')}"
    if kind in ("meta", "ct"):
        return " ".join([kind, *(details[part] for part in ("dir", "family", "key") if part in details)])
    if kind == "fib":
        flags = details.get("flags", "")
        return f"fib {flags if isinstance(flags, str) else ' . '.join(flags)} {details['result']}"
    return str(kind)


def _implied(left: Any) -> list[Condition]:
    """Return the conditions that nft does not print: `tcp dport != 22` holds only for TCP."""
    name = _name(left)
    if name in ("concat", "&"):
        return [condition for part in left[name] for condition in _implied(part)]
    words = name.split(" ")
    found: list[Condition] = [one_of("family", WORDS["family"][word]) for word in words if word in WORDS["family"]]
    if words[0] in TRANSPORTS:
        found.append(one_of("protocol", words[0]))
    if words[0] == "ct" and name != "ct state":
        found.append(TRACKED)
    if FIELDS.get(name) == "owner":
        found.append(one_of("sender", "program"))
    return found


def _row(fields: list[str], members: list[Any]) -> tuple[Match, ...]:
    return tuple(one_of(field, _word(field, member)) for field, member in zip(fields, members))


def _word(field: str, member: Any) -> str:
    """Return one value in the form of `Values`."""
    if field in FLAGS:
        return str(_bits(field, member))
    if isinstance(member, (int, str)):
        word = WORDS.get(field, {}).get(str(member), str(member))
        return word.upper() if field in UPPERCASE else word
    if field in NAMES:
        raise ValueError(member)
    if "prefix" in member:
        return f"{member['prefix']['addr']}/{member['prefix']['len']}"
    return "-".join(map(str, member["range"]))


def _bits(field: str, value: Any) -> int:
    if field not in MASKABLE:
        raise ValueError(field)
    if isinstance(value, Mapping):
        value = value["|"]
    if isinstance(value, list):
        return sum(_bits(field, part) for part in value)
    return value if isinstance(value, int) else FLAGS[field][value]
