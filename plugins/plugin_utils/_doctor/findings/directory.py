# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services and containers that exist, by the names and addresses under which a task can ask for them."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.activity import Activity
from ....module_utils._diagnosis.evidence.cluster import SETTLED_SECONDS, Cluster
from ....module_utils._diagnosis.evidence.references import bare_name


@dataclass(frozen=True)
class Peer:
    """A service or a standalone container."""

    name: str
    names: Mapping[str, Sequence[str]]
    """Its names in lowercase, on each of its networks."""
    runs: bool = True
    unchanged: float = math.inf
    """The seconds since its definition was changed."""
    available: float = math.inf
    """The seconds since its oldest running task has started."""
    starting: float = 0.0
    """For how many seconds a task has waited for its first health check."""
    published: Mapping[int, int] = field(default_factory=dict)
    refers_to: Mapping[str, Sequence[int]] = field(default_factory=dict)
    overrides: Mapping[str, str] = field(default_factory=dict)
    """The names of services that its /etc/hosts answers, with their addresses. That of its hostname is ""."""
    watched: Sequence[Activity] = ()

    def shares_network(self, other: Peer) -> bool:
        return not self.names.keys().isdisjoint(other.names)

    def knows(self, other: Peer, name: str) -> bool:
        """Return whether the other one has this name on a common network."""
        return any(name in other.names.get(network, ()) for network in self.names)

    @property
    def ports_known(self) -> bool:
        """Return whether its tasks were watched, and have had the time to open their ports."""
        return bool(self.watched) and all(task.age >= SETTLED_SECONDS for task in self.watched)

    @property
    def listening(self) -> dict[str, Sequence[str]]:
        """Return the ports of its programs with their addresses. Empty while a task may still open one."""
        if not self.ports_known:
            return {}
        return {port: addresses for task in self.watched for port, addresses in task.listening.items()}


class Directory:
    """All peers of a swarm."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        watched: dict[str, list[Activity]] = {}
        for host in cluster.active:
            for activity in host.activities:
                watched.setdefault(activity.service, []).append(activity)
        self.services: dict[str, Peer] = {}
        self.by_name: dict[str, list[Peer]] = {}
        self.by_address: dict[str, Peer] = {}
        for service in cluster.services:
            self._add_service(service, watched.get(service["name"], ()))
        overlays = [network for network in cluster.networks if network["driver"] == "overlay"]
        self._subnets = {ip_network(subnet, False): network["name"] for network in overlays for subnet in network["subnets"]}
        for host in cluster.active:
            for container in host.evidence["containers"]:
                if not container["task"]:
                    names = {network: [container["name"].lower()] for network in container["networks"]}
                    self._add(Peer(container["name"], names), list(container["networks"].values()))

    def _add_service(self, service: Document, watched: Sequence[Activity]) -> None:
        name = service["name"]
        tasks = [task for task in self._cluster.tasks_of[name] if task["wanted"] == "running"]
        running = self._cluster.running(name)
        names = {}
        for network in service["networks"]:
            aliases = (service.get("aliases") or {}).get(network, ())
            names[network] = [alias.lower() for alias in (name, *aliases)]
        available = max((task["age"] for task in running), default=0.0)
        starting = max((task["age"] for task in tasks if task["state"] == "starting"), default=0.0)
        self.services[name] = Peer(
            name=name,
            names=names,
            runs=bool(running),
            unchanged=self._cluster.by_name[self._cluster.live].evidence["clock"] - service["updated"],
            available=available,
            starting=starting,
            published={port["published"]: port["target"] for port in service["ports"]},
            refers_to=service.get("refers_to") or {},
            overrides=service.get("overrides") or {},
            watched=watched,
        )
        addresses = [address for task in tasks for address in task["addresses"].values()]
        self._add(self.services[name], [*service.get("vips", ()), *addresses])

    def _add(self, peer: Peer, addresses: Sequence[str]) -> None:
        for name in {peer.name.lower()}.union(*peer.names.values()):
            self.by_name.setdefault(name, []).append(peer)
        self.by_address.update(dict.fromkeys(addresses, peer))

    def bare(self, name: str) -> str:
        """Return a name as `by_name` has it."""
        return name if name in self.by_name else bare_name(name, self._subnets.values())

    def is_internal(self, name: str) -> bool:
        """Return whether a name is meant for the DNS server of Docker."""
        return "." not in self.bare(name) or self.bare(name) in self.by_name

    def network_of(self, address: str) -> str:
        """Return the overlay network with this address in its subnets, or ""."""
        parsed = ip_address(address)
        return next((name for subnet, name in self._subnets.items() if parsed in subnet), "")

    def listeners(self, port: int) -> list[str]:
        """Return the services that listen on a TCP port."""
        return [name for name, peer in self.services.items() if f"{port}/tcp" in peer.listening]

    def called(self) -> set[str]:
        """Return the services that publish a port, or to which the definition of another one refers."""
        names = {name for name, peer in self.services.items() if peer.published}
        for client in self.services.values():
            for name in client.refers_to:
                names.update(peer.name for peer in self.by_name.get(name, ()) if peer is not client)
        return names

    def quiet_seconds(self, network: str) -> float:
        """Return the seconds since a service or a task on a network has changed."""
        ages = [task["age"] for task in self._cluster.tasks if network in task["addresses"]]
        ages += [peer.unchanged for peer in self.services.values() if network in peer.names]
        return float(min(ages, default=math.inf))
