# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The swarm as the page draws it. Only the fields here reach the page: no environment, command, option, or label of a service."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=used-before-assignment

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

from ...module_utils._base.core.image_name import ImageName
from ...module_utils._base.core.item import of_users
from ...module_utils._base.core.table import Document
from ...module_utils._cluster.nodes.stale import with_stale_names
from .sources import BAD, GOOD, UNKNOWN, WARNING, Sources

COLORS = 8
"""The style sheet has so many colors for networks."""


@dataclass(eq=False)
class Network:
    """`mtu` is that of its containers. `stops` has the number of tasks and containers on each node, by the position of the node."""

    name: str
    color: str
    driver: str
    subnets: list[str]
    mtu: str
    encrypted: bool
    internal: bool
    ingress: bool
    capacity: Document
    members: list[ShownWorkload] = field(default_factory=list)
    stops: Counter[int] = field(default_factory=Counter)

    @property
    def local(self) -> bool:
        """Return whether each node has a network of its own with this name."""
        return self.driver == "bridge"


@dataclass(frozen=True)
class Port:
    """`published` is empty if each node chooses its own port."""

    published: str
    target: str
    service: str
    mesh: bool


@dataclass(eq=False)
class ShownWorkload:
    """A service, or a standalone container, which has no `mode`. `ended` tasks of a job or a one-shot service have exited with 0.

    A container has its `host`, and the `local` networks of this host on which it is.
    """

    name: str
    networks: list[Network]
    ports: list[Port]
    mode: str = ""
    stack: str = ""
    image: str = ""
    running: int = 1
    desired: int = 1
    ended: int = 0
    host: str = ""
    local: list[str] = field(default_factory=list)
    nodes: set[str] = field(default_factory=set)

    @property
    def completed(self) -> bool:
        return not self.running and self.ended >= max(self.desired, 1)

    @property
    def state(self) -> str:
        if self.completed:
            return GOOD
        if self.mode.endswith("job") or not self.desired:
            return UNKNOWN
        if self.running + self.ended >= self.desired:
            return GOOD
        return WARNING if self.running else BAD


@dataclass
class ShownNode:
    """`notes` say what is unusual about it, such as "drain"."""

    id: str
    name: str
    zone: str
    role: str
    state: str
    notes: list[str]
    address: str
    version: str
    labels: list[str]
    tasks: Counter[ShownWorkload] = field(default_factory=Counter)

    @property
    def ports(self) -> list[Port]:
        """Return the ports that only answer on this node."""
        return [port for member in self.tasks for port in member.ports if not port.mesh]


@dataclass(frozen=True)
class Picture:
    """The nodes are sorted by zone and role. The ingress network is the first one, and those with most services follow.

    `members` are the services, and those of the `containers` that are on a network of the swarm.
    """

    nodes: list[ShownNode]
    networks: list[Network]
    members: list[ShownWorkload]
    containers: list[ShownWorkload]

    @property
    def zones(self) -> list[tuple[str, list[ShownNode]]]:
        return [(zone, list(nodes)) for zone, nodes in groupby(self.nodes, lambda node: node.zone)]

    @property
    def services(self) -> list[ShownWorkload]:
        """Return the services, first those that lack tasks."""
        return sorted((member for member in self.members if member.mode), key=lambda member: member.state not in (BAD, WARNING))

    @property
    def ports(self) -> list[Port]:
        return sorted((port for member in self.members for port in member.ports), key=lambda port: natural(port.published))


def natural(name: str) -> list[Any]:
    """Return the key that sorts node2 before node10."""
    return [(len(part), part) if index % 2 else part for index, part in enumerate(re.split("([0-9]+)", name))]


def draw(sources: Sources) -> Picture:
    """Return the picture of the swarm. Without a live manager, it has only the hosts."""
    nodes = [_node(node, sources) for node in with_stale_names(sources.listed("nodes"))] or list(_hosts(sources))
    nodes.sort(key=lambda node: (not node.zone, natural(node.zone), node.role not in ("leader", "manager"), natural(node.name)))
    users = Counter(network["name"] for service in sources.listed("services") for network in service.get("networks") or ())
    listed = sorted(
        sources.listed("networks"), key=lambda network: (not network["ingress"], -users[network["name"]], natural(network["name"]))
    )
    first = sum(network["ingress"] for network in listed)
    networks = {network["name"]: _network(network, number) for number, network in enumerate(listed, -first)}
    listed_services = sorted(sources.listed("services"), key=lambda service: natural(service["name"]))
    services = {service["name"]: _service(service, networks) for service in listed_services}
    positions = {node.id: position for position, node in enumerate(nodes)}
    containers = list(_containers(sources, networks))
    tasks = [(task["node_id"], services[task["service"]]) for task in sources.listed("tasks") if task["service"] in services]
    tasks.sort(key=lambda task: natural(task[1].name))
    for node_id, member in tasks + containers:
        if node_id in positions:
            nodes[positions[node_id]].tasks[member] += 1
            member.nodes.add(node_id)
            for network in member.networks:
                network.stops[positions[node_id]] += 1
    standalone = [member for _node_id, member in containers]
    members = list(services.values()) + [member for member in standalone if member.networks]
    for member in members:
        for network in member.networks:
            network.members.append(member)
    for network in networks.values():
        network.stops.update({position: 0 for position, node in enumerate(nodes) if network.ingress and node.state != BAD})
    return Picture(nodes, list(networks.values()), members, standalone)


def _node(node: Document, sources: Sources) -> ShownNode:
    labels = of_users(node["labels"])
    problems = [text for text in (node["state"], node["reachability"]) if text not in ("ready", "reachable", "")]
    paused = [node["availability"]] if node["availability"] != "active" else []
    if problems:
        state = BAD
    elif paused:
        state = WARNING
    else:
        state = GOOD
    shown_zone = labels.pop(sources.zone_label, "")
    shown_labels = [f"{name}={value}" if value else name for name, value in sorted(labels.items())]
    return ShownNode(
        id=node["id"],
        name=sources.hosts.get(node["id"]) or node["hostname"],
        zone=shown_zone,
        role="leader" if node["leader"] else node["role"],
        state=state,
        notes=problems + paused,
        address=node["address"],
        version=node["engine_version"],
        labels=shown_labels,
    )


def _hosts(sources: Sources) -> Iterator[ShownNode]:
    for host, evidence in sources.evidence.items():
        own = evidence.get("membership") or {}
        note = (
            {"active": "", "inactive": "in no swarm", "unknown": "Docker does not answer"}.get(own["state"], own["state"])
            if own
            else "no answer"
        )
        state, notes = (BAD, [note]) if note else (UNKNOWN, [])
        yield ShownNode(
            own.get("node_id", ""), host, "", own.get("role", ""), state, notes, own.get("node_addr", ""), own.get("engine_version", ""), []
        )


def _network(network: Document, number: int) -> Network:
    return Network(
        name=network["name"],
        color="mesh" if network["ingress"] else f"c{number % COLORS}",
        driver=network.get("driver", ""),
        subnets=[pool["subnet"] for pool in network.get("subnets") or ()],
        mtu=str(network.get("mtu") or ""),
        encrypted=bool(network.get("encrypted")),
        internal=bool(network.get("internal")),
        ingress=network["ingress"],
        capacity=network.get("capacity") or {},
    )


def _service(service: Document, networks: dict[str, Network]) -> ShownWorkload:
    return ShownWorkload(
        name=service["name"],
        networks=[networks[network["name"]] for network in service.get("networks") or () if network["name"] in networks],
        ports=[_port(port, service["name"]) for port in service["ports"]],
        mode=service.get("mode") or "replicated",
        stack=service.get("stack") or "",
        image=ImageName.parse(str(service.get("image") or "")).name,
        running=service["running"],
        desired=service["desired"],
        ended=service.get("completed") or 0,
    )


def _port(port: Document, service: str) -> Port:
    published = f"{port['published_port']}/{port['protocol']}" if port.get("published_port") else ""
    return Port(published, str(port["target_port"]), service, port["mode"] == "ingress")


def _containers(sources: Sources, networks: dict[str, Network]) -> Iterator[tuple[str, ShownWorkload]]:
    """Yield the running standalone containers, each with its node."""
    for node_id, host in sorted(sources.hosts.items(), key=lambda pair: natural(pair[1])):
        for container in sorted(sources.evidence[host].get("containers") or (), key=lambda container: natural(container["name"])):
            if not container["task"]:
                attached = [networks[name] for name in container["networks"] if name in networks]
                local = [name for name in container["networks"] if name not in networks]
                yield node_id, ShownWorkload(container["name"], attached, _bindings(container), host=host, local=local)


def _bindings(container: Document) -> list[Port]:
    """Return the published ports of a container. Docker lists a port on all addresses twice, for IPv4 and for IPv6."""
    found = set()
    for binding in container.get("bindings") or ():
        address = binding.get("IP") or "::"
        if address in ("0.0.0.0", "::"):
            prefix = ""
        elif ":" in address:
            prefix = f"[{address}]:"
        else:
            prefix = f"{address}:"
        found.add(Port(f"{prefix}{binding['PublicPort']}/{binding['Type']}", str(binding["PrivatePort"]), container["name"], mesh=False))
    return sorted(found, key=lambda port: natural(port.published))


def shared_networks(members: Sequence[ShownWorkload]) -> list[tuple[ShownWorkload, list[list[Network]]]]:
    """Return for each member the networks on which it reaches each of the members."""
    return [(one, [_common_networks(one, other) for other in members]) for one in members]


def _common_networks(one: ShownWorkload, other: ShownWorkload) -> list[Network]:
    return [network for network in one.networks if _joins(network, one, other)]


def reached(member: ShownWorkload) -> int:
    """Return how many others share a network with a member."""
    return len({other for network in member.networks for other in network.members if _joins(network, member, other)} - {member})


def _joins(network: Network, one: ShownWorkload, other: ShownWorkload) -> bool:
    return network in other.networks and (not network.local or bool(one.nodes & other.nodes))
