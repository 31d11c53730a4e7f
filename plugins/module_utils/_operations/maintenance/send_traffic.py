# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests whether the routing mesh and the overlay networks of this node answer. The managers report a node as ready before they do."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import ExitStack, closing
from typing import Any

from ..._base.core.docker_names import balancer_name, network_vnis
from ..._base.core.errors import SwarmError
from ..._base.engine.balancers import OVERLAYS, find_balancers, has_ingress_sandbox
from ..._base.engine.client import Engine
from ..._base.kernel import host_network
from ..._base.kernel.links import vteps
from ..._base.kernel.mounted_namespaces import namespace_names, overlay_namespaces, read_links
from ..._base.kernel.namespaces import docker_namespace
from ..._cluster.membership.addresses import is_address
from ..._cluster.nodes.model import platform, ready
from ..._cluster.nodes.read import list_nodes, show_node
from ..._networks.connectivity.results import ANSWERED
from ..._networks.connectivity.send_loop import Exchange, Listener, RequestLoop
from ..._networks.connectivity.send_requests import Ping
from ..._networks.connectivity.send_tcp import ask_ports
from ..._networks.definitions.read_overlays import read_vteps

SECONDS = 2.0
MAX_PORTS = 256
MAX_PINGS = 8
SILENT = "no other node answers on the network {}"


def working(engine: Engine, ports: Sequence[int] = ()) -> dict[str, Any]:
    """Return what works on this manager. A port that does not answer on a node in service says nothing about the node that returns."""
    nodes = list_nodes(engine)
    peers = [show_node(node)["address"] for node in nodes if ready(node) and platform(node) == "linux"]
    return {
        "ports": answering(engine, ports),
        "ingress": engine.on_this_host and bool(has_ingress_sandbox(engine)),
        "peers": peers,
        "unasked": sorted({show_node(node)["address"] for node in nodes}.difference(peers)),
    }


def _run(requests: Iterable[Exchange]) -> None:
    with closing(RequestLoop(Listener())) as loop:
        loop.run(requests, time.monotonic() + 2 * SECONDS)


def _own_address(engine: Engine) -> str:
    return str(engine.get("/info")["Swarm"].get("NodeAddr") or "")


def answering(engine: Engine, ports: Sequence[int]) -> list[int]:
    """Return the ports on which a task answers a connection to this node. Before Engine 29.8, the routing mesh does not serve IPv6."""
    address = _own_address(engine) if ports and engine.on_this_host else ""
    if not address or ":" in address:
        return []
    answers = ask_ports([(address, port) for port in ports[:MAX_PORTS]])
    return [port for port, answer in zip(ports, answers) if answer.outcome == ANSWERED]


def has_peers(engine: Engine) -> bool:
    """Return whether the gossip has connected this node with another one. Every node has an endpoint on the ingress network."""
    ingress = next((network for network in engine.get("/networks", OVERLAYS) or () if network.get("Ingress")), None)
    if not ingress:
        return False
    peers = {peer["IP"] for peer in engine.get(f"/networks/{ingress['Id']}").get("Peers") or ()}
    if not peers - {_own_address(engine)}:
        return False
    return not (engine.on_this_host and _lacks_remote_endpoints(ingress))


def _lacks_remote_endpoints(network: Mapping[str, Any]) -> bool:
    """Return whether the namespace of a network exists, and has no endpoint of another node. The API does not list load balancers.

    A node that joins late has its peers up to 30 s before their endpoints (moby, networkdb/cluster.go: retryJoin, bulkSyncTables).
    """
    by_vni = overlay_namespaces(read_links(namespace_names()))
    namespaces = {by_vni[vni] for vni in network_vnis(network) if vni in by_vni}
    try:
        return bool(namespaces) and not any(vteps(namespace) for namespace in namespaces)
    except SwarmError:  # Docker has removed the namespace in the meantime
        return False


def mesh_problems(engine: Engine, expected: Mapping[str, Any]) -> list[str]:
    """Return what does not answer on this node, of what `working` found on a manager."""
    if expected["ingress"] and not has_ingress_sandbox(engine):
        return ["it has no ingress sandbox"]
    closed = sorted(set(expected["ports"]) - set(answering(engine, expected["ports"])))
    silent = silent_networks(engine, expected["peers"])
    problems = [f"port {port}/tcp does not answer through its routing mesh" for port in closed]
    return problems + [SILENT.format(name) for name in silent]


def silent_networks(engine: Engine, peers: Collection[str] | None = None, unasked: Collection[str] = ()) -> list[str]:
    """Return the overlay networks of this node on which no ping is answered: to these `peers`, or to all nodes but the `unasked`.

    If only some fail, the fault is on those nodes.
    """
    skipped = {_own_address(engine), *host_network.addresses(), *unasked}
    pings: dict[str, list[Ping]] = {}
    listed = engine.get("/networks", OVERLAYS) or ()
    networks = {balancer_name(network["Id"], bool(network.get("Ingress"))): network for network in listed}
    with ExitStack() as opened:
        for usual_name, balancer in find_balancers(networks).items():
            network = networks[usual_name]
            vteps = read_vteps(engine, network["Id"])
            remote = {address: vtep for address, vtep in vteps.items() if is_address(vtep) and vtep not in skipped}
            addresses = [address for address, vtep in remote.items() if peers is None or vtep in peers]
            if addresses:
                namespace = opened.enter_context(closing(docker_namespace(balancer)))
                pings[network["Name"]] = [Ping(namespace, address, SECONDS) for address in addresses[:MAX_PINGS]]
        _run(ping for sent in pings.values() for ping in sent)
    return [name for name, sent in pings.items() if not any(ping.answer.answered for ping in sent)]
