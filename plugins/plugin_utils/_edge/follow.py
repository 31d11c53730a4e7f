# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backends that keep the routes of an edge host working. Only the role `edge` adds or removes a route."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from ...module_utils._cluster.nodes.stale import without_stale
from ...module_utils._hosts.haproxy.model import Configured, Server, endpoint, servers_in
from ...module_utils._services.spec.edge_labels import TCP, EdgeRoute
from .haproxy import backend_lines
from .plan import Backend, BackendNode, addresses_by_hostname, available, proxied_nodes, show_backend, valid_backends
from .swarm import Swarm


def other_addresses(configured: Configured, swarm: Swarm, of_inventory: Mapping[str, str]) -> dict[str, str]:
    """Return `edge_addresses` by hostname. The role can have got them from a play or from the command line, which this run lacks."""
    recorded = configured.addresses
    if not configured.swarm:
        own = {node["address"] for node in swarm.nodes}
        recorded = {server.name: server.address for server in configured.servers if server.address not in own}
    return {**addresses_by_hostname(swarm.nodes, recorded), **addresses_by_hostname(swarm.nodes, of_inventory)}


def leads_to(configured: Configured, swarm_id: str, swarm: Swarm, of_inventory: Mapping[str, str]) -> bool:
    """Return whether a host is an edge of this swarm. An inventory can have several swarms, and has one group `edge`."""
    if configured.swarm:
        return configured.swarm == swarm_id
    nodes = {(node.hostname, node.address) for node in proxied_nodes(swarm.nodes, of_inventory)}
    return any((server.name, server.address) in nodes for server in configured.servers)


@dataclass(frozen=True)
class Edge:
    """One edge host in front of one state of the swarm. Other programs answer at the `occupied` endpoints."""

    configured: Configured
    swarm: Swarm
    addresses: Mapping[str, str]
    occupied: Collection[str] = ()

    @cached_property
    def requested(self) -> list[Backend]:
        """Return the backends that the role `edge` would write."""
        return valid_backends(self.swarm, self.addresses, self.occupied)

    @cached_property
    def _active(self) -> dict[str, BackendNode]:
        return {node.address: node for node in proxied_nodes(available(self.swarm.nodes), self.addresses)}

    @cached_property
    def _nodes(self) -> dict[str, BackendNode]:
        """Return the nodes by address, also those that are drained or down."""
        nodes = proxied_nodes(without_stale(self.swarm.nodes), self.addresses)
        return {**{node.address: node for node in nodes}, **self._active}

    def targets(self, route: EdgeRoute) -> set[str]:
        """Return the configured backends that get the requests of a route, with "" if the host lacks a part of the route."""
        if route.mode == TCP:
            return {listener["backend"] for listener in self.configured.listeners if listener["port"] == route.listen} or {""}
        rules = {(rule["host"], rule["path"]): rule["backend"] for rule in self.configured.rules}
        return {rules.get(pair, "") for pair in route.pairs}

    def servers(self, name: str) -> list[Server]:
        """Return the servers of a configured backend."""
        return servers_in(self.configured.backends.get(name, ()))

    def successor(self, name: str) -> Backend | None:
        """Return what a configured backend has become. A renamed service or route is known by its host names and paths."""
        for backend in self.requested:
            if backend.name == name and f"mode {backend.route.mode}" in self.configured.backends[name]:
                return backend
        heirs = [backend for backend in self.requested if name in self.targets(backend.route)]
        if len(heirs) != 1:
            return None
        pairs = {(rule["host"], rule["path"]) for rule in self.configured.rules if rule["backend"] == name}
        return heirs[0] if pairs.issubset(heirs[0].route.pairs) else None

    def service_of(self, name: str) -> str:
        """Return the service to which a configured backend must lead."""
        backend = self.successor(name)
        return backend.route.service if backend else name.split(":")[1]

    def has_rival(self, service: str, server: Server) -> bool:
        """Return whether a server can lead to another service."""
        node = self._nodes.get(server.address)
        return node is not None and self.swarm.has_rival(service, node.id, server.port)

    def strangers(self, name: str, service: str) -> Iterator[str]:
        """Yield what answers in a configured backend in place of the service."""
        for server in self.servers(name):
            node = self._nodes.get(server.address)
            answering = self.swarm.answering(node.id, server.port) if node else []
            if answering and service not in answering:
                yield f"service {answering[0]} at {server.endpoint}"
            elif self._is_occupied(service, server.endpoint):
                yield f"another program at {server.endpoint}"

    def _is_occupied(self, service: str, place: str) -> bool:
        """Return whether another program answers at an endpoint. Until a service is complete, it can be a task that starts."""
        return place in self.occupied and self.swarm.is_complete(service)

    def _with_listed_nodes(self, name: str, backend: Backend) -> Backend:
        """Return a backend with the nodes that it has already. A drain, an outage or a constraint can end without a run."""
        nodes = set(backend.nodes)
        for server in self.servers(name):
            node = self._nodes.get(server.address)
            if node is None or self.swarm.has_rival(backend.route.service, node.id, backend.published):
                continue
            if self._is_occupied(backend.route.service, endpoint(node.address, backend.published)):
                continue
            if server.port == backend.published or server.address not in self._active:
                nodes.add(node)
        return replace(backend, nodes=tuple(sorted(nodes, key=lambda node: (node.hostname, node.id))))

    def backends(self, later: Edge | None = None) -> dict[str, list[str]]:
        """Return the lines of each configured backend.

        With the `later` state of a deploy, they are right before, during and after it, and so also after its rollback.
        """
        return {name: self._lines(name, later or self) for name in self.configured.backends}

    def _lines(self, name: str, later: Edge) -> list[str]:
        service, later_service = self.service_of(name), later.service_of(name)

        def is_safe(server: Server) -> bool:
            return not self.has_rival(service, server) and not later.has_rival(later_service, server)

        def is_published(server: Server) -> bool:
            return is_safe(server) and service in self.swarm.publishers(server.port)

        backend, future = self.successor(name), later.successor(name)
        if backend is None:
            return [line for line in self.configured.backends[name] if all(map(is_published, servers_in([line])))]
        shown = show_backend(self._with_listed_nodes(name, backend))
        servers = [Server(**server) for server in shown["servers"]]
        listed = [server._asdict() for server in servers if is_safe(server)]
        if future:
            # only the new release answers at a new endpoint
            for server in filter(is_safe, _additional(servers, future)):
                listed.append({**server._asdict(), "proxy_protocol": future.route.proxy_protocol})
            coming = show_backend(future)
            if any(coming[setting] != shown[setting] for setting in ("check", "check_host")):
                # each release can lack the path or the host name of the other one
                shown["check"] = ""
        return list(backend_lines({**shown, "servers": listed}))

    def covered_listeners(self, later: Swarm) -> Iterator[str]:
        """Yield a problem for each TCP route whose port the routing mesh would take from HAProxy, if this host is a node."""
        own = {listener["port"] for listener in self.configured.listeners}
        for backend in valid_backends(later, self.addresses):
            route = backend.route
            if route.listen not in own or "ingress" in self.swarm.publishers(route.listen).values():
                continue
            for name, mode in later.publishers(route.listen).items():
                if mode == "ingress" and name != route.service:
                    yield (
                        f"service {name}: HAProxy listens on port {route.listen} of a node for service {route.service}, and the routing "
                        f"mesh would send its clients to {name}. Publish another port, or remove the labels of that route."
                    )

    def missing_routes(self) -> list[EdgeRoute]:
        """Return the routes in the labels that the host lacks, or sends to the backend of another route."""
        missing = []
        for backend in self.requested:
            successors = [self.successor(name) if name in self.configured.backends else None for name in self.targets(backend.route)]
            if any(successor != backend for successor in successors):
                missing.append(backend.route)
        return missing

    def stale_routes(self) -> list[EdgeRoute]:
        """Return the routes whose backend lacks a node that can get a task, or has a server that can lead to another service."""
        stale = []
        for backend in self.requested:
            names = self.targets(backend.route) - {""}
            servers = [server for name in names for server in self.servers(name)]
            listed = {server.endpoint for server in servers}
            lacks_node = any(endpoint(node.address, backend.published) not in listed for node in backend.nodes)
            if names and (lacks_node or any(self.has_rival(backend.route.service, server) for server in servers)):
                stale.append(backend.route)
        return stale


def _additional(servers: Sequence[Server], future: Backend) -> Iterator[Server]:
    endpoints = {server.endpoint for server in servers}
    names = {server.name for server in servers}
    for shown in show_backend(future)["servers"]:
        server = Server(**shown)
        if server.endpoint not in endpoints:
            yield server._replace(name=f"{server.name}:{server.port}") if server.name in names else server
