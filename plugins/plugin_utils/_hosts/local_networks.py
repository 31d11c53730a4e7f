# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the local networks of all hosts.

The Engine of a host does not know the local networks of other hosts. If address ranges of macvlan or ipvlan networks overlap, two
containers, or a container and a host, get the same address (moby/moby#33793).
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import combinations, product
from typing import Any

from ...module_utils._base.core.item import Item, parse_items
from ...module_utils._base.core.values import overlap
from ...module_utils._networks.definitions.model import NETWORK, parent_of
from ...module_utils._networks.definitions.problems import parent_problems
from ...module_utils._networks.definitions.subnets import Pool


@dataclass(frozen=True)
class HostNetworks:
    """The local networks of a host after the run, by name, and the addresses of its interfaces. A drained host runs no tasks."""

    name: str
    networks: Mapping[str, Item] = field(default_factory=dict)
    interfaces: Mapping[str, Sequence[str]] = field(default_factory=dict)
    drained: bool = False


def parse_host(name: str, requested: Sequence[Mapping[str, Any]], info: Mapping[str, Any], drained: bool) -> HostNetworks:
    """Return a host from its requested networks, and from its current ones as `cluster_info` returns them. Raises InvalidOption."""
    networks = {item.name: item for item in parse_items(NETWORK, info["local_networks"], f"{name}: networks")}
    for item in parse_items(NETWORK, requested, f"{name}: swarm_local_networks"):
        networks.pop(item.name, None)
        if item.state == "present":
            networks[item.name] = item
    return HostNetworks(name, networks, info["interfaces"], drained)


def local_network_problems(
    hosts: Sequence[HostNetworks], swarm_networks: Sequence[Mapping[str, Any]], others: Sequence[HostNetworks] = ()
) -> list[str]:
    """Return the problems of the local networks as messages.

    `others` are hosts that `--limit` excludes. Only their networks in the inventory are known, and only their address ranges are compared.
    """
    requested = [item for item in parse_items(NETWORK, swarm_networks, "swarm_networks") if item.state == "present"]
    problems: list[str] = []
    for host in hosts:
        problems += _missing_parents(host)
    for item in requested:
        problems += _missing_configs(item, hosts)
    for one, other in (*combinations(hosts, 2), *product(hosts, others)):
        problems += overlapping_ranges(one, other)
    for host in hosts:
        problems += _host_addresses_in_ranges(host, hosts)
    return problems


def _missing_parents(host: HostNetworks) -> Iterator[str]:
    for item in host.networks.values():
        # an existing network without a `where` is not changed by this run
        if item.where:
            yield from map(str, parent_problems(item, frozenset(host.interfaces), host.name))


def _missing_configs(item: Item, hosts: Sequence[HostNetworks]) -> Iterator[str]:
    name = item.values.get("config_from")
    if not name:
        return
    for host in hosts:
        config = host.networks.get(str(name))
        if not host.drained and not (config and config.values.get("config_only")):
            yield (
                f"{host.name}: there is no config-only network {name}, which the network {item.name} needs on each host. "
                "Add it to swarm_host_local_networks of this host with `config_only: true`."
            )


def _shared_pools(host: HostNetworks) -> Iterator[tuple[str, Pool]]:
    """Yield the subnets of networks whose containers are directly in the network of a parent interface."""
    for item in host.networks.values():
        if parent_of(item):
            for pool in item.values.get("subnets") or ():
                yield item.name, pool


def _range(pool: Pool) -> str:
    return pool.ip_range or pool.subnet


def overlapping_ranges(one: HostNetworks, other: HostNetworks) -> Iterator[str]:
    for name, pool in _shared_pools(one):
        for other_name, other_pool in _shared_pools(other):
            if name == other_name and overlap(_range(pool), _range(other_pool)):
                yield (
                    f"{one.name} and {other.name}: the address ranges of network {name} overlap ({_range(pool)} and {_range(other_pool)}), "
                    "so two containers can get the same address. Set a different `ip_range` on each host."
                )


def _host_addresses_in_ranges(host: HostNetworks, hosts: Sequence[HostNetworks]) -> Iterator[str]:
    for name, pool in _shared_pools(host):
        reserved = {pool.gateway, *(address for _name, address in pool.aux_addresses or ())}
        for owner in hosts:
            addresses = [address for own in owner.interfaces.values() for address in own if address not in reserved]
            for address in addresses:
                if ipaddress.ip_address(address) in ipaddress.ip_network(_range(pool)):
                    yield (
                        f"{host.name}: the address range {_range(pool)} of network {name} contains {address}, an address of {owner.name}. "
                        "Set another `ip_range`, or add the address to `aux_addresses`."
                    )
