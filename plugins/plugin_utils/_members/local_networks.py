# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the local networks of all hosts.

The Engine of a host does not know the local networks of other hosts. If address ranges of macvlan or ipvlan networks overlap, two
containers, or a container and a host, get the same address (moby/moby#33793).
"""

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import combinations, product
from typing import Any

from ...module_utils._base.core.item import Item, parse_items
from ...module_utils._base.core.table import differences
from ...module_utils._base.core.values import overlap
from ...module_utils._base.core.wording import list_names
from ...module_utils._networks.definitions.model import NETWORK, parent_of
from ...module_utils._networks.definitions.problems import parent_problems
from ...module_utils._networks.definitions.subnets import Pool

UNREAD: Mapping[str, Any] = {"local_networks": (), "interfaces": {}}
"""In place of the report of a host."""


@dataclass(frozen=True)
class HostNetworks:
    """The local networks of a host after the run, by name, and the addresses of its interfaces. A drained host runs no tasks."""

    name: str
    networks: Mapping[str, Item] = field(default_factory=dict)
    interfaces: Mapping[str, Sequence[str]] = field(default_factory=dict)
    drained: bool = False
    new: frozenset[str] = frozenset()
    """The networks that the run creates or recreates."""


def parse_host(name: str, requested: Sequence[Mapping[str, Any]], info: Mapping[str, Any], drained: bool) -> HostNetworks:
    """Return a host from its requested networks, and from its current ones as `cluster_info` returns them. Raises InvalidOption."""
    networks = {item.name: item for item in parse_items(NETWORK, info["local_networks"], f"{name}: networks")}
    new = set()
    for item in parse_items(NETWORK, requested, f"{name}: swarm_local_networks"):
        existing = networks.pop(item.name, None)
        if existing is None or differences(NETWORK, item.values, existing.values):
            new.add(item.name)
        if item.state == "present":
            networks[item.name] = item
    return HostNetworks(name, networks, info["interfaces"], drained, frozenset(new))


def local_network_problems(
    hosts: Sequence[HostNetworks],
    swarm_networks: Sequence[Mapping[str, Any]],
    others: Sequence[HostNetworks] = (),
    only_unchanged: bool = False,
) -> list[str]:
    """Return the problems of the local networks as messages.

    `others` are hosts that `--limit` excludes. Only their networks in the inventory are known, and only their address ranges are compared.
    The plan of a host checks the parents of its new networks. With `only_unchanged`, these are not reported again.
    """
    requested = [item for item in parse_items(NETWORK, swarm_networks, "swarm_networks") if item.state == "present"]
    problems = _missing_parents(hosts, only_unchanged)
    for item in requested:
        problems += _missing_configs(item, hosts)
    problems += _overlaps([*combinations(hosts, 2), *product(hosts, others)])
    for host in hosts:
        problems += _host_addresses_in_ranges(host, hosts)
    return problems


def _missing_parents(hosts: Sequence[HostNetworks], only_unchanged: bool) -> list[str]:
    """Return one problem for all hosts with the same mistake."""
    places: dict[str, list[str]] = {}
    for host in hosts:
        for item in host.networks.values():
            if not (only_unchanged and item.name in host.new):
                for problem in parent_problems(replace(item, where=f"network {item.name}"), frozenset(host.interfaces)):
                    places.setdefault(str(problem), []).append(host.name)
    return [f"{list_names(names)}: {text}" for text, names in places.items()]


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


def shared_pools(host: HostNetworks) -> Iterator[tuple[str, Pool]]:
    """Yield the subnets of networks whose containers are directly in the network of a parent interface."""
    for item in host.networks.values():
        if parent_of(item):
            for pool in item.values.get("subnets") or ():
                yield item.name, pool


def _range(pool: Pool) -> str:
    return pool.ip_range or pool.subnet


def is_one_address(pool: Pool) -> bool:
    return ipaddress.ip_network(_range(pool)).num_addresses == 1


def overlapping_ranges(one: HostNetworks, other: HostNetworks) -> list[str]:
    return _overlaps([(one, other)])


def _overlaps(pairs: Sequence[tuple[HostNetworks, HostNetworks]]) -> list[str]:
    """Return one problem for each network, with the first two ranges. The same single address is meant to follow one task."""
    hosts: dict[str, dict[str, None]] = {}
    ranges: dict[str, str] = {}
    for one, other in pairs:
        for (name, pool), (other_name, other_pool) in product(shared_pools(one), shared_pools(other)):
            is_fixed = is_one_address(pool) and is_one_address(other_pool) and one.networks[name].values.get("config_only")
            if name == other_name and overlap(_range(pool), _range(other_pool)) and not is_fixed:
                hosts.setdefault(name, {}).update(dict.fromkeys((one.name, other.name)))
                ranges.setdefault(name, f"{_range(pool)} and {_range(other_pool)}")
    return [
        f"{' and '.join(names) if len(names) == 2 else list_names(list(names))}: the address ranges of network {name} overlap "
        f"({ranges[name]}), so two containers can get the same address. Set a different `ip_range` on each host."
        for name, names in hosts.items()
    ]


def _host_addresses_in_ranges(host: HostNetworks, hosts: Sequence[HostNetworks]) -> Iterator[str]:
    for name, pool in shared_pools(host):
        reserved = {pool.gateway, *(address for _name, address in pool.aux_addresses or ())}
        for owner in hosts:
            addresses = [address for own in owner.interfaces.values() for address in own if address not in reserved]
            for address in addresses:
                if ipaddress.ip_address(address) in ipaddress.ip_network(_range(pool)):
                    yield (
                        f"{host.name}: the address range {_range(pool)} of network {name} contains {address}, an address of {owner.name}. "
                        "Set another `ip_range`, or add the address to `aux_addresses`."
                    )
