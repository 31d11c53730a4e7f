# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the probes of one node: names, virtual IPs, published ports (routing mesh and host mode), large packets and encryption."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TypeVar, Union

from ..._base.core.bridge_subnets import GWBRIDGE
from ..._base.core.docker_names import INGRESS_SANDBOX
from ..._cluster.nodes.model import WINDOWS_REASON
from ..._cluster.nodes.stale import removal_advice, stale_name
from .model import (
    ENCRYPTION,
    HOST_MODE,
    NODES,
    PING,
    ROUTING_MESH,
    TASKS,
    VIP,
    Network,
    Port,
    ProbedCluster,
    ProbedNode,
    Result,
    Service,
    Task,
    skip,
)

T = TypeVar("T")
# A node sends at most this many probes of a kind. In larger clusters, the nodes share the probes.
LIMIT = 200
DISCARD_PORT = 9
CONNECTIONS_LIMIT = 10
LOOPBACK = "127.0.0.1"


@dataclass(frozen=True)
class Source:
    """Where a probe starts: in the network namespace of a local container, or in one of Docker's own, by its name."""

    label: str
    container_id: str = ""
    namespace: str = ""


@dataclass(frozen=True)
class DnsProbe:
    """A DNS query from a task.

    `expected` has one set of addresses for each network of the task that knows the name. Docker's DNS server searches the networks of a
    task one after the other, and returns the first result. So each of these sets is correct.
    """

    source: Source
    network: str
    name: str
    expected: tuple[frozenset[str], ...]


@dataclass(frozen=True)
class VipProbe:
    """TCP connections from a task to the VIP of a service. `backends` are the addresses of its tasks, each with the task's label.

    Without `listening`, no port of the service is known. Then a refusal also shows that the VIP can be reached.
    """

    source: Source
    network: str
    network_id: str
    service: str
    address: str
    port: int
    backends: tuple[tuple[str, str], ...]
    connections: int
    listening: bool = True


@dataclass(frozen=True)
class PortProbe:
    """A TCP connection from this node to a published port of a node."""

    test: str
    subject: str
    to: str
    address: str
    port: int
    open: bool

    @property
    def is_mesh_over_ipv6(self) -> bool:
        return self.test == ROUTING_MESH and ":" in self.address


@dataclass(frozen=True)
class PingProbe:
    """A small and a full-size ping to a task on another node, from a task or from the ingress sandbox."""

    source: Source
    network: str
    task: str
    to: str
    address: str


@dataclass(frozen=True)
class EncryptionCheck:
    """How packets of a network must look on the underlay. `peers` are the other nodes on it, each with the address of a task there."""

    network: str
    network_id: str
    encrypted: bool
    vnis: frozenset[int]
    peers: tuple[tuple[str, str], ...]


Probe = Union[DnsProbe, VipProbe, PortProbe, PingProbe]


@dataclass(frozen=True)
class ProbePlan:
    """All probes of one node. `known` are the results that need no traffic."""

    hostname: str
    dns: tuple[DnsProbe, ...]
    vips: tuple[VipProbe, ...]
    ports: tuple[PortProbe, ...]
    pings: tuple[PingProbe, ...]
    encryption: tuple[EncryptionCheck, ...]
    known: tuple[Result, ...]
    other_nodes: tuple[str, ...]

    @property
    def probes(self) -> tuple[Probe, ...]:
        return (*self.dns, *self.vips, *self.ports, *self.pings)

    @property
    def sources(self) -> tuple[Source, ...]:
        probes: Iterable[DnsProbe | VipProbe | PingProbe] = (*self.dns, *self.vips, *self.pings)
        return tuple(dict.fromkeys(probe.source for probe in probes))


def plan_probes(
    cluster: ProbedCluster,
    here: ProbedNode,
    tcp_ports: Mapping[str, Sequence[int]],
    limited_ports: Sequence[int] = (),
    own_ipv4: str = LOOPBACK,
) -> ProbePlan:
    """Return the probes of the node `here`. `tcp_ports` has additional ports of services, which they do not publish.

    Other nodes cannot reach the published `limited_ports` of a node. An IPv6 node asks its routing mesh at `own_ipv4`.
    """
    turn = sorted(node.id for node in cluster.nodes).index(here.id)
    sources = _sources(cluster, here)
    pings = share(_pings(cluster, here, sources, turn), LIMIT, turn)
    known = _known(cluster, here.hostname, tcp_ports) if cluster.manager_id in (here.id, "") else []
    return ProbePlan(
        hostname=here.hostname,
        dns=tuple(share(_dns(cluster, sources), LIMIT, turn)),
        vips=tuple(share(_vips(cluster, sources, tcp_ports), LIMIT // 2, turn)),
        ports=tuple(_ports_from(here, _published_ports(cluster), limited_ports, turn, own_ipv4)),
        pings=tuple(pings),
        encryption=tuple(_encryption(cluster, pings)),
        known=tuple(known),
        other_nodes=tuple(node.address for node in cluster.nodes if node.id != here.id and reachable(node)),
    )


def mesh_address(interfaces: Mapping[str, Sequence[str]], bridge: str = GWBRIDGE) -> str:
    """Return an IPv4 address at which the kernel of this host forwards to the routing mesh.

    From Engine 29.8 on, docker-proxy serves the loopback address, and accepts a connection also for a dead service.
    Each node with a routing mesh has an address on docker_gwbridge.
    """
    return next((address for address in interfaces.get(bridge, ()) if ":" not in address), LOOPBACK)


def share(items: Sequence[T], limit: int, turn: int) -> Sequence[T]:
    """Return at most `limit` items. Each node (`turn`) starts at another item, so that the nodes together cover more."""
    if len(items) <= limit:
        return items
    start = turn * limit % len(items)
    return [*items, *items][start : start + limit]


def reachable(node: ProbedNode) -> bool:
    """Return whether other nodes can use the address of this node. A manager can be listed as 0.0.0.0. Windows nodes are not tested."""
    return node.state == "ready" and not node.windows and node.address not in ("", "0.0.0.0", "::") and not node.address.startswith("127.")


def _sources(cluster: ProbedCluster, here: ProbedNode) -> dict[str, tuple[Source, Task]]:
    """Return one local task for each overlay network. A task on few networks is best, since fewer answers are correct for it."""
    overlays = {network.name for network in cluster.overlays if not network.ingress}
    local = [task for task in cluster.tasks if task.node_id == here.id and task.container_id]
    chosen: dict[str, tuple[Source, Task]] = {}
    for task in sorted(local, key=lambda task: (len(task.networks), task.service, task.slot, task.id)):
        for network in task.networks:
            if network in overlays and network not in chosen:
                chosen[network] = (Source(f"{task.label} on {here.hostname}", container_id=task.container_id), task)
    return chosen


def _dns(cluster: ProbedCluster, sources: Mapping[str, tuple[Source, Task]]) -> list[DnsProbe]:
    known = _dns_records(cluster)
    probes: dict[tuple[Source, str], DnsProbe] = {}
    for network, (source, task) in sources.items():
        for (known_on, name), _addresses in known.items():
            if known_on == network and (source, name) not in probes:
                expected = tuple(frozenset(known[(other, name)]) for other in task.networks if (other, name) in known)
                probes[(source, name)] = DnsProbe(source, network, name, expected)
    return list(probes.values())


def _dns_records(cluster: ProbedCluster) -> dict[tuple[str, str], set[str]]:
    """Return the addresses of each (network, name). Services without a running task have no names."""
    records: dict[tuple[str, str], set[str]] = {}
    for service in cluster.services:
        vips = dict(service.vips)
        for network in service.networks:
            addresses = {address for _task, address in cluster.addresses_on(network, service.name)}
            has_vip = service.endpoint_mode == "vip"
            if not addresses or (has_vip and network not in vips):
                continue
            names = {service.name, *(alias for alias_network, alias in service.aliases if alias_network == network)}
            for name in sorted(names):
                records.setdefault((network, name), set()).update({vips[network]} if has_vip else addresses)
            records.setdefault((network, f"tasks.{service.name}"), set()).update(addresses)
    return records


def _vips(cluster: ProbedCluster, sources: Mapping[str, tuple[Source, Task]], tcp_ports: Mapping[str, Sequence[int]]) -> list[VipProbe]:
    ids = {network.name: network.id for network in cluster.networks}
    # there, Docker can give a service a VIP that the load balancer of a node does not answer for
    several_subnets = {network.name for network in cluster.networks if len(network.vnis) > 1}
    probes = []
    for service in cluster.services:
        for network, address in service.vips:
            backends = tuple(
                (found, f"{task.label} on {cluster.hostname(task.node_id)}") for task, found in cluster.addresses_on(network, service.name)
            )
            if network not in sources or not backends or ":" in address or service.endpoint_mode != "vip":
                continue
            connections = min(2 * len(backends), CONNECTIONS_LIMIT)
            source, _task = sources[network]
            ports = known_tcp_ports(service, tcp_ports)
            for port in ports:
                probes.append(VipProbe(source, network, ids[network], service.name, address, port, backends, connections))
            if not ports and network in several_subnets:
                probes.append(VipProbe(source, network, ids[network], service.name, address, DISCARD_PORT, backends, 1, listening=False))
    return probes


def known_tcp_ports(service: Service, tcp_ports: Mapping[str, Sequence[int]]) -> list[int]:
    """Return the TCP ports on which the tasks of a service listen, as far as they are known."""
    published = {port.target for port in service.ports if port.protocol == "tcp" and not port.untested}
    return sorted(published | {int(port) for port in tcp_ports.get(service.name, ())})


def _published_ports(cluster: ProbedCluster) -> list[PortProbe]:
    """Return the published TCP ports of all nodes. A port in host mode must be closed on nodes without a task of its service."""
    probes: dict[tuple[str, int], PortProbe] = {}
    tested = [(service, port) for service in cluster.services for port in service.ports if _is_tested(cluster, service, port)]
    # If several services publish a port, the port is open on a node if one of them opens it there. So "open" must win.
    for service, port in sorted(tested, key=lambda pair: pair[1].mode == "ingress"):
        nodes_with_task = {task.node_id for task in cluster.tasks_of(service.name)}
        for node in filter(reachable, cluster.nodes):
            opens = port.mode == "ingress" or node.id in nodes_with_task
            if opens or (node.id, port.published) not in probes:
                test = ROUTING_MESH if port.mode == "ingress" else HOST_MODE
                subject = f"{service.name}:{port}"
                probes[(node.id, port.published)] = PortProbe(test, subject, node.hostname, node.address, port.published, opens)
    return list(probes.values())


def _is_tested(cluster: ProbedCluster, service: Service, port: Port) -> bool:
    return port.protocol == "tcp" and port.published > 0 and not port.untested and bool(cluster.tasks_of(service.name))


def _ports_from(here: ProbedNode, probes: Sequence[PortProbe], limited_ports: Sequence[int], turn: int, own_ipv4: str) -> list[PortProbe]:
    """Return the ports that a node can reach, its own ones first.

    The routing mesh only forwards IPv4, so an IPv6 node tests its own one.
    """
    own = []
    others = []
    for probe in probes:
        if probe.address == here.address:
            own.append(replace(probe, address=own_ipv4) if probe.is_mesh_over_ipv6 else probe)
        elif probe.port not in limited_ports and not probe.is_mesh_over_ipv6:
            others.append(probe)
    shared = share(others, max(LIMIT - len(own), LIMIT // 2), turn)
    # node by node, from the next one on, so that the nodes do not all ask the same service or the same node at once
    return [*share(own, LIMIT, turn), *sorted(shared, key=lambda probe: (probe.address < here.address, probe.address))]


def _pings(cluster: ProbedCluster, here: ProbedNode, sources: Mapping[str, tuple[Source, Task]], turn: int) -> list[PingProbe]:
    """Return one probe for each network and each other node with a task on it."""
    probes = []
    left_out = {here.id, *(node.id for node in cluster.nodes if node.windows)}
    for network in cluster.overlays:
        if network.ingress:
            source = Source(f"ingress sandbox on {here.hostname}", namespace=INGRESS_SANDBOX)
        elif network.name in sources:
            source, _task = sources[network.name]
        else:
            continue
        by_node: dict[str, list[tuple[Task, str]]] = {}
        for task, address in cluster.addresses_on(network.name):
            if task.node_id not in left_out:
                by_node.setdefault(task.node_id, []).append((task, address))
        for node_id, tasks in sorted(by_node.items()):
            task, address = tasks[turn % len(tasks)]
            probes.append(PingProbe(source, network.name, task.label, cluster.hostname(node_id), address))
    return probes


def _encryption(cluster: ProbedCluster, pings: Sequence[PingProbe]) -> list[EncryptionCheck]:
    checks = []
    for network in cluster.overlays:
        peers = tuple((ping.to, ping.address) for ping in pings if ping.network == network.name)
        if peers:
            checks.append(EncryptionCheck(network.name, network.id, network.encrypted, network.vnis, peers))
    return checks


def _known(cluster: ProbedCluster, hostname: str, tcp_ports: Mapping[str, Sequence[int]]) -> list[Result]:
    """Return the results that need no traffic. Only the manager on which cluster_info ran reports them."""
    results = [_node_result(node, hostname) for node in cluster.nodes]
    results += [skip(NODES, node.hostname, hostname, WINDOWS_REASON) for node in cluster.nodes if node.windows]
    for service in cluster.services:
        if not service.is_job:
            results.append(_tasks_result(service, hostname))
        results.extend(_skipped_ports(service, hostname, tcp_ports))
    results.extend(_unallocated(network, hostname) for network in cluster.networks if network.driver == "overlay" and not network.vnis)
    results.extend(_skipped_encryption(cluster, hostname))
    if any(probe.is_mesh_over_ipv6 for probe in _published_ports(cluster)):
        reason = "before Engine 29.8, the routing mesh does not serve IPv6 clients. Each IPv6 node has tested its own ports over IPv4"
        results.append(skip(ROUTING_MESH, "over IPv6", hostname, reason))
    return results


def _skipped_encryption(cluster: ProbedCluster, hostname: str) -> list[Result]:
    """Return the nodes that get no encrypted traffic, so that nothing shows if ESP reaches them."""
    encrypted = [network for network in cluster.overlays if network.encrypted]
    ready = {node.id: node.hostname for node in cluster.nodes if node.state == "ready" and not node.windows}
    tested: set[str] = set()
    for network in encrypted:
        with_tasks = {task.node_id for task, _address in cluster.addresses_on(network.name)}
        # each node sends pings from its ingress sandbox
        involved = set(ready) if network.ingress and with_tasks else with_tasks
        if len(involved) > 1:
            tested |= involved
    if not encrypted or len(ready) < 2:
        return []
    reason = "no encrypted network has tasks both on this node and on another one"
    return [skip(ENCRYPTION, name, hostname, reason) for node_id, name in ready.items() if node_id not in tested]


def _node_result(node: ProbedNode, hostname: str) -> Result:
    if node.is_stale:
        reason = f"a ready node has its hostname or its address. {removal_advice(node.id)}"
        return skip(NODES, stale_name(node.hostname, node.id), hostname, reason)
    ok = node.state == "ready"
    fix = f"Check `systemctl status docker` on {node.hostname}, and open 2377/tcp and 7946/tcp+udp between the nodes."
    return Result(NODES, node.hostname, hostname, node.hostname, ok, "ready" if ok else f"{node.hostname}: the node is {node.state}. {fix}")


def _tasks_result(service: Service, hostname: str) -> Result:
    # a global service does not desire the tasks that have completed
    ok = service.desired in (service.running, service.running + service.completed)
    detail = f"{service.running} of {service.desired} tasks running"
    if service.completed:
        detail += f", {service.completed} completed"
    fix = f"To see the error, run `docker service ps --no-trunc {service.name}`."
    return Result(TASKS, service.name, hostname, "", ok, detail if ok else f"{service.name}: {detail}. {fix}")


def _skipped_ports(service: Service, hostname: str, tcp_ports: Mapping[str, Sequence[int]]) -> list[Result]:
    results = []
    for port in service.ports:
        test = ROUTING_MESH if port.mode == "ingress" else HOST_MODE
        if not port.published:
            reason = "each node chooses its own port"
        elif port.protocol != "tcp":
            reason = f"only TCP ports are tested, and this is a {port.protocol.upper()} port"
        elif port.untested:
            reason = port.untested
        elif not service.running:
            reason = "no task is running"
        else:
            continue
        results.append(skip(test, f"{service.name}:{port}", hostname, reason))
    if service.vips and service.running and service.endpoint_mode == "vip" and not known_tcp_ports(service, tcp_ports):
        reason = "the service publishes no TCP port; to test its VIP, add a port to verify_tcp_ports (module option tcp_ports)"
        results.append(skip(VIP, service.name, hostname, reason))
    return results


def _unallocated(network: Network, hostname: str) -> Result:
    detail = (
        f"{network.name}: Docker has not allocated the network, so it has no VNI. Search the log of the leader (`journalctl -u docker`) "
        "for 'Failed allocation for network'."
    )
    return Result(PING, network.name, hostname, "", False, detail)
