# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends what clients send: connections to the published ports."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing
from typing import Any

from ..._base.core.table import Document
from ..._base.kernel.namespaces import Namespace
from ..._cluster.nodes.model import WINDOWS
from ..._networks.connectivity.results import ANSWERED
from ..._networks.connectivity.send_tcp import DEADLINE, TcpConnection
from ..._networks.connectivity.untested_ports import MYSQL_PORTS
from .namespaces import sandbox_of
from .send_packets import CONNECT_SECONDS, run_requests

Shown = dict[str, Any]
CLIENTS = 2
"""How many other nodes test the routing mesh of each node."""
CONNECTIONS = 3
"""For each port, if it has as many tasks. The load balancer sends them to different tasks."""
ANSWER_SECONDS = 5.0


def ring(networks: Mapping[str, Document], own: str) -> list[str]:
    """Return the other nodes on the ingress network, from the next address on. A node tests the first ones, and the last ones test it."""
    peers = {address for network in networks.values() if network["ingress"] for address in network["peers"].values() if ":" not in address}
    return sorted(peers - {own}, key=lambda address: (address < own, address))


def _is_mysql(description: str) -> bool:
    return description.startswith(tuple(f"Target: {port}," for port in MYSQL_PORTS))


def targets(evidence: Document, namespaces: Mapping[str, Document], own: str) -> Iterator[tuple[str, int]]:
    """Yield the address and port of each connection. Only managers know the ports in host mode of other nodes."""
    networks = evidence["networks"]
    marked = (sandbox_of(networks, namespaces) or {}).get("ports") or {}
    services = [service for network in networks.values() if network["ingress"] for service in network["services"].values()]
    swarm = evidence["swarm"] or {"nodes": (), "tasks": ()}
    addresses = {node["id"]: node["address"] for node in swarm["nodes"] if node["os"] != WINDOWS and ":" not in node["address"]}
    peers = ring(networks, own)
    # a node outside of the gossip knows no port, and is in no ring
    ready = [addresses.get(node["id"]) for node in swarm["nodes"] if node["state"] == "ready"]
    outsiders = [address for address in ready if address and address not in (own, *peers)]
    for service in services:
        for port in dict.fromkeys(description.rpartition(" ")[2] for description in service["ports"] if not _is_mysql(description)):
            # the Engine of a worker does not show the protocol, but its rules do
            if port.isdigit() and (f"{port}/tcp" in marked or f"{port}/udp" not in marked):
                for address in (own, *peers[:CLIENTS], *outsiders[:CLIENTS]):
                    yield from [(address, int(port))] * min(len(service["tasks"]), CONNECTIONS)
    bindings = [binding for container in evidence["containers"] for binding in container.get("bindings", ())]
    mysql = {f"{binding['PublicPort']}/tcp" for binding in bindings if binding["PrivatePort"] in MYSQL_PORTS}
    ports = (port for container in evidence["containers"] if container["task"] for port in container["ports"] if port not in mysql)
    yield from ((own, int(port.partition("/")[0])) for port in ports if port.endswith("/tcp"))
    for task in swarm["tasks"]:
        if task["state"] == task["wanted"] == "running" and addresses.get(task["node"]) not in (None, "", own):
            yield from ((addresses[task["node"]], port) for port in task["ports"])


def request_ports(wanted: Iterable[tuple[str, int]], unread: dict[str, str]) -> list[Shown]:
    """Return how many connections each address and port got, and the number of those that `failed`, by their outcome."""
    with closing(Namespace()) as own:
        connections = [(target, TcpConnection(own, *target, CONNECT_SECONDS, ANSWER_SECONDS)) for target in wanted]
        run_requests(connection for _target, connection in connections)
    outcomes: dict[tuple[str, int], Counter[str]] = {}
    for target, connection in connections:
        if connection.answer.detail == DEADLINE:
            unread["some published ports"] = "the time for the connections has ended"
        else:
            outcomes.setdefault(target, Counter())[str(connection.answer)] += 1
    return [
        {"address": address, "port": port, "sent": sum(found.values()), "failed": {key: found[key] for key in found if key != ANSWERED}}
        for (address, port), found in outcomes.items()
    ]
