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

KEPT_LIMIT = "Port {}: its limit stays until its service has left it. Then the next run of the role firewall removes it."
OPENS_PORT = (
    "Port {}: it is published, and the run removes its limit, so any client can reach its service. "
    "The list of limits is exact. To keep this one, add it to the list."
)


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


def kept_limits(unlisted: Iterable[Published], ports: Sequence[Mapping[str, Any]]) -> list[tuple[Published, str]]:
    """Return the limits that one of the `ports` keeps, each with its warning. The controller warns of a port with a `place`."""
    kept = []
    for limit in unlisted:
        for port in ports:
            if any(limit.covers(number, port["protocol"]) for number in port_range(port["port"])):
                kept.append((limit, "" if "place" in port else KEPT_LIMIT.format(limit.subject)))
                break
    return kept


def removal_warning(limit: Published, published: Iterable[tuple[int, str]]) -> str:
    """Return the warning for a limit that a run removes. `published` are the ports of the host."""
    if any(limit_of([limit], port, protocol) for port, protocol in published):
        return OPENS_PORT.format(limit.subject)
    return f"Port {limit.subject}: the run removes its limit. Docker forwards no such port on this host now."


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
