# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The paths from a container to names and addresses on its overlay networks."""

from collections.abc import Iterator
from dataclasses import dataclass

from ...module_utils._base.core.table import Document
from ...module_utils._base.core.values import overlap
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState, addresses_of
from .._doctor.findings.cases import BALANCER, INTERFACE, TASKS
from .._doctor.findings.repairs import RESTART_FIX
from .container import arrive, attached
from .model import Hop, Path, ProbeConnections, Steps, ends, follow
from .names import Container, Destination, containers
from .overlay import balance, deliver, listed

CONNECTIONS, MAX_CONNECTIONS = 2, 20
"""For each task, and for each virtual IP. IPVS sends them to the tasks in turn."""


@dataclass(frozen=True)
class Lookup:
    """The addresses to which a name leads on a network, through its virtual IP if it has one. The tasks see `origin` as the source."""

    network: str
    addresses: tuple[str, ...]
    origin: str
    vip: str = ""


def paths_inside(cluster: Cluster, source: Container, to: Destination) -> Iterator[Path]:
    """Yield one path for each task behind the destination."""
    start, found = follow(_look_up(cluster, source, to))
    if found is None:
        yield Path(str(source), to.label, start)
        return
    for address in found.addresses:
        hops, _none = follow(to_task(cluster, source.host, found.network, address, found.origin, to.named_port))
        task = task_at(cluster, found.network, address)
        port = 0 if to.protocol != "tcp" else to.port or (task.tcp_port if task else 0)
        count = CONNECTIONS * (len(found.addresses) if found.vip else 1)
        request = _request(source, found.vip or address, port, count)
        yield Path(str(source), str(task or address), (*start, *hops), request)


def _request(source: Container, address: str, port: int, count: int) -> ProbeConnections | None:
    """Return the test connections of a path. None without a known TCP port."""
    found = source.host.container_namespace(source.document)
    return ProbeConnections(source.host.name, str(source), found[0], address, port, min(count, MAX_CONNECTIONS)) if found and port else None


def task_at(cluster: Cluster, network: str, address: str) -> Container | None:
    """Return the container with an address on a network."""
    return next((container for container in containers(cluster) if container.document["networks"].get(network) == address), None)


def to_task(cluster: Cluster, host: HostState, network: str, address: str, origin: str, port: str, published: str = "") -> Steps[None]:
    """Trace the way from a host to the program in the container with an address."""
    owner = yield from deliver(cluster, host, network, address, origin)
    found = task_at(cluster, network, address)
    if found and owner:
        yield from attached(found, network)
        yield from arrive(found, port, address, published)
    elif owner:
        yield Hop(owner, "balancer", f"{address} is the load balancer of network {network} on this host")


def _look_up(cluster: Cluster, source: Container, to: Destination) -> Steps[Lookup]:
    """Trace what a container gets for a name, and where its load balancer sends the packet."""
    host, own = source.host, source.document["networks"]
    networks = [name for name in sorted(own) if name in host.networks and _is_overlay(host.networks[name])]
    if to.service:
        name = yield from _network_of_service(cluster, source, to.service, networks)
    else:
        name = yield from _network_of_address(source, to, networks)
    services = host.networks[name]["services"]
    yield from attached(source, name)
    if to.service and (to.tasks or not services[to.service]["vip"]):
        tasks = tuple(services[to.service]["tasks"])
        if not tasks:
            fix = f"Run on a manager: docker service ps {to.service}"
            yield ends(host.name, "DNS", f"the Engine knows no running task of {to.service}", TASKS, fix, subject=f"service {to.service}")
        yield Hop(host.name, "DNS", f"{to.label.partition(':')[0]} is {listed(tasks)} on network {name}")
        return Lookup(name, tasks, own[name])
    if to.service:
        address = services[to.service]["vip"]
    elif to.container:
        address = to.container.document["networks"][name]
    else:
        address = to.address
    if to.service:
        yield Hop(host.name, "DNS", f"{to.service} is {address}, its virtual IP (VIP) on network {name}")
    service = next((known for known in services.values() if known["vip"] == address), None)
    if service is None:
        return Lookup(name, (address,), own[name])
    backends = yield from _balance(host, name, service, address)
    origin = next((own for own, endpoint in host.networks[name]["endpoints"].items() if not endpoint["name"]), "")
    return Lookup(name, tuple(backends), origin, address)


def _is_overlay(network: Document) -> bool:
    return bool(network["driver"] == "overlay" and not network["ingress"])


def _balance(host: HostState, name: str, service: Document, vip: str) -> Steps[list[str]]:
    found = host.balancer(host.networks[name])
    if found and not any(vip in addresses_of(link) for link in found[1]["links"].values()):
        yield ends(host.name, "balancer", f"{found[0]} does not have the VIP {vip}", BALANCER, RESTART_FIX, network=name)
    marks = (found[1].get("marks") if found else None) or {}
    return (yield from balance(host, name, service, vip, marks.get(vip)))


def _network_of_service(cluster: Cluster, source: Container, service: str, networks: list[str]) -> Steps[str]:
    """Find the network on which the DNS server of dockerd finds a service for a container."""
    host, subject = source.host, source.subject
    found = host.container_namespace(source.document)
    if found and found[1].get("dns") is False:
        yield ends(host.name, "DNS", f"no rule in {source.short} forwards queries to the DNS server of dockerd", INTERFACE, subject=subject)
    known = next((name for name in networks if service in host.networks[name]["services"]), "")
    if known:
        return known
    wanted: list[str] = next((listed_service["networks"] for listed_service in cluster.services if listed_service["name"] == service), [])
    shared = [name for name in networks if name in wanted]
    if shared:
        seen, fix = f"{service} has no address on network {shared[0]}: the Engine knows no running task", f"docker service ps {service}"
        yield ends(host.name, "DNS", seen, TASKS, f"Run on a manager: {fix}", subject=f"service {service}")
    seen = f"{source.short} (networks: {listed(networks) or 'none'}) and {service} ({listed(wanted) or 'none'}) share no network"
    yield ends(host.name, "DNS", seen, fix=f"Add a network of {service} to {source.short.partition('.')[0]}, in swarm_services")
    return ""


def _network_of_address(source: Container, to: Destination, networks: list[str]) -> Steps[str]:
    """Find the network of a container over which it reaches an address or another container."""
    host = source.host
    for name in networks:
        if to.container and to.container.document["networks"].get(name):
            return name
        if to.address and any(overlap(f"{to.address}/32", subnet) for subnet in host.networks[name]["subnets"]):
            return name
    seen = f"{source.short} is on no network of {to.label} (its networks: {listed(networks) or 'none'})"
    yield ends(host.name, "route", seen, fix="Add a common network to both services, in swarm_services")
    return ""
