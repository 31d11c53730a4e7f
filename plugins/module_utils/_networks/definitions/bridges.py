# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps new bridge networks away from the addresses that their host must reach."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from ..._base.core.bridge_subnets import (
    LocalAddresses,
    check_subnets,
    choose_subnet,
    covered,
    describe,
    free_subnets,
    needs_choice,
    no_subnet_problem,
)
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem
from .model import requested_driver, subnets_of
from .subnets import Pool

WITHOUT_ROUTE = "com.docker.network.bridge.inhibit_ipv4"


def place_bridge(network: Item, host: LocalAddresses, option: str, taken: Sequence[str] = ()) -> Plan[Item]:
    """Check the subnet of a new bridge, or give it one. `option` is where the user sets it."""
    if subnets_of(network):
        problems, warnings = check_subnets(network.where, subnets_of(network), host, option)
        return Plan(network, network, (), tuple(problems), tuple(warnings))
    if not needs_choice(host):
        return Plan(network, network)
    subnet = choose_subnet(network.name, host, taken)
    if not subnet:
        return Plan(network, network, problems=(no_subnet_problem(network.where, host, option),))
    return Plan(network, replace(network, values={**network.values, "subnets": (Pool(subnet),)}))


def place_bridges(new: Sequence[Item], existing: Sequence[Item], host: LocalAddresses) -> Plan[list[Item]]:
    """Do the same for the bridges among the `new` networks."""
    taken = [subnet for item in (*new, *existing) for subnet in subnets_of(item)]
    configs = {item.name: subnets_of(item) for item in (*existing, *new) if item.values.get("config_only")}
    networks = []
    problems: list[Problem] = []
    warnings: list[str] = []
    for network in new:
        config = network.values.get("config_from")
        if not _gets_route(network):
            placed = Plan(network, network)
        elif config or network.values.get("scope") == "swarm":
            placed = _check_indirect(network, configs.get(config or ""), host)
        else:
            placed = place_bridge(network, host, "`subnet`", taken)
            taken += subnets_of(placed.after)
        networks.append(placed.after)
        problems += placed.problems
        warnings += placed.warnings
    return Plan(list(new), networks, (), tuple(problems), tuple(warnings))


def _gets_route(network: Item) -> bool:
    """Return whether the host gets a route to a subnet that Docker's own IPAM driver manages."""
    values = network.values
    if requested_driver(network) != "bridge" or values.get("config_only"):
        return False
    if (values.get("driver_opts") or {}).get(WITHOUT_ROUTE) == "true" or values.get("enable_ipv4") is False:
        return False
    return bool(subnets_of(network)) or values.get("ipam_driver", "default") == "default"


def _check_indirect(network: Item, subnets: Sequence[str] | None, host: LocalAddresses) -> Plan[Item]:
    """Check a bridge that only a config-only network can give `subnets`. None: there is no such one."""
    option = "a config-only network, and name that in `config_from`"
    if subnets:
        problems, warnings = check_subnets(network.where, subnets, host, "its config-only network")
        return Plan(network, network, (), tuple(problems), tuple(warnings))
    if subnets is None and network.values.get("config_from"):
        return Plan(network, network)
    subnet = next(free_subnets(host.pools, host.connected), "")
    lost = covered(subnet, host)
    if not lost:
        return Plan(network, network)
    reason = f"Docker would give it the subnet {subnet}, which contains {describe(lost)}"
    problem = Problem(network.where, reason, f"Set a free subnet in {option}")
    if host.ssh_client in lost:
        return Plan(network, network, problems=(problem,))
    return Plan(network, network, warnings=(str(problem),))
