# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The evidence of all hosts, in the form that the checks need."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ..._base.core.bridge_subnets import reported_gwbridge
from ..._base.core.clocks import clock_skews
from ..._base.core.engine_changes import EngineVersion
from ..._base.core.table import Document
from ..._cluster.membership.ports import DATA_PATH_PORT
from ..flows.model import Passage, read_passage
from .activity import Activity, read_activity
from .namespaces import balancer_of, overlay_of, sandbox_of

GWBRIDGE = "docker_gwbridge"
DEFAULT_ROUTE = "0.0.0.0/0"
SETTLED_SECONDS = 30.0
"""The other nodes know a new endpoint after some seconds. Younger ones are not compared."""
WAITING_SECONDS = 15.0
"""How long a task can wait for a node, and how long it must run to count as stable."""
SYNCHRONIZED_SECONDS = 15.0
"""Smaller differences between clocks are the time that the modules needed to start."""
IPSEC, MESH, OVERLAY = "ipsec", "mesh", "overlay"
CURRENT, ENDED = ("ready", "running", "complete"), ("failed", "rejected", "complete")
"""The desired states of the tasks that a service needs, and the states of tasks that the swarm has not stopped itself."""


@dataclass(frozen=True)
class Endpoint:
    """An endpoint of an overlay network. `container` is "" for the load balancer of a node. `since` is its age in common time."""

    address: str
    mac: str
    host: str
    container: str
    since: float


class Overlay:
    """The endpoints of an overlay network on all hosts, as each other host must know them.

    Its mappings have the form of the evidence, so that a host with thousands of neighbors is compared in one step.
    """

    def __init__(self, endpoints: Sequence[Endpoint], vteps: Mapping[str, str]) -> None:
        self.endpoints = endpoints
        self.by_address = {endpoint.address: endpoint for endpoint in endpoints}
        self.by_mac = {endpoint.mac: endpoint for endpoint in endpoints}
        self.neighbors = {endpoint.address: endpoint.mac for endpoint in endpoints}
        self.forwarding = {endpoint.mac: vteps[endpoint.host] for endpoint in endpoints}
        self.since: dict[str, float] = {}
        for endpoint in endpoints:
            self.since[endpoint.host] = min(endpoint.since, self.since.get(endpoint.host, endpoint.since))

    def unknown(self, host: HostState, neighbors: Mapping[str, str], forwarding: Mapping[str, str]) -> list[Endpoint]:
        """Return the endpoints on other hosts without a correct neighbor or forwarding entry on this host."""
        missing = [self.by_address[address] for address, _mac in self.neighbors.items() - neighbors.items()]
        missing += [self.by_mac[mac] for mac, _vtep in self.forwarding.items() - forwarding.items()]
        # a host that was read before an endpoint was created cannot know it
        settled = host.now - SETTLED_SECONDS
        return sorted(
            {endpoint for endpoint in missing if endpoint.host != host.name and endpoint.since < settled},
            key=lambda endpoint: endpoint.address,
        )


class HostState:
    """The state of one host, from its evidence."""

    def __init__(self, name: str, evidence: Document, skew: float) -> None:
        self.name = name
        self.evidence = evidence
        self.membership: Document = evidence.get("membership") or {}
        self.engine: Document = evidence.get("engine") or {}
        self.networks: Mapping[str, Document] = evidence.get("networks") or {}
        self.namespaces: Mapping[str, Document] = evidence.get("namespaces") or {}
        self.kernel: Document = evidence.get("kernel") or {}
        self.links: Mapping[str, Document] = self.kernel.get("links") or {}
        self.firewall: Document = evidence.get("firewall") or {}
        self.unread: Mapping[str, str] = evidence.get("unread") or {}
        self.node_id = str(self.membership.get("node_id") or "")
        self.address = str(self.membership.get("node_addr") or "")
        self.vtep = str(self.membership.get("data_path_addr") or self.address)
        self.version = EngineVersion.parse(self.engine.get("version"))
        self.skew = skew
        self.now = float(evidence.get("clock") or 0.0) - skew

    @property
    def active(self) -> bool:
        """Return whether the host works as a node of a swarm."""
        return not self.engine.get("error") and self.membership.get("state") == "active"

    @property
    def overlay_networks(self) -> Iterator[tuple[str, Document]]:
        """Return the overlay networks on which this host has endpoints."""
        return ((name, network) for name, network in self.networks.items() if network["driver"] == "overlay" and network["endpoints"])

    def network_namespace(self, network: Document) -> tuple[str, Document] | None:
        """Return the namespace of an overlay network."""
        name = overlay_of(network, self.namespaces)
        return (name, self.namespaces[name]) if name else None

    def balancer(self, network: Document) -> tuple[str, Document] | None:
        """Return the namespace of the load balancer of a network."""
        name = balancer_of(network)
        return (name, self.namespaces[name]) if name in self.namespaces else None

    @property
    def sandbox(self) -> Document | None:
        """Return the ingress sandbox."""
        return sandbox_of(self.networks, self.namespaces)

    def container_namespace(self, container: Document) -> tuple[str, Document] | None:
        """Return the namespace with most addresses of the container. None if it has none, as for containers without an overlay network."""
        own = set(container["networks"].values()) - {""}
        found = {
            name: len(own.intersection(address for link in state["links"].values() for address in addresses_of(link)))
            for name, state in self.namespaces.items()
            if state["kind"] == "container"
        }
        name = max(found, key=lambda namespace: found[namespace], default="")
        return (name, self.namespaces[name]) if name and found[name] else None

    @cached_property
    def activities(self) -> list[Activity]:
        """Return what the running tasks have done while the host was read."""
        return [read_activity(document) for document in self.evidence.get("activities") or ()]

    @cached_property
    def passages(self) -> list[Passage]:
        """Return what the rules and routes do with the connections through this host."""
        return [read_passage(document) for document in self.evidence.get("flows") or ()]

    def passages_to(self, port: str, *kinds: str) -> list[Passage]:
        """Return the passages of some kinds of clients to a published port, such as 8080/tcp."""
        return [passage for passage in self.passages if passage.flow.kind in kinds and passage.flow.named_port == port]

    @cached_property
    def interface(self) -> str:
        """Return the interface with the address for container traffic."""
        return next((name for name, link in self.links.items() if self.vtep in addresses_of(link)), "")

    @cached_property
    def gwbridge(self) -> str:
        """Return the interface of docker_gwbridge. A network that was created by hand can have another one than its name."""
        return reported_gwbridge(self.evidence.get("addresses") or {})

    @property
    def lacks_address(self) -> bool:
        """Return whether no interface has the address that this node advertises."""
        return (self.evidence.get("host") or {}).get("address_here") is False

    @cached_property
    def created(self) -> dict[str, float]:
        """Return when each container was created, by its name, in common time."""
        return {container["name"]: container["created"] - self.skew for container in self.evidence.get("containers") or ()}


def addresses_of(link: Document) -> list[str]:
    """Return the addresses of an interface without their prefix lengths."""
    return [address.partition("/")[0] for address in link.get("addresses") or ()]


@dataclass(frozen=True)
class Cluster:
    """All hosts, and the swarm as the host `live` lists it ({} without a live manager)."""

    hosts: tuple[HostState, ...]
    swarm: Document = field(default_factory=dict)
    live: str = ""

    @cached_property
    def active(self) -> tuple[HostState, ...]:
        return tuple(host for host in self.hosts if host.active)

    @cached_property
    def by_address(self) -> dict[str, HostState]:
        """Return the hosts by their addresses for gossip and for container traffic. Of two that claim one, it is the one that has it."""
        owners_last = sorted(self.hosts, key=lambda host: not host.lacks_address)
        return {address: host for host in owners_last for address in (host.vtep, host.address) if address}

    @cached_property
    def passed(self) -> set[tuple[str, ...]]:
        """Return what probes have passed, each after its host: 8080/tcp, MESH, an address, and OVERLAY with a network (and a peer)."""
        mesh = {port["published"] for service in self.services for port in service["ports"] if port["mode"] == "ingress"}
        found: set[tuple[str, ...]] = set()
        for host in self.active:
            for request in host.evidence.get("requests") or ():
                target = self.by_address.get(request["address"], host)
                if target is not host and not request["failed"]:
                    found.add((target.name, f"{request['port']}/tcp"))
                    found.update([(target.name, MESH)] if request["port"] in mesh else ())
            for ping in host.evidence.get("pings") or ():
                if ping["small"] and ping["vtep"] in self.by_address:
                    peer, overlay = self.by_address[ping["vtep"]].name, (OVERLAY, ping["network"])
                    found.update([(host.name, *overlay), (peer, *overlay), (host.name, *overlay, peer), (peer, ping["address"])])
        return found

    @cached_property
    def by_name(self) -> dict[str, HostState]:
        return {host.name: host for host in self.hosts}

    @cached_property
    def by_node(self) -> dict[str, HostState]:
        return {host.node_id: host for host in self.hosts if host.node_id}

    @property
    def nodes(self) -> tuple[Document, ...]:
        return tuple(self.swarm.get("nodes") or ())

    @property
    def networks(self) -> tuple[Document, ...]:
        return tuple(self.swarm.get("networks") or ())

    @property
    def services(self) -> tuple[Document, ...]:
        return tuple(self.swarm.get("services") or ())

    @property
    def tasks(self) -> tuple[Document, ...]:
        return tuple(self.swarm.get("tasks") or ())

    @cached_property
    def tasks_of(self) -> dict[str, list[Document]]:
        """Return the tasks of each service, from the one that has changed last."""
        found: dict[str, list[Document]] = {service["name"]: [] for service in self.services}
        for task in sorted(self.tasks, key=lambda task: float(task["age"])):
            found.setdefault(task["service"], []).append(task)
        return found

    @cached_property
    def available(self) -> set[str]:
        """Return the IDs of the nodes that can get tasks."""
        return {node["id"] for node in self.nodes if node["state"] == "ready" and node["availability"] == "active"}

    def node_of(self, host: HostState) -> Document | None:
        """Return the node of a host without evidence, by its name or address in the inventory."""
        names = {host.name.lower(), host.name.lower().partition(".")[0], str(host.evidence.get("address") or host.name).lower()}
        found = [node for node in self.nodes if not names.isdisjoint((node["hostname"].lower(), node["address"]))]
        return min(found, key=lambda node: node["state"] != "ready", default=None)

    def running(self, service: str) -> list[Document]:
        """Return the tasks of a service that run, and must run."""
        return [task for task in self.tasks_of[service] if task["state"] == task["wanted"] == "running"]

    def ending(self, task: Document) -> Document:
        """Return how the container of a task has ended. Empty if it was not read, or if it ended with the last run of dockerd."""
        evidence = self.by_node[task["node"]].evidence if task["node"] in self.by_node else {}
        found: Document = (evidence.get("ended") or {}).get(task["id"]) or {}
        return {} if found and self.restarted_since(task["node"], found["age"]) else found

    def restarted_since(self, node: str, age: float) -> bool:
        """Return whether dockerd has started on a node in the last `age` seconds."""
        evidence = self.by_node[node].evidence if node in self.by_node else {}
        uptime = ((evidence.get("units") or {}).get("docker") or {}).get("uptime")
        return uptime is not None and age > uptime

    @property
    def data_path_port(self) -> int:
        return int(self.swarm.get("data_path_port") or DATA_PATH_PORT)

    @cached_property
    def encrypted(self) -> tuple[str, ...]:
        """Return the names of the encrypted networks."""
        listed = {network["name"] for network in self.networks if network["encrypted"]}
        return tuple(sorted(listed | {name for host in self.hosts for name, network in host.networks.items() if network["encrypted"]}))

    @cached_property
    def overlays(self) -> dict[str, Overlay]:
        """Return the overlay networks with endpoints on the hosts, by ID."""
        vteps = {host.name: host.vtep for host in self.hosts}
        return {network: Overlay(endpoints, vteps) for network, endpoints in self._endpoints().items()}

    def _endpoints(self) -> dict[str, list[Endpoint]]:
        found: dict[str, list[Endpoint]] = {}
        for host in self.active:
            for _name, network in host.overlay_networks:
                containers = {
                    endpoint["name"]: host.created.get(endpoint["name"], host.now)
                    for endpoint in network["endpoints"].values()
                    if endpoint["name"]
                }
                # the load balancer of a node exists as long as a container on the network, and on the ingress network always
                oldest = min(containers.values(), default=0.0 if network["ingress"] else host.now)
                found.setdefault(network["id"], []).extend(
                    Endpoint(address, endpoint["mac"], host.name, endpoint["name"], containers.get(endpoint["name"], oldest))
                    for address, endpoint in network["endpoints"].items()
                )
        return found

    def host_name(self, node_id: str) -> str:
        """Return the name of a node in the inventory, otherwise its hostname."""
        if node_id in self.by_node:
            return self.by_node[node_id].name
        for host in self.hosts:
            # a host that does not answer has not reported its node
            node = None if host.membership else self.node_of(host)
            if node and node["id"] == node_id:
                return host.name
        return next((str(node["hostname"]) for node in self.nodes if node["id"] == node_id), node_id)


def read_cluster(evidence: Mapping[str, Document]) -> Cluster:
    """Return the cluster from the evidence of each host by its name in the inventory."""
    offsets = {name: (shown.get("host") or {}).get("clock_offset") or 0.0 for name, shown in evidence.items()}
    skews = {name: skew if abs(skew) > SYNCHRONIZED_SECONDS else 0.0 for name, skew in clock_skews(offsets).items()}
    hosts = tuple(HostState(name, shown, skews[name]) for name, shown in evidence.items())
    managers = [host for host in hosts if host.evidence.get("swarm")]
    known = {host.node_id for host in hosts}

    def relevance(host: HostState) -> tuple[int, float]:
        # a host can have a swarm of its own. Of several managers, the one that was read last has the newest list
        return sum(node["id"] in known for node in host.evidence["swarm"]["nodes"]), host.now

    live = max(managers, key=relevance, default=None)
    return Cluster(hosts, live.evidence["swarm"], live.name) if live else Cluster(hosts)
