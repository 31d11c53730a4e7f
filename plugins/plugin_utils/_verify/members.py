# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of a swarm and their containers, as the tests of isolation see them."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from ...module_utils._base.core.docker_names import balancer_name
from ...module_utils._base.core.table import Document
from ...module_utils._networks.connectivity.model import ProbedCluster
from ...module_utils._networks.definitions.model import SHORT_ID

GATEWAY, DEFAULT_BRIDGE = "docker_gwbridge", "bridge"


class Address(NamedTuple):
    """An address of a container. On an overlay network, `balancer` is the namespace of the node's load balancer on this network."""

    network: str
    address: str
    balancer: str = ""


@dataclass(frozen=True)
class Workload:
    """A task or a standalone container.

    `networks` are those that it should have, without the ingress network: a task that was connected manually also has `extra` ones.
    The name of a local network has its host in it. `addresses` are those on overlay networks, then on bridges. `name` resolves to the
    `records`, and is empty if the container has no network with DNS. `internal` is true if all its networks are.
    """

    host: str
    id: str
    label: str
    networks: frozenset[str]
    addresses: tuple[Address, ...]
    name: str = ""
    records: tuple[str, ...] = ()
    ports: tuple[int, ...] = ()
    internal: bool = False
    task: bool = False
    managed: bool = True
    extra: frozenset[str] = frozenset()

    @property
    def overlays(self) -> tuple[Address, ...]:
        return tuple(address for address in self.addresses if address.balancer)


@dataclass(frozen=True)
class Host:
    """A host of the run that is a node.

    `ports` are the TCP ports that it opens or publishes. `limited` has the allowed sources of the ports in swarm_published, by protocol
    and port. `peers` are those of its firewall, None if the ports of the swarm are open to all.
    """

    name: str
    address: str
    manager: bool = False
    members: tuple[Workload, ...] = ()
    ports: frozenset[int] = frozenset()
    limited: Mapping[tuple[str, int], tuple[str, ...]] = field(default_factory=dict)
    peers: tuple[str, ...] | None = None
    ssh_port: int = 22
    shares_gateway: bool = False
    """The inventory lets containers reach each other over docker_gwbridge."""


class Workloads:
    """Finds the members on each host of one cluster."""

    def __init__(self, cluster: ProbedCluster) -> None:
        self._tasks = {task.container_id: task for task in cluster.tasks}
        self._services = {service.name: service for service in cluster.services}
        self._overlays = {network.name: network for network in cluster.overlays if not network.ingress}
        self._ingress = {network.name for network in cluster.networks if network.ingress}
        self._records = {service.name: {address for _network, address in service.vips} for service in cluster.services}
        for task in cluster.tasks:
            if task.service in self._services and self._services[task.service].endpoint_mode != "vip":
                self._records[task.service].update(address for _network, address in task.addresses)

    def of(self, host: str, endpoints: Document) -> tuple[Workload, ...]:
        """Return the containers with an address, from the part `_endpoints` of cluster_info. Tasks that start or stop are left out."""
        known = [container for container in endpoints["containers"] if not container["service"] or self._is_running_task(container)]
        members = [self._member(host, container, endpoints["networks"]) for container in known]
        return tuple(member for member in members if member.addresses)

    def _is_running_task(self, container: Document) -> bool:
        return container["id"] in self._tasks and self._tasks[container["id"]].service in self._services

    def _member(self, host: str, container: Document, networks: Mapping[str, Document]) -> Workload:
        task, names = self._tasks.get(container["id"]), set(container["addresses"])
        if task:
            names &= {*task.networks, *self._services[task.service].networks} or {DEFAULT_BRIDGE}
        own = sorted(names - self._ingress)
        addresses = tuple(self._addresses(host, container, own, networks))
        # a service has its name only on overlay networks
        service = task.service if task and any(address.balancer for address in addresses) else ""
        if service:
            dns_name = service
            records = sorted(self._records[service])
        else:
            has_dns = bool(set(own) - {DEFAULT_BRIDGE}) and _fits_dns(container["name"])
            dns_name = container["name"] if has_dns else ""
            records = sorted(filter(None, map(container["addresses"].get, own)))
        return Workload(
            host=host,
            id=container["id"][:SHORT_ID],
            label=task.label if task else container["name"],
            networks=self._unique(own, host),
            extra=self._unique(set(container["addresses"]) - names, host),
            addresses=addresses,
            name=dns_name,
            records=tuple(records),
            ports=tuple(container["ports"]),
            internal=bool(own) and all(networks.get(name, {}).get("internal") for name in names),
            task=bool(task),
            managed=bool(task or container["owned"]),
        )

    def _unique(self, networks: Iterable[str], host: str) -> frozenset[str]:
        return frozenset(name if name in self._overlays else _local(name, host) for name in networks)

    def _addresses(self, host: str, container: Document, names: list[str], networks: Mapping[str, Document]) -> Iterator[Address]:
        found = [(name, container["addresses"][name]) for name in names if container["addresses"][name]]
        yield from (Address(name, address, balancer_name(self._overlays[name].id)) for name, address in found if name in self._overlays)
        bridges = {name for name, network in networks.items() if network["driver"] == "bridge" and not network["routed"]}
        yield from (Address(_local(name, host), address) for name, address in found if name in bridges)
        if container["gateway_address"]:
            yield Address(GATEWAY, container["gateway_address"])


def _local(network: str, host: str) -> str:
    return f"{network} of {host}"


def _fits_dns(name: str) -> bool:
    return len(name) <= 253 and all(0 < len(label) <= 63 for label in name.split("."))
