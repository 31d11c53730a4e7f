# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares and combines the limits of published ports. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .rules.model import FAMILIES, Published, port_range
from .ruleset.nftables_parse import format_addresses, subnet_ranges

ANY_CLIENT = '`{{port: {}, protocol: {}, sources: [0.0.0.0/0, "::/0"]}}`'
"""The entry that opens a port on purpose."""


def limit_of(limits: Iterable[Published], port: int, protocol: str) -> Published | None:
    """Return the limit that applies to a port."""
    return next((limit for limit in limits if limit.covers(port, protocol)), None)


def without(limits: Iterable[Published], others: Iterable[Published]) -> list[Published]:
    """Return the parts of the limits whose ports none of the others has."""
    left = list(limits)
    for other in others:
        left = [part for limit in left for part in _outside(limit, other)]
    return left


def is_enforced(limit: Published, rules: Iterable[Published]) -> bool:
    """Return whether the rules limit each port of a limit, and admit no other client."""
    strict = [rule for rule in rules if _overlap(limit, rule) and _is_within(rule, limit)]
    return not without([limit], strict)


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


def _outside(limit: Published, other: Published) -> list[Published]:
    if not _overlap(limit, other):
        return [limit]
    parts = (range(limit.port, other.port), range(other.ports.stop, limit.ports.stop))
    return [replace(limit, port=ports.start, count=len(ports)) for ports in parts if ports]


def _is_within(rule: Published, limit: Published) -> bool:
    if rule.peers and not limit.peers:
        return False
    return all(_covers(limit.sources[family], rule.sources[family]) for family in FAMILIES)


def _covers(allowed: Sequence[str], admitted: Sequence[str]) -> bool:
    """Return whether the allowed subnets cover the admitted ones. nftables merges adjacent subnets, so the texts can differ."""
    return format_addresses(subnet_ranges([*allowed, *admitted])) == format_addresses(subnet_ranges(allowed))
