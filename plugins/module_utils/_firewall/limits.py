# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares and combines the limits of published ports. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .rules.model import FAMILIES, Published, port_range
from .ruleset.nftables_parse import format_addresses, subnet_ranges

ANY_CLIENT = '`{{port: {}, protocol: {}, sources: [0.0.0.0/0, "::/0"]}}`'
"""The entry that opens a port on purpose."""
_FREE = re.compile(b"\0+")


def limit_of(limits: Iterable[Published], port: int, protocol: str) -> Published | None:
    """Return the limit that applies to a port."""
    return next((limit for limit in limits if limit.covers(port, protocol)), None)


def by_port(limits: Sequence[Published]) -> dict[tuple[int, str], Published]:
    """Return the `limit_of` each port that has one, by its number and protocol."""
    return {(port, limit.protocol): limit for limit in reversed(limits) for port in limit.ports}


def without(limits: Iterable[Published], others: Iterable[Published]) -> list[Published]:
    """Return the parts of the limits whose ports none of the others has."""
    taken: dict[str, bytearray] = defaultdict(lambda: bytearray(2**16))
    for other in others:
        taken[other.protocol][other.port : other.ports.stop] = b"\1" * other.count
    parts = ((limit, part) for limit in limits for part in _FREE.finditer(taken[limit.protocol], limit.port, limit.ports.stop))
    return [replace(limit, port=part.start(), count=part.end() - part.start()) for limit, part in parts]


def is_enforced(limit: Published, rules: Iterable[Published]) -> bool:
    """Return whether the rules limit each port of a limit, and admit no other client."""
    strict = [rule for rule in rules if _overlap(limit, rule) and _is_within(rule, limit)]
    return not without([limit], strict)


def unenforced(limits: Iterable[Published], rules: Sequence[Published]) -> list[Published]:
    """Return the limits that the rules do not enforce. No two rules have the same port."""
    of_port = by_port(rules)

    def rules_for(limit: Published) -> Iterable[Published]:
        return {rule.port: rule for port in limit.ports if (rule := of_port.get((port, limit.protocol)))}.values()

    return [limit for limit in limits if not is_enforced(limit, rules_for(limit))]


def within(limits: Iterable[Published], others: Iterable[Published]) -> list[Published]:
    """Return the parts of the limits whose ports one of the others has."""
    whole = list(limits)
    return without(whole, without(whole, others))


def kept_limits(unlisted: Iterable[Published], ports: Sequence[Mapping[str, Any]]) -> list[Published]:
    """Return the parts of the limits that one of the `ports` keeps. The other ports of a range can belong to other services."""
    ranges = [(port["protocol"], port_range(port["port"])) for port in ports]
    keeping = [Published(protocol, numbers.start, {}, count=len(numbers)) for protocol, numbers in ranges if numbers]
    return within((limit for limit in unlisted if not limit.is_public), keeping)


def named_ports(names: Iterable[str]) -> list[dict[str, Any]]:
    """Return names such as "80/tcp" as `port` and `protocol`."""
    parts = (name.partition("/") for name in names)
    return [{"port": int(number), "protocol": protocol} for number, _slash, protocol in parts if number.isdigit()]


def _overlap(limit: Published, other: Published) -> bool:
    return limit.protocol == other.protocol and (limit.port in other.ports or other.port in limit.ports)


def _is_within(rule: Published, limit: Published) -> bool:
    if rule.peers and not limit.peers:
        return False
    return all(_covers(limit.sources[family], rule.sources[family]) for family in FAMILIES)


def _covers(allowed: Sequence[str], admitted: Sequence[str]) -> bool:
    """Return whether the allowed subnets cover the admitted ones. nftables merges adjacent subnets, so the texts can differ."""
    return format_addresses(subnet_ranges([*allowed, *admitted])) == format_addresses(subnet_ranges(allowed))
