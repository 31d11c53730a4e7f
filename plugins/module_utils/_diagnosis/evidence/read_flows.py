# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows the connections that matter on this host: to each published port, out of the containers, and those that have failed."""

from __future__ import annotations

import ipaddress
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from itertools import islice
from typing import Any

from ..._base.core.engine_changes import BINDS_MESH_PORTS
from ..._base.core.table import Document
from ..._base.kernel import conntrack, routes
from ..._base.kernel.ports import listening
from ..._base.system.host import Host
from ..._firewall.limits import limit_of
from ..._firewall.rules.model import Published, parse_published
from ..._firewall.ruleset.matches import inside
from ..._firewall.ruleset.model import Ruleset
from ..._firewall.ruleset.packet import Packet
from ..flows.addresses import Addresses
from ..flows.clients import SOMEWHERE, Clients
from ..flows.model import EGRESS, FAILED, LIMITED, NODE, POSSIBLE, QUERY, TRACED, UNSERVED, WAITING, Flow, Obstacle, Passage
from ..flows.passage import passage_of
from ..flows.read_routes import NUMBERS, read_routing
from ..flows.routes import Routing
from .cluster import GWBRIDGE, HostState, addresses_of
from .read_firewall import HostRules, read_ipv6_rules
from .send_requests import CLIENTS, ring

SUBJECT = "rules and routes of connections"
SECONDS = 20.0
MAX_WAITING, MAX_COMPLETED, MAX_TRACED = 5, 200, 200
HTTPS, DNS = 443, 53
EXCLUDED = Obstacle(LIMITED, "", "the limit of this port in swarm_published does not list the client")
NO_IPV6 = Obstacle(UNSERVED, "", "Docker does not serve this port for IPv6. The routing mesh needs Engine 29.8, and docker-proxy")


def read_flows(evidence: dict[str, Any], rules: HostRules) -> list[dict[str, Any]]:
    """Return the passages. Adds to `unread` in the evidence what is missing."""
    host = HostState("", evidence, 0.0)
    if not rules.saved or not host.active:
        return []
    networks = {network["interface"]: network["name"] for network in evidence["addresses"]["networks"]}
    limits = parse_published(evidence.get("own_rules", {}).get("published") or ())
    deadline = time.monotonic() + SECONDS
    found: list[dict[str, Any]] = []
    try:
        ipv4, ipv6 = read_routing(networks, _of_containers(host)), read_routing(networks, is_ipv6=True)
        served = _served_for_ipv6(host) if Addresses(ipv6, ()).all else set()
        of_ipv6 = read_ipv6_rules(Host(timeout=30.0), rules, evidence["unread"]) if served else Ruleset()
        for flows in filter(None, _flows(host, ipv4, ipv6, rules, limits, served)):
            routing, ruleset = (ipv6, of_ipv6) if flows[0].is_ipv6 else (ipv4, rules.ruleset)
            if time.monotonic() > deadline:
                if flows[0].kind != TRACED:
                    evidence["unread"][SUBJECT] = f"only the first {len(found)} were followed in {SECONDS:.0f} s"
                break
            if _is_excluded(flows[0], limits, routing):
                # a fix for an earlier rule could lead this client past the limit
                found.append(asdict(Passage(flows[0], (), [EXCLUDED])))
                continue
            if flows[0].is_ipv6 and flows[0].named_port not in served:
                found.append(asdict(Passage(flows[0], (), [NO_IPV6])))
                continue
            passage = _most_favorable(passage_of(flow, ruleset, routing, rules.installed) for flow in flows)
            if passage.obstacles or passage.flow.kind not in (POSSIBLE, WAITING):
                found.append(asdict(passage))
    except OSError as error:
        evidence["unread"][SUBJECT] = str(error)
    return found


def _served_for_ipv6(host: HostState) -> set[str]:
    """Return the ports on which Docker can answer IPv6 clients. Earlier Engines only reserve those of the routing mesh."""
    reserved = (host.sandbox or {}).get("ports") or () if host.version < BINDS_MESH_PORTS else ()
    return {port for port, addresses in listening().items() if "::" in addresses and port not in reserved}


def _is_excluded(flow: Flow, limits: Sequence[Published], routing: Routing) -> bool:
    limit = limit_of(limits, flow.port, flow.protocol)
    if not limit or flow.destination not in routing.addresses or (limit.peers and flow.kind == NODE):
        return False
    return not any(inside(flow.source, source) for source in limit.sources[6 if flow.is_ipv6 else 4])


def _most_favorable(passages: Iterable[Passage]) -> Passage:
    failed = []
    for passage in passages:
        if not passage.obstacles:
            return passage
        failed.append(passage)
    return min(failed, key=lambda passage: len(passage.obstacles))


def _flows(
    host: HostState, routing: Routing, ipv6: Routing, rules: HostRules, limits: Sequence[Published], served: set[str]
) -> Iterator[Sequence[Flow]]:
    # a node with an IPv6 address still publishes its ports for IPv4
    own = next((address for address in (host.address, *addresses_of(host.links.get(host.interface, {}))) if ":" not in address), "")
    nodes = [node for node in ring(host.networks, host.address)[-CLIENTS:] if ":" not in node and node != own]
    clients = Clients(routing, rules.ruleset, own, nodes)
    senders = _on_bridges(routing, _addresses(host.sandbox))
    if senders and (clients.uplinks or any(routing.is_dead_end(route.interface) for route in routing.covering(SOMEWHERE[0]))):
        yield [_outbound(routing, EGRESS, senders[0], address, HTTPS) for address in SOMEWHERE]
    yield from ([flow] for flow in dict.fromkeys([*_failed(host, routing), *_queries(host, routing)]))
    if own not in routing.addresses:
        return
    ports = {(port.port, port.protocol): port for port in _ports(host, routing) if port.protocol in NUMBERS}
    followed = []
    for (number, protocol), port in ports.items():
        limit = limit_of(limits, number, protocol)
        # the ends of a long range stand for it
        if not all((number + step, protocol) in ports for step in range(-8, 9)) or (limit and limit.count == 1):
            followed.append((port, limit))
            yield from clients.of(port, limit)
    # without conntrack, there is no NAT either
    with suppress(OSError):
        yield from ([flow] for flow in _waiting(ports, routing, clients) if flow.source not in nodes)
    of_ipv4, of_ipv6 = Addresses(routing, ()), Addresses(ipv6, clients.uplinks)
    yield from (flows for port, limit in followed if port.named_port in served for flows in of_ipv6.expected(port, limit))
    yield from islice((flows for each in followed for family in (of_ipv4, of_ipv6) for flows in family.traced(*each)), MAX_TRACED)


def _ports(host: HostState, routing: Routing) -> Iterator[Flow]:
    """Yield a flow without a client for each published port."""
    mesh = _on_bridges(routing, _addresses(host.sandbox))
    if host.sandbox and mesh:
        for name in host.sandbox.get("ports") or ():
            port = _port(name, mesh)
            yield replace(port, target_port=port.port)
    for container in host.evidence["containers"]:
        targets = {f"{each['PublicPort']}/{each['Type']}": each["PrivatePort"] for each in container.get("bindings", ())}
        for name in container["ports"]:
            receivers = _of_container(host, routing, container)
            if receivers:
                # it can also be on a bridge that has lost its address
                receivers += _all_addresses(host, container)
            port = _port(name, list(dict.fromkeys(receivers)))
            yield replace(port, target_port=targets.get(name, 0), service=container["service"])


def _port(name: str, receivers: Sequence[str]) -> Flow:
    number, _slash, protocol = name.partition("/")
    return Flow("", protocol, "", "", int(number), "", receivers=receivers)


def _waiting(ports: dict[tuple[int, str], Flow], routing: Routing, clients: Clients) -> list[Flow]:
    """Return real clients that have not got their reply. Only they show which addresses of the host are in use."""

    def way(entry: conntrack.Flow) -> tuple[str, str]:
        bridge = routing.bridge_of(entry.receiver)[0]
        route = routing.ask(Packet("tcp", entry.source_port, entry.receiver, entry.source, bridge))
        return entry.address, route.interface if route else ""

    entries = {(entry.address, entry.port): entry for entry in conntrack.half_open_flows() if (entry.port, "tcp") in ports}
    if not entries:
        return []
    # a port scan also leaves such entries, and some networks deliver replies from another interface
    working = set(map(way, conntrack.completed_flows()[:MAX_COMPLETED]))
    flows = []
    for entry in entries.values():
        interface = routing.addresses.get(entry.address, "")
        if way(entry) not in working and clients.can_arrive(entry.source, interface):
            port = replace(ports[entry.port, "tcp"], kind=WAITING, sources=entry.source)
            flows.append(replace(port, source=entry.source, destination=entry.address, incoming=interface))
    return flows[:MAX_WAITING]


def _failed(host: HostState, routing: Routing) -> Iterator[Flow]:
    containers = {container["task"].rpartition(".")[2]: container for container in host.evidence["containers"]}
    for task in host.activities:
        senders = _of_container(host, routing, containers[task.task]) if task.task in containers else []
        for failed in task.failed_connections:
            if senders and _passes_host(host, routing, senders[0], failed.address):
                yield replace(_outbound(routing, FAILED, senders[0], failed.address, failed.port), service=task.service)


def _queries(host: HostState, routing: Routing) -> Iterator[Flow]:
    """Yield the queries to nameservers that got no answer. dockerd sends some from the host, and others from the container."""
    of_host = [address for address, error in (host.evidence.get("nameservers") or {}).items() if error]
    containers = {container["id"]: container for container in host.evidence["containers"]}
    for group in (host.evidence.get("resolvers") or {}).get("groups", ()):
        senders = _of_container(host, routing, containers[group["containers"][0]])
        for server in group["servers"]:
            if server["error"] and server["from_host"]:
                of_host.append(server["address"])
            elif server["error"] and senders and _passes_host(host, routing, senders[0], server["address"]):
                yield replace(_outbound(routing, QUERY, senders[0], server["address"], DNS), protocol="udp")
    for address in of_host:
        route = routes.route_to(address)
        if route and route.kind == routes.UNICAST and route.source and ":" not in address:
            yield Flow(QUERY, "udp", route.source, address, DNS, "")


def _passes_host(host: HostState, routing: Routing, sender: str, address: str) -> bool:
    """Return whether a container's packets to an address are for the host, or for a server behind it."""
    if ":" in address or ipaddress.ip_address(address).is_loopback:
        return False
    if address in routing.addresses:
        return True
    subnets = [subnet for network in host.networks.values() if network["driver"] != "bridge" for subnet in network["subnets"]]
    subnets.append(routing.bridge_of(sender)[1])
    return address not in _of_containers(host) and not any(inside(address, subnet) for subnet in subnets)


def _of_containers(host: HostState) -> list[str]:
    return [address for container in host.evidence["containers"] for address in container["networks"].values() if address]


def _outbound(routing: Routing, kind: str, sender: str, address: str, port: int) -> Flow:
    bridge, own = routing.bridge_of(sender)
    return Flow(kind, "tcp", sender, address, port, bridge, str(ipaddress.ip_interface(own).network))


def _of_container(host: HostState, routing: Routing, container: Document) -> list[str]:
    return _on_bridges(routing, _all_addresses(host, container))


def _all_addresses(host: HostState, container: Document) -> list[str]:
    found = host.container_namespace(container)
    return _addresses(found[1]) if found else list(filter(None, container["networks"].values()))


def _addresses(namespace: Document | None) -> list[str]:
    return [address for link in namespace["links"].values() for address in addresses_of(link)] if namespace else []


def _on_bridges(routing: Routing, addresses: Iterable[str]) -> list[str]:
    """Return the IPv4 addresses that are on a bridge of the host, from that on docker_gwbridge."""
    bridges = {address: routing.bridge_of(address)[0] for address in addresses if ":" not in address}
    return sorted(filter(bridges.get, bridges), key=lambda address: routing.networks.get(bridges[address]) != GWBRIDGE)
