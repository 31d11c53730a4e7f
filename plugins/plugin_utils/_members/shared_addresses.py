# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the networks and tasks that need the same address.

Docker accepts any config-only network. A node creates the real one with its first task, and only then finds a conflict.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations, product

from ...module_utils._base.core.constraint import canonical, named_node
from ...module_utils._base.core.item import Item
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.values import overlap
from ...module_utils._base.core.wording import list_names
from .local_networks import HostNetworks, is_one_address, shared_pools


@dataclass(frozen=True)
class _NodeNetwork:
    """A network as a node creates it. `config` has its subnets."""

    name: str
    config: Item


@dataclass(frozen=True)
class SharedAddresses:
    """The local networks of all `hosts`, and the entries for the `networks` of the swarm."""

    hosts: Sequence[HostNetworks]
    networks: Sequence[Json]

    @cached_property
    def fixed(self) -> dict[str, str]:
        """Return the single address that several hosts assign, by the name of the config-only network."""
        pools = Counter((name, pool.ip_range) for host in self.hosts for name, pool in shared_pools(host) if is_one_address(pool))
        return {name: address.partition("/")[0] for (name, address), hosts in pools.items() if hosts > 1}

    @property
    def fixed_networks(self) -> list[str]:
        """Return the networks of the swarm that have such an address."""
        return [network["name"] for config in self.fixed for network in self._of_config(config)]

    @cached_property
    def conflicts(self) -> dict[tuple[str, str, str], list[str]]:
        """Return the hosts that cannot have two networks at once, by the names of both and the reason."""
        found: dict[tuple[str, str, str], list[str]] = {}
        for host in self.hosts:
            for one, other in combinations(self._node_networks(host), 2):
                # Docker refuses the second of two ordinary local networks at once
                is_deferred = one.config.values.get("config_only") or other.config.values.get("config_only")
                if is_deferred and one.config is not other.config and (reason := _conflict(one.config, other.config)):
                    found.setdefault((one.name, other.name, reason), []).append(host.name)
        return found

    def warnings(self) -> list[str]:
        """Return what can go wrong with any service."""
        partitions = [
            f"network {name}: several hosts assign the same address, {address}, so only one task or container may use it. "
            "If the node of this task loses the managers, Docker starts another task, and both have the address until that node returns."
            for name, address in self.fixed.items()
        ]
        return partitions + [
            f"{list_names(hosts)}: a node with network {one} rejects the tasks of network {other}, and vice versa. {reason}"
            for (one, other, reason), hosts in self.conflicts.items()
        ]

    def second_tasks(self, services: Sequence[Json], others: Sequence[Json] = ()) -> list[str]:
        """Return a problem for each fixed address that more than one task can get. The run does not change the `others`."""
        problems = []
        for config, address in self.fixed.items():
            networks = [network["name"] for network in self._of_config(config)]
            users = [service for service in _users(services, *networks) if service.get("replicas") != 0]
            reasons = [f"service {service['name']} {reason}" for service in users if (reason := _second_task(service))]
            if users:
                users += [service for service in _users(others, *networks) if service.get("replicas") != 0]
            if len(users) > 1:
                reasons = [f"the services {list_names([service['name'] for service in users])} use it"]
            problems += [
                f"network {config}: several hosts assign the same address, {address}, and {reason}. Two tasks can then have this address. "
                "Use one service with one replica and `order: stop-first`, or set a different `ip_range` on each host."
                for reason in reasons
            ]
        return problems

    def meeting_services(self, services: Sequence[Json]) -> Iterator[str]:
        """Yield a problem for each conflict that keeps a service from starting on any node."""
        running = [service for service in services if service.get("replicas") != 0 and "job" not in str(service.get("mode"))]
        for (one, other, reason), hosts in self.conflicts.items():
            if len(hosts) < len(self.hosts):
                continue
            for first, second in product(_users(running, one), _users(running, other)):
                if _must_meet(first, second):
                    needs = f"service {first['name']} needs network {one} on a node where service {second['name']} needs network {other}"
                    yield f"{needs}, and Docker cannot create both. {reason}"
                    break

    def _of_config(self, name: str) -> list[Json]:
        return [network for network in self.networks if network.get("config_from") == name and network.get("state") != "absent"]

    def _node_networks(self, host: HostNetworks) -> Iterator[_NodeNetwork]:
        for item in host.networks.values():
            # an existing network shows the subnets of its config-only network, too
            if not item.values.get("config_from"):
                names = [network["name"] for network in self._of_config(item.name)] or [item.name]
                yield from (_NodeNetwork(name, item) for name in names)


def _conflict(one: Item, other: Item) -> str:
    """Return why a node cannot have networks with the subnets of both, with the fix. Empty if it can."""
    both = f"{one.name} and {other.name}"
    for pool, other_pool in product(one.values.get("subnets") or (), other.values.get("subnets") or ()):
        if pool.subnet == other_pool.subnet and pool.gateway and pool.gateway == other_pool.gateway:
            return f"{both} have the same gateway, {pool.gateway}. Use one network for all their services, or different gateways."
        if overlap(pool.subnet, other_pool.subnet) and not (pool.ip_range or other_pool.ip_range):
            return f"{both} have overlapping subnets. Use one network for all their services, or different subnets."
    return ""


def _users(services: Sequence[Json], *networks: str) -> list[Json]:
    return [service for service in services if any(network.get("name") in networks for network in service.get("networks") or ())]


def _constraints(service: Json) -> set[str]:
    return {canonical(str(text)) for text in (service.get("placement") or {}).get("constraints") or ()}


def _own_node(service: Json) -> set[str]:
    """Return the constraints that keep a service on one node."""
    return {text for text in _constraints(service) if named_node(text)}


def _second_task(service: Json) -> str:
    """Return why a service can run tasks on two nodes at once. On one node, Docker gives the address to only one task."""
    if str(service.get("mode")).startswith("global") and not _own_node(service):
        return "is global"
    if (service.get("replicas") or 1) != 1:
        return f"has {service['replicas']} replicas"
    for option in ("update_config", "rollback_config"):
        if (service.get(option) or {}).get("order") == "start-first":
            return f"has start-first in {option}"
    return ""


def _must_meet(one: Json, other: Json) -> bool:
    is_everywhere = any(service.get("mode") == "global" and not _constraints(service) for service in (one, other))
    return one is other or is_everywhere or bool(_own_node(one) & _own_node(other))
