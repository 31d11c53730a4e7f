# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The subnets of overlay networks that request none.

Docker takes them from the default address pools, and does not know the addresses of the hosts. Which subnet it takes next depends on its
version and on its last restart. So if the hosts use a part of the pools, the plan chooses the subnet, and shows it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.values import overlap
from .address_plan import HostAddresses, UsedSubnet
from .model import requested_driver, subnets_of
from .pools import DefaultPools
from .subnets import Pool


def with_chosen_subnets(new: Sequence[Item], existing: Sequence[Item], pools: DefaultPools | None, hosts: HostAddresses) -> list[Item]:
    """Give the new networks the last free subnets of the pools, since Docker gives the first ones to the networks of other users."""
    if pools is None or not _in_pools(pools, hosts):
        return list(new)
    used = _taken([*existing, *new], hosts)
    own = {item.name: item for item in new}
    known = {item.name for item in existing}
    # in the plan, the networks of an earlier module do not exist yet, but they will have their subnets
    earlier = [name for name, subnets in hosts.networks.items() if not subnets and name not in own and name not in known]
    without_subnet = [item.name for item in new if _needs_subnet(item)]
    for name in earlier + without_subnet:
        subnet = _free(lambda taken: pools.last_free(pools.size, taken), used, hosts)
        if not subnet:
            continue
        used.append(subnet)
        if name in own:
            own[name] = _with_subnet(own[name], subnet)
    return list(own.values())


def with_ingress_subnet(ingress: Item, others: Sequence[Item], pools: DefaultPools | None, hosts: HostAddresses) -> Item:
    """Return a new ingress network with the first free subnet of the pools.

    The temporary networks of its replacement have the last ones.
    """
    if pools is None or not _in_pools(pools, hosts) or not _needs_subnet(ingress):
        return ingress
    subnet = _free(pools.first_free, _taken(others, hosts), hosts)
    return _with_subnet(ingress, subnet) if subnet else ingress


def first_ingress_subnet(hosts: HostAddresses) -> str:
    """Return the subnet for the ingress network of a new swarm, if hosts use the one that Docker gives it at its creation.

    Otherwise empty.
    """
    pools = hosts.new_pools
    if pools is None or not any(overlap(pools.first_free(()), used.subnet) for used in hosts.avoided if not used.summary):
        return ""
    return _free(pools.first_free, _taken((), hosts), hosts)


def pool_problems(new: Mapping[str, Item], existing: Sequence[Item], pools: DefaultPools | None) -> list[Problem]:
    """Return a problem for each new network for which the default pools have no subnet. The keys of `new` name the networks in messages.

    If no subnet is free, the Engine accepts the network (HTTP 201) but never allocates a subnet for it.
    """
    needing = [where for where, item in new.items() if _needs_subnet(item)]
    if pools is None or not pools.size or not needing:
        return []
    overlays = [item for item in [*existing, *new.values()] if item.values.get("driver") == "overlay"]
    free = pools.free([subnet for item in overlays for subnet in subnets_of(item)])
    reason = f"the default address pools ({pools}) have {free} of {pools.free(())} subnets free, and {len(needing)} new networks need one"
    return [Problem(where, reason, "Set a subnet outside of these pools") for where in needing[free:]]


def pool_warnings(new: Mapping[str, Item], pools: DefaultPools | None, hosts: HostAddresses) -> list[str]:
    """Name the new networks that get a subnet inside a network of the hosts. That part of it can be unused."""
    overlapped = _in_pools(pools, hosts) if pools else []
    if not overlapped:
        return []
    reason = f"the default address pools ({pools}) have no free subnet outside of {'; '.join(map(str, overlapped))}"
    fix = "Set a subnet that is free on every host, or containers do not reach the machines in the subnet that Docker chooses"
    return [str(Problem(where, reason, fix)) for where, item in new.items() if _needs_subnet(item)]


def _needs_subnet(item: Item) -> bool:
    own_addresses = item.values.get("config_only") or item.values.get("config_from") or subnets_of(item)
    return requested_driver(item) == "overlay" and not own_addresses and item.values.get("ipam_driver", "default") == "default"


def _in_pools(pools: DefaultPools, hosts: HostAddresses) -> list[UsedSubnet]:
    if not pools.size:
        return []
    return [used for used in hosts.avoided if any(overlap(used.subnet, pool) for pool in pools.subnets)]


def _taken(networks: Sequence[Item], hosts: HostAddresses) -> list[str]:
    taken = [subnet for item in networks for subnet in subnets_of(item)]
    for subnets in hosts.networks.values():
        taken += subnets
    return taken


def _free(find: Callable[[Sequence[str]], str], used: Sequence[str], hosts: HostAddresses) -> str:
    """Return a subnet that is free on every host. If summary routes cover the pools, one that overlaps only these."""
    everything = [host_subnet.subnet for host_subnet in hosts.avoided]
    without_summaries = [host_subnet.subnet for host_subnet in hosts.avoided if not host_subnet.summary]
    of_hosts = [host_subnet.subnet for host_subnet in hosts.used_subnets if not host_subnet.summary]
    return find([*used, *everything]) or find([*used, *without_summaries]) or find([*used, *of_hosts])


def _with_subnet(item: Item, subnet: str) -> Item:
    return replace(item, values={**item.values, "subnets": (Pool(subnet),)})
