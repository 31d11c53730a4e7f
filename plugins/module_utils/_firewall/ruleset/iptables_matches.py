# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The matches of iptables (iptables-extensions(8)). An extension or an option that is not listed here is unknown."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from .matches import ALL_BITS, BY_CHANCE, NAT_FLAGS, PROTOCOLS, TCP_FLAGS, TRACKED, UNKNOWN, AnyOf, Condition, Match, any_bit, one_of

EXTENSIONS = (
    *("", "addrtype", "bpf", "comment", "connmark", "conntrack", "esp", "iprange", "limit", "mark"),
    *("multiport", "owner", "pkttype", "policy", "sctp", "set", "state", "tcp", "u32", "udp"),
)
LISTS = {
    "-s": "source",
    "-d": "destination",
    "--src-range": "source",
    "--dst-range": "destination",
    "--src-type": "source_type",
    "--dst-type": "destination_type",
    "--pkt-type": "packet_type",
    "--ctorigdst": "original_destination",
    "--ctdir": "direction",
    "--pol": "policy",
    "--uid-owner": "owner",
    "--gid-owner": "owner",
}
PORTS = {"--dport": "port", "--dports": "port", "--sport": "source_port", "--sports": "source_port", "--ctorigdstport": "original_port"}
INTERFACES = {"-i": "incoming", "-o": "outgoing"}
FLAGS = {"-f": ("fragment", 1), "--socket-exists": ("sender", "program")}
ALWAYS = ("--comment", "--dir", "--strict", "--limit", "--limit-burst", "-p all", "--proto esp", "--mode transport")
"""Options that hold for each packet. The last two describe the IPsec of Docker."""
MODIFIERS = ("--limit-iface-in", "--limit-iface-out", "--return-nomatch")
"""Options that change the meaning of the others of their extension."""
_TCP_FLAGS = {**TCP_FLAGS, "all": 63, "none": 0}
_BPF_VNI = re.compile(r",116 0 0 8,21 \d+ \d+ (\d+),")
_U32_VNI = re.compile(r"(?i)@(?:0xc|12)&0xffffff00=(0x[0-9a-f]+|\d+)$")


class Option(NamedTuple):
    """One option of a rule."""

    name: str
    value: str
    negated: bool


def parse_matches(options: Sequence[Option]) -> Iterator[Condition]:
    """Yield the conditions for the options before the target."""
    extensions: list[tuple[str, list[Option]]] = [("", [])]
    for option in options:
        if option.name == "-m":
            extensions.append((option.value, []))
        else:
            owner = extensions[-1] if option.name.startswith("--") else extensions[0]
            owner[1].append(option)
    for name, own_options in extensions:
        yield from _of_extension(name, tuple(own_options))


def masked(text: str) -> tuple[int, int]:
    """Return the value and the mask of a mark, such as 0x2/0xff."""
    value, _slash, mask = text.partition("/")
    return int(value, 0), int(mask, 0) if mask else ALL_BITS


@lru_cache(maxsize=256)
def _of_extension(extension: str, options: tuple[Option, ...]) -> Sequence[Condition]:
    names = {option.name for option in options}
    if extension == "statistic":
        return [BY_CHANCE]
    if extension not in EXTENSIONS or names.intersection(MODIFIERS):
        return [UNKNOWN]
    try:
        found = [_of_option(extension, option) for option in options if not _always_holds(option)]
    except (KeyError, ValueError):
        return [UNKNOWN]
    if extension in ("connmark", "conntrack") and "--ctstate" not in names:
        found.append(TRACKED)
    return found


def _always_holds(option: Option) -> bool:
    return not option.negated and (option.name in ALWAYS or f"{option.name} {option.value}" in ALWAYS)


def _of_option(extension: str, option: Option) -> Condition:
    name, value, negated = option
    if name in LISTS:
        return one_of(LISTS[name], *value.split(","), negated=negated)
    if name in PORTS:
        return _ports(PORTS[name], value, negated)
    if name in INTERFACES:
        return one_of(INTERFACES[name], re.sub(r"\+$", "*", value), negated=negated)
    if name in FLAGS:
        return one_of(*FLAGS[name], negated=negated)
    if name == "--mark":
        mark, mask = masked(value)
        return one_of(extension, mark, negated=negated, mask=mask)
    return _PARSERS[name](value, negated) if name in _PARSERS else UNKNOWN


def _protocol(value: str, negated: bool) -> Condition:
    return one_of("protocol", PROTOCOLS.get(value, value), negated=negated)


def _ports(field: str, value: str, negated: bool = False) -> Match:
    return one_of(field, *value.replace(":", "-").split(","), negated=negated)


def _either_port(value: str, negated: bool) -> Condition:
    return AnyOf(((_ports("port", value),), (_ports("source_port", value),)), negated)


def _state(value: str, negated: bool) -> Condition:
    states = value.split(",")
    translations = sum(NAT_FLAGS.get(state.lower(), 0) for state in states)
    if not translations:
        return one_of("state", *states, negated=negated)
    return AnyOf(((one_of("state", *states),), (TRACKED, any_bit("nat", translations))), negated)


def _tcp_flags(value: str, negated: bool) -> Condition:
    examined, expected = (sum(_TCP_FLAGS[flag] for flag in flags.split(",")) for flags in value.lower().split())
    return one_of("tcp_flags", expected, negated=negated, mask=examined)


def _set(value: str, negated: bool) -> Condition:
    name, side = value.split()
    return Match("source" if side.startswith("src") else "destination", negated=negated, ipset=name)


def _vni(value: str, negated: bool) -> Condition:
    """Return the VNI that a match of Docker selects, from its bytecode or from its expression for u32."""
    vnis = _BPF_VNI.findall(value) or [int(word, 0) >> 8 for word in _U32_VNI.findall(value)]
    return one_of("vni", *vnis, negated=negated) if len(vnis) == 1 else UNKNOWN


_PARSERS = {
    "-p": _protocol,
    "--ports": _either_port,
    "--ctstate": _state,
    "--state": _state,
    "--tcp-flags": _tcp_flags,
    "--match-set": _set,
    "--bytecode": _vni,
    "--u32": _vni,
}
