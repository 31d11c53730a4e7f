# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps docker0 away from the addresses that the host must reach."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from ipaddress import IPv4Network

from ..._base.core.bridge_subnets import (
    DOCKER0,
    POOLS_SETTING,
    LocalAddresses,
    check_subnets,
    choose_subnet,
    covered,
    free_subnets,
    no_subnet_problem,
    parse_pools,
)
from ..._base.core.plan import Problem
from .config_file import Settings
from .model import flag_keys, merge

SUBNET_KEYS = ("bip", "fixed-cidr")
KEYS = (*SUBNET_KEYS, "bridge", POOLS_SETTING)
"""The settings that decide the subnet of docker0."""
OPTION = "`bip` of engine_daemon (module daemon_config)"


@dataclass(frozen=True)
class DefaultBridge:
    """`added` joins the requested settings. `early` must be in the file before a package starts Docker."""

    added: Settings = field(default_factory=dict)
    early: Settings = field(default_factory=dict)
    problems: Sequence[Problem] = ()
    warnings: Sequence[str] = ()


def can_move(before: Settings, after: Settings, is_running: bool) -> bool:
    """Return whether the next start of Docker can give docker0 a new subnet."""
    return not is_running or any(before.get(key) != after.get(key) for key in KEYS)


def plan_default_bridge(before: Settings, requested: Settings, arguments: Sequence[str], host: LocalAddresses) -> DefaultBridge:
    """Choose `bip` if Docker would take a harmful subnet, and check the one of the user."""
    after = merge(before, requested)
    if set(KEYS).intersection(flag_keys(arguments)) or not can_move(before, after, DOCKER0 in host.bridges):
        return DefaultBridge()
    early = {}
    if covered(_subnet(before, host), host):
        early = {key: requested[key] for key in KEYS if key in requested}
    subnet = _subnet(after, host)
    if not covered(subnet, host):
        return DefaultBridge(early=early)
    if "bip" in requested or any(map(after.get, SUBNET_KEYS)):
        problems, warnings = check_subnets(DOCKER0, [subnet], host, OPTION)
        return DefaultBridge({}, early, problems, warnings)
    host = replace(host, pools=parse_pools(after.get(POOLS_SETTING)))
    free = choose_subnet(DOCKER0, host)
    if not free:
        return DefaultBridge(problems=[no_subnet_problem(DOCKER0, host, OPTION)])
    network = IPv4Network(free)
    added = {"bip": f"{network.network_address + 1}/{network.prefixlen}"}
    return DefaultBridge(added, {**early, **added})


def _subnet(settings: Settings, host: LocalAddresses) -> str:
    """Return the subnet that Docker gives docker0 with these settings, "" if it creates none."""
    if settings.get("bridge"):
        return ""
    for key in SUBNET_KEYS:
        if settings.get(key):
            return str(settings[key])
    return next(free_subnets(parse_pools(settings.get(POOLS_SETTING)), host.connected), "")
