# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The paths to published ports: from a client, a host, or a container that leaves its networks."""

from collections.abc import Iterator
from dataclasses import replace

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import Cluster, HostState, addresses_of
from .._doctor.findings.cases import REQUEST, TASKS
from .._doctor.network_checks.checks_published import Failure, check_dead_ports, failed_ports
from .container import arrive
from .inside import task_at, to_task
from .model import CONNECTION, Hop, Path, ProbeConnections, Steps, ends, follow
from .names import Destination, Source, containers
from .overlay import listed
from .ports import enter, is_excluded, leave_container, mesh, reach_host

CONNECTIONS = 4
"""For each host. The routing mesh sends them to the tasks in turn."""


def paths_outside(cluster: Cluster, source: Source, to: Destination) -> Iterator[Path]:
    """Yield one path for each host and each task behind the published port."""
    port = _published(cluster, to)
    if port is None:
        yield Path(source.label, to.label, (_unpublished(cluster, source, to),))
        return
    name = f"{port['published']}/{port['protocol']}"
    unbound = next((case for case in check_dead_ports(cluster) if ("", name) in case.ports), None)
    if unbound:
        seen = f"the tasks of {port['service']} run without a bound port {name}: {unbound.finding.cause}"
        yield Path(source.label, to.label, (Hop("swarm", "port", seen, unbound),))
        return
    with_task = {container.host.name for container in containers(cluster) if name in container.document["ports"]}
    if port["mode"] == "host" and not with_task and len(to.hosts) != 1:
        service = port["service"]
        seen, fix = f"no host of this run has a task of {service}, which publishes the port in host mode", f"docker service ps {service}"
        end = ends("swarm", "task", seen, TASKS, f"Run on a manager: {fix}", subject=f"service {service}")
        yield Path(source.label, to.label, (end,))
        return
    dead = {failure.host.name: failure for failure in failed_ports(cluster) if failure.name == name and failure.is_dead}
    port = {**port, "address": to.address}
    for host in to.hosts or cluster.hosts:
        # in host mode, only hosts with a task have the port
        if port["mode"] == "ingress" or host.name in with_task or len(to.hosts) == 1:
            unchecked = ""
            if not source.host and len(cluster.active) > 1 and not _stand_in(cluster, host, port):
                unchecked = f"swarm_published closes port {name} for the other nodes. Test it from a client"
            paths = [replace(path, unchecked=unchecked, entrance=(host.name, name)) for path in _paths_through(cluster, source, host, port)]
            yield from _as_tested(paths, source, dead.get(host.name))


def _as_tested(paths: list[Path], source: Source, failure: Failure | None) -> list[Path]:
    """End the paths through a port that was dead when the hosts were read, if no hop has the reason."""
    if not failure or not all(path.arrives for path in paths):
        return paths
    # a port that is closed only for other nodes can be open for the host and for its clients
    if failure.outside and (not source.host or source.host is failure.host):
        return paths
    seen = f"all {failure.sent} test connections to port {failure.name} failed ({listed(sorted(failure.outcomes))})"
    end = ends(failure.host.name, CONNECTION, seen, REQUEST)
    return [replace(path, hops=(*path.hops, end)) for path in paths]


def _stand_in(cluster: Cluster, host: HostState, port: Document) -> HostState | None:
    """Return another node that may connect to a port in place of a client."""
    return next((other for other in cluster.active if other is not host and not is_excluded(other, host, port)), None)


def _published(cluster: Cluster, to: Destination) -> Document | None:
    """Return the published port of a host or of a service, with the name of its service."""
    found = [{**port, "service": service["name"]} for service in cluster.services for port in service["ports"] if port["published"]]
    if to.service:
        ports = (port for port in found if port["service"] == to.service and to.port in (0, port["published"], port["target"]))
        return next(ports, None)
    if not to.hosts:
        return None
    return next((port for port in found if (port["published"], port["protocol"]) == (to.port, to.protocol)), None)


def _unpublished(cluster: Cluster, source: Source, to: Destination) -> Hop:
    host = source.host.name if source.host else source.label
    if not cluster.swarm and (to.hosts or to.service):
        return ends(host, "port", "no live manager is in this run, so the published ports are unknown", fix="Run the trace on all hosts")
    if to.hosts:
        ports = sorted({port["published"] for service in cluster.services for port in service["ports"] if port["published"]})
        seen = f"no service publishes port {to.named_port}. Published ports: {listed(ports) or 'none'}"
        return ends(host, "port", seen, fix="Set `publish` for the service in swarm_services")
    what = "a container on one of its networks" if to.service else "a container on the same network"
    seen = f"only {what} reaches {to.label}, which is not published"
    return ends(host, "port", seen, fix=f"Set `publish` for {to.service or 'its service'} in swarm_services, or start from a container")


def _paths_through(cluster: Cluster, source: Source, host: HostState, port: Document) -> Iterator[Path]:
    start, found = follow(_to_port(source, host, port))
    request = _request(cluster, source, host, port)
    if found is None:
        yield Path(source.label, f"port {port['published']} of {host.name}", start, request)
        return
    network, addresses = found
    name, target = f"{port['published']}/{port['protocol']}", f"{port['target']}/{port['protocol']}"
    if port["mode"] == "host":
        for container in containers(cluster):
            if container.host is host and name in container.document["ports"]:
                hops, _none = follow(arrive(container, target))
                yield Path(source.label, str(container), (*start, *hops), request)
        return
    origin = next((own for own, endpoint in host.networks[network]["endpoints"].items() if not endpoint["name"]), "")
    for address in addresses:
        hops, _none = follow(to_task(cluster, host, network, address, origin, target, published=name))
        yield Path(source.label, f"{task_at(cluster, network, address) or address}, through {host.name}", (*start, *hops), request)


def _request(cluster: Cluster, source: Source, host: HostState, port: Document) -> ProbeConnections | None:
    """Return the test connections to a published port. Another host of the swarm sends those of a client. None for UDP."""
    sender = source.host or _stand_in(cluster, host, port)
    own = [host.address, *addresses_of(host.links.get(host.interface, {}))]
    # the routing mesh only forwards IPv4
    address = next((candidate for candidate in own if port["mode"] == "host" or ":" not in candidate), "")
    if port["address"] not in ("", host.address):
        address = port["address"]
    if port["protocol"] != "tcp" or sender is None or not address:
        return None
    found = sender.container_namespace(source.container.document) if source.container else None
    label = source.label if source.host else sender.name
    return ProbeConnections(sender.name, label, found[0] if found else "", address, port["published"], CONNECTIONS, published=True)


def _to_port(source: Source, host: HostState, port: Document) -> Steps[tuple[str, list[str]]]:
    """Trace the way from the source to a host's published port. Return the ingress network, and the addresses of the tasks on it."""
    if source.container:
        yield from leave_container(source.container)
    if source.host:
        yield from reach_host(source.host, host)
    yield from enter(host, port, source.host)
    if port["mode"] == "ingress":
        return (yield from mesh(host, port))
    if not any(f"{port['published']}/{port['protocol']}" in container["ports"] for container in host.evidence["containers"]):
        seen = f"{port['service']} publishes the port in host mode, and has no task on this host"
        yield ends(host.name, "port", seen, fix="Use a host with a task, or publish the port in ingress mode")
    return "", []
