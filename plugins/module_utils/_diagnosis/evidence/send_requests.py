# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends what clients and containers send: connections to the published ports, and queries to the nameservers of the host."""

from __future__ import annotations

import os
import socket
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from typing import Any

from ..._base.core.table import Document
from ..._base.kernel.namespaces import Namespace
from ..._cluster.nodes.model import WINDOWS
from ..._networks.connectivity import dns
from ..._networks.connectivity.results import ANSWERED
from ..._networks.connectivity.send_loop import Request
from ..._networks.connectivity.send_requests import RESEND_SECONDS
from ..._networks.connectivity.send_tcp import DEADLINE, TcpConnection
from .namespaces import sandbox_of
from .send_packets import CONNECT_SECONDS, run_requests

Shown = dict[str, Any]
CLIENTS = 2
"""How many other nodes test the routing mesh of each node."""
CONNECTIONS = 3
"""For each port, if it has as many tasks. The load balancer sends them to different tasks."""
ANSWER_SECONDS, QUERY_SECONDS = 5.0, 3.0
DNS_PORT = 53


def ring(networks: Mapping[str, Document], own: str) -> list[str]:
    """Return the other nodes on the ingress network, from the next address on. A node tests the first ones, and the last ones test it."""
    peers = {address for network in networks.values() if network["ingress"] for address in network["peers"].values() if ":" not in address}
    return sorted(peers - {own}, key=lambda address: (address < own, address))


def targets(evidence: Document, namespaces: Mapping[str, Document], own: str) -> Iterator[tuple[str, int]]:
    """Yield the address and port of each connection. Only managers know the ports in host mode of other nodes."""
    networks = evidence["networks"]
    marked = (sandbox_of(networks, namespaces) or {}).get("ports") or {}
    services = [service for network in networks.values() if network["ingress"] for service in network["services"].values()]
    for service in services:
        for port in dict.fromkeys(description.rpartition(" ")[2] for description in service["ports"]):
            # the Engine of a worker does not show the protocol, but its rules do
            if port.isdigit() and (f"{port}/tcp" in marked or f"{port}/udp" not in marked):
                for address in (own, *ring(networks, own)[:CLIENTS]):
                    yield from [(address, int(port))] * min(len(service["tasks"]), CONNECTIONS)
    ports = (port for container in evidence["containers"] if container["task"] for port in container["ports"])
    yield from ((own, int(port.partition("/")[0])) for port in ports if port.endswith("/tcp"))
    swarm = evidence["swarm"] or {"nodes": (), "tasks": ()}
    addresses = {node["id"]: node["address"] for node in swarm["nodes"] if node["os"] != WINDOWS and ":" not in node["address"]}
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


class NameserverQuery(Request):
    """A query that a nameserver answers without asking other ones. Each response counts. `error` is "" after one."""

    def __init__(self, address: str, port: int = DNS_PORT, seconds: float = QUERY_SECONDS) -> None:
        super().__init__()
        self.error = f"no response within {seconds:g} s"
        self._server, self._seconds, self._until = (address, port), seconds, 0.0
        self._identifier = int.from_bytes(os.urandom(2), "big")

    def start(self, now: float) -> None:
        self.socket = socket.socket(socket.AF_INET6 if ":" in self._server[0] else socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.setblocking(False)
        self.socket.connect(self._server)
        self._until = now + self._seconds
        self.on_timeout(now)

    def on_timeout(self, now: float) -> None:
        self.done = now >= self._until
        if self.socket is not None and not self.done:
            self.socket.send(dns.query(self._identifier, "localhost"))
            self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_event(self, now: float) -> None:
        if self.socket is not None and dns.parse_response(self._identifier, self.socket.recv(65535)) is not None:
            self.error, self.done = "", True

    def on_error(self, error: OSError) -> None:
        self.error = os.strerror(error.errno or 0).lower()

    def on_deadline(self) -> None:
        """Keep the error."""


def ask_nameservers(addresses: Sequence[str]) -> dict[str, str]:
    """Return the error of each nameserver, or "". A link-local one is left out, since its interface is not known."""
    queries = {address: NameserverQuery(address) for address in addresses if not address.lower().startswith("fe80:")}
    run_requests(queries.values())
    return {address: query.error for address, query in queries.items()}
