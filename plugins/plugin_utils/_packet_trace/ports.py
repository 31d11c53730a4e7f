# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hops of a packet to a published port: from the address of a host to the routing mesh, or to a container on the host."""

from dataclasses import replace

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, GWBRIDGE, HostState
from ...module_utils._diagnosis.flows import model as flows
from ...module_utils._diagnosis.flows.model import Obstacle, Passage
from ...module_utils._diagnosis.flows.owners import DOCKER
from ...module_utils._firewall.limits import limit_of
from ...module_utils._firewall.rules.model import Published, parse_published
from ...module_utils._firewall.ruleset.matches import inside
from .._doctor.findings.cases import BALANCER, INTERFACE, NODE, PATH, PORT, TASKS
from .._doctor.findings.repairs import RESTART_FIX
from .._doctor.host_checks.checks_firewall import own_rules
from .._doctor.host_checks.checks_flows import case_of, faults, hits_of
from .._doctor.host_checks.checks_gwbridge import bridge_faults
from .model import Hop, Steps, ends
from .names import Container
from .overlay import balance, listed

BEHIND_GATEWAY = (flows.POSSIBLE, "")
LIMIT_FIX = "Add the client to the sources of this port in swarm_published. `peers` stands for all nodes"


def answers(host: HostState) -> Steps[None]:
    """Check that the host was read, and works as a node."""
    if not host.active:
        seen = host.evidence.get("error") or host.engine.get("error") or "the host is not an active node of the swarm"
        yield ends(host.name, "host", str(seen), NODE)


def reach_host(source: HostState, host: HostState) -> Steps[None]:
    """Trace the route from one host to the address of another one."""
    found = (source.evidence.get("reach") or {}).get(host.address)
    if source is host or not found:
        return
    if found["error"]:
        yield ends(source.name, "route", f"no route to {host.address}: {found['error']}", PATH, other=host.name)
    yield Hop(source.name, "route", f"{host.address} from {found['source']}, MTU {found['mtu']}")


def leave_container(container: Container) -> Steps[None]:
    """Trace the path from a container to the network of its host, over docker_gwbridge."""
    host = container.host
    found = host.container_namespace(container.document)
    if found and DEFAULT_ROUTE not in found[1]["routes"]:
        yield ends(host.name, "container", f"{container.short} has no default route", INTERFACE, subject=container.subject)
    yield from _through_bridge(host)
    for passage in host.passages:
        # what closes only the way to outside servers says nothing about the way to a node
        if passage.flow.kind == flows.EGRESS and passage.end and passage.end.kind == flows.LOST:
            yield _end(host, passage, passage.end)
    yield Hop(host.name, "bridge", f"{container.short} reaches other networks through {GWBRIDGE}")


def limit_on(host: HostState, port: Document) -> Published | None:
    """Return the limit that a host has for a published port."""
    return limit_of(parse_published(own_rules(host).get("published") or ()), port["published"], port["protocol"])


def is_excluded(sender: HostState, host: HostState, port: Document) -> bool:
    """Return whether the limit of a port excludes another node."""
    limit = limit_on(host, port)
    return bool(limit and not limit.peers and not any(inside(sender.address, source) for source in limit.sources[4]))


def _passage(host: HostState, name: str, sender: HostState | None) -> Passage | None:
    """Return the passage of a node, or of the clients. Of several, one that ends says most."""
    of_nodes = host.passages_to(name, flows.NODE)
    if sender is host:
        # its own packets pass other hooks, but the same chains of Docker
        return next((passage for passage in of_nodes if passage.end and passage.end.owner == DOCKER and not passage.end.is_route), None)
    if sender:
        own = [passage for passage in of_nodes if passage.flow.source == sender.address]
        # a host follows only some nodes, and a fault applies to all
        return next(iter(own or [passage for passage in of_nodes if faults(host, passage)]), None)
    waiting = [passage for passage in host.passages_to(name, flows.WAITING) if faults(host, passage)]
    passages = [passage for passage in host.passages_to(name, flows.LISTED, flows.OUTSIDE) if not passage.flow.is_ipv6] + waiting
    return min(passages or of_nodes, key=lambda passage: not passage.end, default=None)


def _at_address(host: HostState, name: str, address: str) -> Passage | None:
    """Return the passage of a client to one address of a host. Raises SwarmError if the host has not followed one."""
    own = [passage for passage in host.passages if (passage.flow.named_port, passage.flow.destination) == (name, address)]
    expected = [passage for passage in own if passage.flow.kind in (flows.LISTED, flows.OUTSIDE) or faults(host, passage)]
    # besides one in the subnet of a second interface, there are the clients behind its gateway
    traced = [
        passage for passage in own if passage.flow.kind == flows.TRACED or (passage.flow.kind, passage.flow.sources) == BEHIND_GATEWAY
    ]
    if not (expected or traced) and address not in (host.address, host.vtep) and host.passages_to(name, flows.OUTSIDE, flows.LISTED):
        raise SwarmError(f"to: {host.name} has not followed port {name} at {address}. Use another address, or its name.")
    return min(expected or traced, key=lambda passage: not passage.end, default=None)


def _end(host: HostState, passage: Passage, obstacle: Obstacle) -> Hop:
    lookup = "route" if obstacle.is_route else "firewall"
    if obstacle.is_reply:
        lookup = "reply"
    if obstacle.kind == flows.LIMITED:
        return ends(host.name, lookup, str(obstacle), fix=LIMIT_FIX)
    if obstacle.kind == flows.UNSERVED:
        return ends(host.name, "port", str(obstacle), fix="Connect with IPv4, or publish the port in host mode")
    if obstacle.kind == flows.LOST:
        return ends(host.name, lookup, str(obstacle), PORT, RESTART_FIX)
    case = case_of(host, hits_of(passage))
    if not faults(host, passage):
        case = replace(case, finding=replace(case.finding, id="", fix=f"This can be intended. If not: {case.finding.fix}"))
    return Hop(host.name, lookup, str(obstacle), case)


def _through_host(host: HostState, port: Document, sender: HostState | None) -> Steps[None]:
    """Trace the request through the rules and routes of a host, and its reply."""
    name = f"{port['published']}/{port['protocol']}"
    limit = limit_on(host, port)
    if limit and sender is not host:
        seen = f"swarm_published limits port {name} to {listed(limit.shown()['sources']) or 'this host'}"
        if sender and is_excluded(sender, host, port):
            yield ends(host.name, "firewall", seen, fix=LIMIT_FIX)
        yield Hop(host.name, "firewall", seen)
    is_elsewhere = port["address"] and (not sender or port["address"] != host.address)
    passage = (_at_address(host, name, port["address"]) if is_elsewhere else None) or _passage(host, name, sender)
    if passage:
        flow = passage.flow
        yield Hop(host.name, "client", f"a packet from {flow.source} to {flow.destination}:{flow.port} arrives on {flow.incoming}")
        yield from (Hop(host.name, lookup, found) for lookup, found in passage.steps)
        if passage.end:
            yield _end(host, passage, passage.end)
        return
    found = (host.firewall.get("published") or {}).get(name)
    if found and not found["to"]:
        yield ends(host.name, "firewall", f"no rule forwards port {name}", PORT, RESTART_FIX)
    if found:
        yield Hop(host.name, "firewall", f"port {name} is forwarded to {found['to']}{', for IPv4 clients' if ':' in host.address else ''}")


def enter(host: HostState, port: Document, sender: HostState | None) -> Steps[None]:
    """Trace the way of a published port to docker_gwbridge. Without a `sender`, the packet is from a client."""
    yield from answers(host)
    yield from _through_host(host, port, sender)
    parameters = host.kernel.get("parameters") or {}
    forwarding = ("net/ipv4/ip_forward", f"net/ipv4/conf/{host.gwbridge}/forwarding")
    closed = next((key.replace("/", ".") for key in forwarding if parameters.get(key) == "0"), "")
    if closed and sender is not host:
        yield ends(host.name, "kernel", f"{closed} is 0, so the kernel does not forward the packet", PORT)
    yield from _through_bridge(host)


def _through_bridge(host: HostState) -> Steps[None]:
    for case in bridge_faults(host):
        yield Hop(host.name, "bridge", f"{GWBRIDGE}: {case.finding.seen}", case)


def mesh(host: HostState, port: Document) -> Steps[tuple[str, list[str]]]:
    """Trace the routing mesh on a host. Return the name of the ingress network, and the addresses of the tasks."""
    name = next((name for name, network in host.networks.items() if network["ingress"]), "")
    if not name:
        yield ends(host.name, "balancer", "the host is not on the ingress network", BALANCER, "Run the playbook site")
        return "", []
    service = host.networks[name]["services"].get(port["service"])
    if service is None:
        seen = f"the Engine knows no running task of {port['service']}"
        yield ends(host.name, "balancer", seen, TASKS, f"docker service ps {port['service']}", subject=f"service {port['service']}")
        return "", []
    published = f"{port['published']}/{port['protocol']}"
    marks = (host.balancer(host.networks[name]) or ("", {}))[1].get("ports") or {}
    return name, (yield from balance(host, name, service, f"port {published}", marks.get(published)))
