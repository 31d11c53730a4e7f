# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses of a swarm-wide network: how many it has, how many are in use, and whether the requested services fit.

A network needs one address for its gateway, one for each service with a virtual IP, one for each task and each standalone container, and
one for each node that runs one of these (the ingress network: one for every node).

Seen with Engine 20.10: a task without an address stays in the state `new` without an error. If tasks have taken the address that a node
needs, the node rejects them: `node is missing network attachments, ip addresses may be exhausted`. Only the log of the leader has the
reason. In a full network, an update with stop-first continues, because the old task frees its address. With start-first, each task that is
replaced at the same time needs one more address.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.wording import list_names
from .subnets import Pool

ENDED_STATES = frozenset({"complete", "shutdown", "failed", "rejected", "remove", "orphaned"})
"""The addresses of a task are free when both its state and its desired state are one of these (swarmkit allocator: taskDead)."""


def count_addresses(pools: Iterable[Pool]) -> int:
    """Return the number of usable addresses of subnets, or of their ranges (`ip_range`). The gateways are included.

    Docker never uses the first and the last address of an IPv4 subnet, but all addresses of a range inside it (seen on the lab).
    """
    return sum(_usable(ipaddress.ip_network(pool.subnet), ipaddress.ip_network(pool.ip_range or pool.subnet)) for pool in pools)


def _usable(subnet: Any, ip_range: Any) -> int:
    reserved = {subnet.network_address, subnet.broadcast_address} if subnet.version == 4 else {subnet.network_address}
    return int(ip_range.num_addresses) - sum(address in ip_range for address in reserved)


def count_gateways(pools: Iterable[Pool]) -> int:
    """Return the number of addresses that gateways use: one for each subnet, unless the gateway is outside of `ip_range`."""
    count = 0
    for pool in pools:
        if not pool.gateway or ipaddress.ip_address(pool.gateway) in ipaddress.ip_network(pool.ip_range or pool.subnet):
            count += 1
    return count


@dataclass(frozen=True)
class Listing:
    """The services, tasks and nodes of a swarm as the Engine's JSON. The tasks include the attachments of standalone containers."""

    services: Sequence[Mapping[str, Any]]
    tasks: Sequence[Mapping[str, Any]]
    nodes: Sequence[Mapping[str, Any]]


def has_address(task: Mapping[str, Any]) -> bool:
    return not (task.get("DesiredState") in ENDED_STATES and task["Status"]["State"] in ENDED_STATES)


def _count_used(network: Item, listing: Listing) -> int:
    """Return the number of addresses in use.

    From API 1.52, the leader reports the free addresses of a single network (Status.IPAM). Its IPsInUse cannot be used: it includes the
    first and the last address of a subnet, and those outside of `ip_range`. Older Engines do not report anything, so the addresses are
    counted.
    """
    reported = ((network.document.get("Status") or {}).get("IPAM") or {}).get("Subnets") or {}
    if reported:
        free = sum(int(subnet.get("DynamicIPsAvailable") or 0) for subnet in reported.values())
        return max(0, count_addresses(network.values.get("subnets") or ()) - free)
    virtual_ips = [
        virtual_ip
        for service in listing.services
        for virtual_ip in (service.get("Endpoint") or {}).get("VirtualIPs") or ()
        if virtual_ip.get("NetworkID") == network.id and virtual_ip.get("Addr")
    ]
    task_nodes = [
        task.get("NodeID")
        for task in listing.tasks
        if has_address(task)
        for attachment in task.get("NetworksAttachments") or ()
        if attachment["Network"]["ID"] == network.id
        for _address in attachment.get("Addresses") or ()
    ]
    nodes = len(listing.nodes) if network.document.get("Ingress") else len({node for node in task_nodes if node})
    return count_gateways(network.values.get("subnets") or ()) + len(virtual_ips) + len(task_nodes) + nodes


def capacity(network: Item, listing: Listing) -> dict[str, int]:
    """Return the number of addresses of a network: in total (`size`), in use (`used`) and `free`."""
    size, used = count_addresses(network.values.get("subnets") or ()), _count_used(network, listing)
    return {"size": size, "used": used, "free": max(0, size - used)}


@dataclass(frozen=True)
class NetworkSpace:
    """A network that services can use: its subnets, and the number of standalone containers on it.

    `nodes` is the number of nodes that always have an address: all of them on the ingress network, otherwise 0.
    """

    pools: tuple[Pool, ...] = ()
    containers: int = 0
    nodes: int = 0


@dataclass
class Demand:
    """The addresses that services need on one network. `extra` are the additional ones during updates.

    `placements` has the number of tasks of each service, and the nodes that can run them. `occupied` nodes have an address now.
    """

    tasks: int = 0
    extra: int = 0
    constrained: bool = False
    services: list[str] = field(default_factory=list)
    with_vip: list[str] = field(default_factory=list)
    placements: list[tuple[int, frozenset[str]]] = field(default_factory=list)
    occupied: frozenset[str] = frozenset()

    def add(self, item: Item, tasks: int, suitable: frozenset[str]) -> None:
        """Add a service."""
        self.placements.append((tasks, suitable))
        values = item.values
        self.services.append(item.name)
        if values.get("endpoint_mode") != "dnsrr":
            self.with_vip.append(item.name)
        self.tasks += tasks
        self.constrained = self.constrained or bool(values.get("placement.constraints"))
        if values.get("update_config.order") == "start-first":
            # a parallelism of 0 updates all tasks at once
            self.extra += min(values.get("update_config.parallelism", 1) or tasks, tasks)

    def without_updates(self, space: NetworkSpace, nodes: int) -> int:
        """Return the addresses in use while no update runs."""
        containers = self.tasks + space.containers
        nodes_with_tasks = space.nodes or min(self._placed_nodes() if self.constrained else nodes, containers)
        return count_gateways(space.pools) + len(self.with_vip) + containers + nodes_with_tasks

    def _placed_nodes(self) -> int:
        """Count the nodes with tasks. Docker spreads each service over its suitable nodes, but services can share these."""
        used = set(self.occupied)
        for tasks, suitable in sorted(self.placements, key=lambda placement: len(placement[1])):
            lacking = max(0, tasks - len(suitable & used))
            used.update(sorted(suitable - used)[:lacking])
        return max(1, len(used))


def check_capacity(
    services: Iterable[Item],
    tasks: Mapping[str, int],
    networks: Mapping[str, NetworkSpace],
    nodes: int,
    changed: Iterable[str],
    suitable: Callable[[Item], frozenset[str]] = lambda _service: frozenset(),
) -> tuple[list[Problem], list[str]]:
    """Return problems if services do not fit into their networks, and warnings if their updates may not.

    `services` are all services after the run, with their number of `tasks`. Only services that the plan creates or changes (`changed`)
    count. Without `nodes`, the swarm is not known and nothing is checked. `suitable` returns the active nodes for a service.
    """
    if not nodes:
        return [], []
    demands: dict[str, Demand] = {}
    ingress = [name for name, space in networks.items() if space.nodes and space.pools]
    for item in services:
        for name in _shared_networks(item, networks, ingress):
            demands.setdefault(name, Demand()).add(item, tasks[item.name], suitable(item))
    problems = []
    warnings = []
    changed_names = set(changed)
    for name, demand in sorted(demands.items()):
        if changed_names.isdisjoint(demand.services):
            continue
        size = count_addresses(networks[name].pools)
        needed = demand.without_updates(networks[name], nodes)
        shown = f"it has {size} addresses, and its services ({list_names(demand.services)}) need {needed}"
        if demand.extra:
            shown += f" and {demand.extra} more during updates"
        if needed > size:
            problems.append(
                Problem(f"network {name}", f"{shown}, so some tasks would never start", "Run fewer tasks, or use a larger network")
            )
        elif needed + demand.extra > size:
            warnings.append(
                f"network {name}: {shown}, so updates can stop halfway. Set `update_config.order: stop-first`, or use a larger network."
            )
        warnings += _several_subnets(name, networks[name], demand, needed)
    return problems, warnings


def _several_subnets(name: str, space: NetworkSpace, demand: Demand, needed: int) -> list[str]:
    """Return a warning for virtual IPs on a network with several subnets.

    A virtual IP answers on a node only if it is in the subnet of that node's load balancer. Docker takes each address from any subnet
    with room (moby cnmallocator: allocateVIP), so this can happen before the first subnet is full.
    """
    subnets = [pool for pool in space.pools if ipaddress.ip_network(pool.subnet).version == 4]
    if len(subnets) < 2 or not demand.with_vip:
        return []
    smallest = min(count_addresses([pool]) for pool in subnets)
    spill = f" Its services need {needed} addresses, and one subnet has only {smallest}, so expect this now." if needed > smallest else ""
    return [
        f"network {name}: it has several subnets, so the virtual IP of {list_names(demand.with_vip)} does not answer on a node whose "
        f"load balancer gets an address in another subnet.{spill} Use one larger subnet, or set `endpoint_mode: dnsrr`."
    ]


def with_planned_subnets(spaces: Mapping[str, NetworkSpace], planned: Mapping[str, tuple[Pool, ...]]) -> dict[str, NetworkSpace]:
    """Return the networks with the subnets that they will have. A run can create or enlarge one, and then add tasks."""
    return {**spaces, **{name: replace(spaces.get(name, NetworkSpace()), pools=pools) for name, pools in planned.items()}}


def takes_addresses(values: Mapping[str, Any]) -> bool:
    """Return whether a service needs addresses on a network that it shares with other services."""
    return bool(values.get("networks")) or _uses_ingress(values)


def _uses_ingress(values: Mapping[str, Any]) -> bool:
    return any(port.mode == "ingress" for port in values.get("publish") or ())


def _shared_networks(item: Item, networks: Mapping[str, NetworkSpace], ingress: Iterable[str]) -> list[str]:
    """Return the networks on which a service needs addresses. Unknown networks, such as host, are left out."""
    names = list(ingress) if _uses_ingress(item.values) else []
    attached = [entry["name"] for entry in item.values.get("networks") or ()]
    names += [name for name in attached if name in networks and networks[name].pools]
    return names
