# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends a few packets to the other nodes: over the underlay, and over each overlay network. This shows what no state of a host shows."""

from __future__ import annotations

import ipaddress
import os
import socket
import struct
import time
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.kernel import conntrack, host_network, netlink
from ..._base.kernel.namespaces import Namespace, docker_namespace
from ..._cluster.membership.ports import GOSSIP_PORT, MANAGEMENT_PORT
from ..._networks.connectivity.dns import MAX_SIGNATURES
from ..._networks.connectivity.packets import UNUSED_SPI
from ..._networks.connectivity.plan import share
from ..._networks.connectivity.results import REFUSED
from ..._networks.connectivity.send_loop import Exchange, Listener, RequestLoop
from ..._networks.connectivity.send_requests import Datagram, DnsQuery, Ping
from ..._networks.connectivity.send_tcp import DEADLINE, TcpConnection
from ..flows.read_routes import read_routes_to
from .cluster import addresses_of
from .namespaces import balancer_of, overlay_of

Shown = dict[str, Any]
MAX_PEERS = 64
"""With more nodes, each one tests the next ones in the order of their addresses, so that together they test all."""
MAX_PINGS = 32
"""For each network."""
CONNECT_SECONDS, PING_SECONDS, ALL_SECONDS = 3.0, 3.0, 15.0
CLOSED_PORT = 1
"""No program listens in a load balancer, so its kernel answers TCP with a reset, and UDP with an ICMP error."""


def run_requests(requests: Iterable[Exchange], seconds: float = ALL_SECONDS) -> None:
    """Run requests without a capture."""
    with closing(RequestLoop(Listener())) as loop:
        loop.run(requests, time.monotonic() + seconds)


def next_peers(peers: Iterable[str], own: str) -> list[str]:
    """Return the peers that this host tests. Names are left out: the Engines know the addresses of the other nodes, too."""
    found = set()
    for peer in peers:
        with suppress(ValueError):
            found.add(str(ipaddress.ip_address(peer)))
    ordered = sorted(found - {own})
    turn = sum(peer < own for peer in ordered)
    return list(share([*ordered[turn:], *ordered[:turn]], MAX_PEERS, 0))


def send_esp(peers: Iterable[str]) -> float:
    """Send an ESP packet to each peer, so that `esp_received` on the peer shows if it arrives. Returns the time."""
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ESP) as sender:
        for peer in peers:
            try:
                sender.sendto(struct.pack("!II", UNUSED_SPI, 1) + os.urandom(32), (peer, 0))
            except OSError:
                # `reach` reports why there is no way to the peer
                continue
    return time.time()


def reach(peers: Sequence[str], managers: Collection[str]) -> dict[str, Shown]:
    """Return how the host reaches each peer: the source and MTU of its route, and the errors of 7946/tcp and, on managers, 2377/tcp."""
    own = Namespace()
    connections = {
        (peer, port): TcpConnection(own, peer, port, CONNECT_SECONDS)
        for peer in peers
        for port in ((GOSSIP_PORT, MANAGEMENT_PORT) if peer in managers else (GOSSIP_PORT,))
    }
    with closing(own):
        run_requests(connections.values())
    routes = read_routes_to(peers, "tcp", GOSSIP_PORT)
    found = {peer: {**_route(peer), "route": routes.get(peer)} for peer in peers}
    for (peer, port), connection in connections.items():
        found[peer][f"{port}/tcp"] = "" if connection.answer.is_open else str(connection.answer)
    return found


def _route(peer: str) -> Shown:
    """Return the source address and the MTU of the way to a peer, or the error of the kernel. Sends nothing."""
    try:
        source, mtu = host_network.source_and_mtu(peer, GOSSIP_PORT)
    except OSError as error:
        return {"source": "", "mtu": 0, "error": os.strerror(error.errno or 0)}
    return {"source": source, "mtu": mtu, "error": ""}


def gateway_answers(gateway: str) -> bool | None:
    """Return whether the kernel finds the MAC address of a gateway. None without a gateway, and on interfaces without ARP."""
    if not gateway or netlink.neighbors(permanent=False).get(gateway):
        return bool(gateway) or None
    with closing(Namespace()) as own:
        run_requests([Ping(own, gateway, PING_SECONDS)])
    found = netlink.neighbors(permanent=False).get(gateway)
    return None if found is None else bool(found)


def ping_networks(networks: Mapping[str, Mapping[str, Any]], namespaces: Mapping[str, Mapping[str, Any]]) -> list[Shown]:
    """Ping one address on each other node over each overlay network, from the load balancer of the network.

    Each node has a load balancer on each network of its tasks, and on the ingress network. Its kernel answers, whatever the containers do.
    The result says whether a `small` and a `full` ping, `tcp` and `udp` got an answer.
    """
    pings = []
    with ExitStack() as opened:
        for name, network in networks.items():
            balancer = balancer_of(network)
            state = namespaces.get(balancer)
            targets = _targets(network, namespaces) if state else []
            if not state or not targets:
                continue
            try:
                namespace = opened.enter_context(closing(docker_namespace(balancer)))
            except SwarmError:
                continue
            mtus = {own.partition("/")[0]: link["mtu"] for link in state["links"].values() for own in link["addresses"]}
            for vtep, address in targets:
                pings.append(({"network": name, "vtep": vtep, "address": address}, overlay_requests(namespace, address, mtus)))
        run_requests(request for _target, requests in pings for request in requests[:2])
        run_requests(request for _target, requests in pings if requests[0].answer.answered for request in requests[2:])
    return [target | _answers(*requests) for target, requests in pings]


def overlay_requests(namespace: Namespace, address: str, mtus: Mapping[str, int]) -> tuple[Ping, Ping, TcpConnection, Datagram]:
    """Return a small and a full-size ping, a TCP connection and a UDP datagram."""
    return (
        Ping(namespace, address, PING_SECONDS),
        Ping(namespace, address, PING_SECONDS, mtus),
        TcpConnection(namespace, address, CLOSED_PORT, CONNECT_SECONDS),
        Datagram(namespace, address, CLOSED_PORT, PING_SECONDS),
    )


def _answers(small: Ping, full: Ping, tcp: TcpConnection, udp: Datagram) -> Shown:
    """Return which requests got an answer. TCP and UDP are None if they were not tested."""
    return {
        "small": small.answer.answered,
        "full": full.answer.answered,
        "tcp": None if tcp.answer.detail == DEADLINE else tcp.answer.is_open or tcp.answer.outcome == REFUSED,
        "udp": None if udp.detail == DEADLINE or not udp.done else udp.answered is not None,
    }


def _targets(network: Mapping[str, Any], namespaces: Mapping[str, Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return one address for each VTEP. Prefers load balancers, which are the endpoints that belong to no service."""
    tasks = {address for service in network["services"].values() for address in service["tasks"]}
    chosen: dict[str, str] = {}
    for address, vtep in _remote_endpoints(network, namespaces):
        if vtep not in chosen or chosen[vtep] in tasks:
            chosen[vtep] = address
    return list(share(sorted(chosen.items()), MAX_PINGS, 0))


def _remote_endpoints(network: Mapping[str, Any], namespaces: Mapping[str, Mapping[str, Any]]) -> Iterator[tuple[str, str]]:
    state = namespaces.get(overlay_of(network, namespaces))
    if state is None:
        return
    for address, mac in state["neighbors"].items():
        if mac in state["forwarding"]:
            yield address, state["forwarding"][mac]


def resolve_services(
    networks: Mapping[str, Mapping[str, Any]], namespaces: Mapping[str, Mapping[str, Any]], swarm: Mapping[str, Any] | None
) -> list[Shown]:
    """Return what the DNS server of this Engine answers to one container on each network.

    For each service, `addresses` are those of its tasks, and `names` has the answer for each name. Only a manager knows the aliases.
    """
    aliases = {service["name"]: service["aliases"] for service in (swarm or {}).get("services", ())}
    containers = {
        address: name
        for name, state in namespaces.items()
        if state["kind"] == "container"
        for link in state["links"].values()
        for address in addresses_of(link)
    }
    queries = []
    with ExitStack() as opened:
        for name, network in networks.items():
            client = next((containers[address] for address in network["endpoints"] if address in containers), "")
            if network["ingress"] or not client:
                continue
            # the container can have stopped in the meantime
            with suppress(SwarmError):
                namespace = opened.enter_context(closing(docker_namespace(client)))
                # dockerd would send a name without tasks to the nameservers of the host
                services = [service for service, known in network["services"].items() if service and known["tasks"]]
                for service in services:
                    names = (service, *aliases.get(service, {}).get(name, ()))
                    by_name = {each: DnsQuery(namespace, f"{each}.{name}", PING_SECONDS, MAX_SIGNATURES) for each in names}
                    queries.append((name, service, DnsQuery(namespace, f"tasks.{service}.{name}", PING_SECONDS), by_name))
        run_requests(query for _network, _service, of_tasks, by_name in queries for query in (of_tasks, *by_name.values()))
    records = []
    for name, service, of_tasks, by_name in queries:
        answers = {each: sorted(query.response.addresses) for each, query in by_name.items() if query.responded}
        records.append({"network": name, "service": service, "addresses": sorted(of_tasks.response.addresses), "names": answers})
    return records


def esp_seen(peers: Iterable[str], own: str) -> dict[str, float] | None:
    """Return the seconds since the last ESP packet from each peer. None if the kernel does not show it."""
    try:
        return conntrack.esp_received([peer for peer in peers if ":" not in peer], own)
    except (OSError, ValueError):
        return None
