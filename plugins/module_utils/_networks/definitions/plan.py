# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the networks: create, remove, or recreate them. Docker cannot change an existing network."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.core.errors import about, at
from ..._base.core.item import Item, owned
from ..._base.core.plan import Plan, Problem, empty_exclusive_list
from .address_plan import HostAddresses, check_host_addresses, with_chosen_mtu
from .bridges import place_bridges
from .free_subnets import pool_problems, pool_warnings, with_chosen_subnets
from .model import Networks, RequestedNetworks, requested_driver, subnets_of
from .problems import (
    change_problems,
    creation_problems,
    hidden_subnet_warnings,
    missing_config_warnings,
    overlap_problems,
    removal_problems,
    unknown_owner_warnings,
)
from .steps import create_step, network_body, predicted_network, remove_step
from .successors import former_body, local_successor

FIRST_WITHOUT_SUBNETS = 27
"""No later release is known to allocate an IPv6 subnet of an overlay network."""
IPV6_FIX = "Remove this subnet and `enable_ipv6`"


def plan_around(recreated: Plan[Networks], requested: RequestedNetworks, host_addresses: HostAddresses) -> Plan[Networks]:
    """Remove networks, so that their subnets are free. Then follow the plan that recreates networks, and create new ones."""
    current, networks = recreated.before, recreated.after
    existing = {item.name: item for item in networks.items if item.values["scope"] == requested.scope}
    present = [item for item in requested.items if item.state == "present"]
    absent = [item for item in requested.items if item.state == "absent"]

    unlisted = _unlisted(requested, existing)
    pruned = [item for item in unlisted if _is_ours(item, requested)]
    unneeded = [existing[item.name] for item in absent if item.name in existing]
    removed = [item for item in (*unneeded, *pruned) if not _is_removed_later(item, requested, networks)]
    successors = _local_successors(present, existing)
    replaced = [existing.pop(name) for name in successors]
    removed += replaced
    removed_ids = {item.id for item in removed}
    remaining = tuple(item for item in networks.items if item.id not in removed_ids)
    missing = [with_chosen_mtu(successors.get(item.name, item), host_addresses) for item in present if item.name not in existing]
    missing = with_chosen_subnets(missing, remaining, networks.default_pools, host_addresses)
    bridges = place_bridges(missing, remaining, host_addresses.local)
    missing = bridges.after

    problems = [*recreated.problems, *bridges.problems]
    if not requested.other_tasks.is_last:
        # an absent config-only network is the consent for its own networks
        problems += empty_exclusive_list("networks", present, [item.name for item in pruned if owned(item.document.get("Labels") or {})])
    for item in removed:
        problems += removal_problems(item, networks, remaining, requested.other_tasks, is_replaced=item.name in successors)
    for item in present:
        if item.name in existing:
            problems += change_problems(item, existing[item.name], networks)
        else:
            problems += creation_problems(item, requested, replace(networks, items=remaining))
    problems += overlap_problems(missing, remaining)

    # A config-only network is created before the networks that use it, and removed after them. Networks with a subnet are created before
    # those without one, because Docker gives these the first free subnet.
    removed.sort(key=lambda item: bool(item.values["config_only"]))
    missing.sort(key=lambda item: (not item.values.get("config_only"), not subnets_of(item)))
    removals = [remove_step(item) for item in removed]
    former = {item.name: former_body(item) for item in replaced}
    creations = [create_step(item, network_body(item), old=former.get(item.name)) for item in missing]
    after = replace(networks, items=(*remaining, *map(predicted_network, missing)))

    addresses = _check_addresses(replace(requested, items=tuple(present)), current, after, host_addresses)
    warnings = list(addresses.warnings)
    if requested.scope == "swarm":
        warnings = [*missing_config_warnings(missing, networks, host_addresses.config_only), *warnings]
    warnings += hidden_subnet_warnings(present, existing)
    warnings += unknown_owner_warnings([item for item in unlisted if item not in pruned], networks)
    steps = (*removals, *recreated.steps, *creations)
    warnings = [*recreated.warnings, *bridges.warnings, *warnings]
    return Plan(current, after, steps, (*problems, *addresses.problems), tuple(warnings), addresses.faults)


def _local_successors(present: Sequence[Item], existing: dict[str, Item]) -> dict[str, Item]:
    """Return the local networks that are recreated, by name. A network follows its config-only network."""
    pairs = [(item, existing[item.name]) for item in present if item.name in existing]
    configs = {item.name for item, old in pairs if old.values["config_only"] and local_successor(item, old)}
    successors = (local_successor(item, old, has_new_config=old.values["config_from"] in configs) for item, old in pairs)
    return {item.name: item for item in successors if item}


def _is_removed_later(network: Item, requested: RequestedNetworks, current: Networks) -> bool:
    """Return whether a later task of the run removes a network, after its users."""
    others, planned = requested.other_tasks, requested.planned_services
    if network.values["config_only"]:
        return others.removes_configs
    users, containers = current.users.get(network.id, ()), current.containers.get(network.id, ())
    if not (users or containers) or any(network.name in planned.get(user, ()) for user in users):
        return False
    return others.frees or (not containers and all(user in planned for user in users))


def _unlisted(requested: RequestedNetworks, existing: dict[str, Item]) -> list[Item]:
    """Return the networks that an exclusive list lacks, except for the ingress network."""
    names = {item.name for item in requested.items} | requested.declared
    unlisted = [item for item in existing.values() if item.name not in names and not item.document.get("Ingress")]
    return unlisted if requested.exclusive else []


def _is_ours(network: Item, requested: RequestedNetworks) -> bool:
    """Return whether `exclusive` removes a network. With `config_from`, Docker allows no label that shows who created it."""
    return owned(network.document.get("Labels") or {}) or network.values["config_from"] in requested.other_tasks.absent_configs


def _check_addresses(requested: RequestedNetworks, current: Networks, after: Networks, host_addresses: HostAddresses) -> Plan[None]:
    """Compare the networks of the plan with the hosts, the default address pools and the version of the Engine."""
    ids = {item.id for item in current.items}
    where = {item.name: item.where for item in requested.items}
    new = {where.get(item.name) or f"network {item.name}": item for item in after.items if item.id not in ids}
    kept = [item for item in after.items if item.id in ids]
    found = check_host_addresses(new, kept, requested.items, host_addresses)
    ipv6_problems, ipv6_warnings = check_ipv6(new, current.engine_major)
    problems = (*found.problems, *pool_problems(new, kept, after.default_pools), *ipv6_problems)
    warnings = (*found.warnings, *pool_warnings(new, after.default_pools, host_addresses), *ipv6_warnings)
    return replace(found, problems=problems, warnings=warnings)


def check_ipv6(networks: Mapping[str, Item], engine_major: int) -> tuple[list[Problem], list[str]]:
    """Return the problems and warnings of the networks that a plan creates, by their place in the options.

    IPv6 on new overlay networks, which depends on the version of the Engine.

    Since 27.0, the leader books each subnet as one of IPv4, and then does not find an IPv6 subnet again (moby/moby#52469). Docker accepts
    such a network, but never allocates it.
    """
    problems = []
    warnings = []
    for where, network in networks.items():
        if requested_driver(network) != "overlay" or not network.values.get("enable_ipv6"):
            continue
        subnets = ", ".join(subnet for subnet in subnets_of(network) if ipaddress.ip_network(subnet).version == 6)
        if subnets and engine_major >= FIRST_WITHOUT_SUBNETS:
            reason = f"Docker {engine_major} cannot allocate an overlay network with the IPv6 subnet {subnets} (moby/moby#52469)"
            problems.append(Problem(where, reason, IPV6_FIX))
        elif subnets:
            reason = f"Docker {FIRST_WITHOUT_SUBNETS} and newer cannot allocate an overlay network with the IPv6 subnet {subnets}"
            warnings.append(about(where, f"{reason} (moby/moby#52469). {IPV6_FIX} before a manager runs one of these versions."))
        elif 0 < engine_major < FIRST_WITHOUT_SUBNETS:
            reason = "enable_ipv6 is true, but there is no IPv6 subnet"
            problems.append(Problem(at(where, "subnets"), reason, "Add one, such as fd00:20::/64"))
        else:
            reason = "the swarm assigns no IPv6 addresses on this network"
            warnings.append(about(where, f"{reason}, so its containers must use IPv4 between nodes."))
    return problems, warnings
