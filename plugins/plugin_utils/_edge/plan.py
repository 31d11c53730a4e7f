# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration of a reverse proxy for the swarm: which host names lead to which service, and on which nodes it answers."""

import ipaddress
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._hosts.haproxy.model import endpoint
from ...module_utils._services.spec.edge_labels import HTTP, PREFIX, TCP, EdgeRoute, read_routes
from .line_breaks import has_line_break
from .swarm import Swarm

type Shown = Mapping[str, Any]
_NAME = re.compile(r"[A-Za-z0-9._-]+")
"""Names and IDs become part of the configuration of HAProxy, and nodes report their own hostnames."""


class PortNotChosen(SwarmError):
    """The routing mesh gets the port of a route only with the deploy, so the backend follows afterwards."""


@dataclass(frozen=True)
class BackendNode:
    """A node, with the name and the address that HAProxy uses."""

    id: str
    hostname: str
    address: str


@dataclass(frozen=True)
class Backend:
    """A route with its published port, and the nodes on which this port answers or can answer after a move."""

    route: EdgeRoute
    published: int
    nodes: tuple[BackendNode, ...]

    @property
    def name(self) -> str:
        """Return the name of the backend in HAProxy. It is unique, since names of services have no colon."""
        return ":".join(filter(None, ("service", self.route.service, self.route.name)))

    def serving(self, swarm: Swarm) -> set[str]:
        """Return the endpoints at which the service answers now."""
        nodes = [node for node in self.nodes if self.route.service in swarm.answering(node.id, self.published)]
        return {endpoint(node.address, self.published) for node in nodes}

    def idle(self, swarm: Swarm) -> set[str]:
        """Return the endpoints on the nodes without a running task."""
        return {endpoint(node.address, self.published) for node in self.nodes} - self.serving(swarm)


def plan_edge(
    nodes: Sequence[Shown],
    services: Sequence[Shown],
    tasks: Sequence[Shown],
    addresses: Mapping[str, str],
    reserved_ports: Mapping[int, str],
    on_node: bool = False,
    node_id: str = "",
    used_ports: Mapping[int, str] | None = None,
    occupied: Collection[str] = (),
) -> dict[str, Any]:
    """Return the backends, the HTTP rules in the order of their priority, the TCP listeners, and the problems.

    With problems, the rest is empty.

    Takes nodes, services and tasks from `cluster_info`. A node can also have its `name` in the inventory.
    `addresses` has other addresses of nodes, by hostname or name. `reserved_ports` has the ports that the proxy itself needs,
    with their variables. `on_node` is set if the proxy runs on a node of the swarm, where it cannot use
    published ports; `node_id` is the ID of this node, if known. `used_ports` has the ports of other programs on the host.
    `occupied` has the endpoints on nodes without a task at which another program answers.
    """
    problems = _invalid_names(nodes, services, addresses)
    if problems:
        return _routes(problems, ())
    swarm = Swarm(nodes, services, tasks)
    pool = proxied_nodes(available(nodes), addresses)
    taken, problems = _ports_in_use(services, tasks, reserved_ports, on_node, node_id, used_ports or {})
    # HAProxy must not become its own server
    own = [endpoint(node.address, port) for node in pool if node.id == node_id for port in reserved_ports]
    occupied = {*occupied, *own}
    backends: list[Backend] = []
    for service in services:
        try:
            backends += _backends(service, pool, swarm, occupied)
        except SwarmError as error:
            problems.append(str(error))
    problems += _conflicts(backends, taken)
    return _routes(problems, () if problems else backends)


def valid_backends(swarm: Swarm, addresses: Mapping[str, str], occupied: Collection[str] = ()) -> list[Backend]:
    """Return the backends of the services whose labels are valid. The mistake of one team must not stop the routes of the others."""
    pool = proxied_nodes(available(swarm.nodes), addresses)
    backends: list[Backend] = []
    for service in swarm.services:
        with suppress(SwarmError):
            backends += _backends(service, pool, swarm, occupied)
    return backends


def invalid_routes(swarm: Swarm) -> dict[str, str]:
    """Return the mistake of each service whose labels lead to no port."""
    mistakes = {}
    for service in swarm.services:
        try:
            _backends(service, (), swarm, ())
        except PortNotChosen:
            continue
        except SwarmError as error:
            mistakes[service["name"]] = str(error)
    return mistakes


def lost_routes(now: Swarm, later: Swarm) -> list[str]:
    """Return a problem for each route that loses its port in a deploy, and whose labels select no other one."""
    mistakes = invalid_routes(later)
    problems = []
    for backend in valid_backends(now, {}):
        service = backend.route.service
        if service in mistakes and service not in later.publishers(backend.published):
            problems.append(f"{mistakes[service]} Otherwise, the route {backend.route.title} fails. To end the route, remove its labels.")
    return problems


def shared_ports(swarm: Swarm, backends: Sequence[Backend]) -> list[str]:
    """Return a warning for each route whose service can trade places with another one. Both pass the health check."""
    warnings = []
    for backend in backends:
        service = backend.route.service
        nodes = [node["id"] for node in available(swarm.nodes) if swarm.can_run(service, node["id"])]
        others = [name for name in swarm.publishers(backend.published) if name != service]
        rivals = [name for name in others if any(swarm.can_run(name, node) for node in nodes)]
        if rivals:
            warnings.append(
                f"{backend.route.where}: {', '.join(rivals)} can publish port {backend.published} on the same nodes. "
                f"So {backend.route.title} does not follow a task that moves there, and the other service can take its place. "
                "Give them different ports, or constraints that separate them."
            )
    return warnings


def _routes(problems: list[str], backends: Sequence[Backend]) -> dict[str, Any]:
    return {
        "problems": problems,
        "backends": [show_backend(backend) for backend in backends],
        "rules": _rules(backends),
        "listeners": [{"port": backend.route.listen, "backend": backend.name} for backend in backends if backend.route.mode == TCP],
    }


def _ports_in_use(
    services: Sequence[Shown],
    tasks: Sequence[Shown],
    reserved_ports: Mapping[int, str],
    on_node: bool,
    node_id: str,
    used_ports: Mapping[int, str],
) -> tuple[dict[int, str], list[str]]:
    """Return the ports that routes cannot use, with their users, and problems for `reserved_ports` that others use."""
    published: Mapping[int, str] = {}
    problems: list[str] = []
    if on_node:
        with_tasks = {str(task["service"]) for task in tasks if node_id and task["node_id"] == node_id}
        problems += _published_reserved_ports(services, reserved_ports, with_tasks)
        published = _published(services, with_tasks if node_id else None)
    programs = {port: program for port, program in used_ports.items() if port not in published}
    problems += [
        f"{reserved_ports[port]}: port {port} is already in use by {program} on this host. Stop {program}, or set another port."
        for port, program in programs.items()
        if port in reserved_ports
    ]
    users = {port: f"{program} on this host" for port, program in programs.items()}
    return {**users, **published, **reserved_ports}, problems


def _invalid_names(nodes: Sequence[Shown], services: Sequence[Shown], addresses: Mapping[str, str]) -> list[str]:
    """Return problems for IDs, addresses and names that Docker never uses, since they could inject lines into the configuration."""
    problems = [f"node {node['id']!r}: this is not a valid ID of a Docker node." for node in nodes if not _NAME.fullmatch(str(node["id"]))]
    problems += [
        f"node {node.get('name', node['hostname'])!r}: {node['address']!r} is not an IP address. "
        "Set the address of the node in edge_addresses."
        for node in available(nodes)
        if not (_other_address(node, addresses) or _is_address(node["address"]))
    ]
    invalid = [service["name"] for service in services if not _NAME.fullmatch(str(service["name"]))]
    return problems + [f"service {name!r}: this is not a valid name of a Docker service." for name in invalid]


def _other_address(node: Shown, addresses: Mapping[str, str]) -> str | None:
    address = addresses.get(node["hostname"]) or addresses.get(node.get("name", ""))
    # the role refuses such an entry, and other runs keep the address that the edge has
    return str(address).strip() if address and not has_line_break(address) else None


def addresses_by_hostname(nodes: Sequence[Shown], addresses: Mapping[str, str]) -> dict[str, str]:
    """Return the entries of `edge_addresses` that belong to a node, by its hostname."""
    found = {node["hostname"]: _other_address(node, addresses) for node in nodes}
    return {hostname: address for hostname, address in found.items() if address}


def _is_address(text: Any) -> bool:
    try:
        ipaddress.ip_address(str(text))
    except ValueError:
        return False
    return "%" not in str(text)


def available(nodes: Sequence[Shown]) -> list[Shown]:
    """Return the nodes that can serve. A new leader lists a node as unknown until it has registered there."""
    return [node for node in nodes if node["state"] in ("ready", "unknown") and node["availability"] != "drain"]


def proxied_nodes(nodes: Sequence[Shown], addresses: Mapping[str, str]) -> tuple[BackendNode, ...]:
    """Return the nodes that have a valid ID and address, in the order of their names."""
    found = []
    for node in nodes:
        other = _other_address(node, addresses)
        if _NAME.fullmatch(node["id"]) and (other or _is_address(node["address"])):
            found.append(BackendNode(node["id"], _name(node), other or node["address"]))
    return tuple(sorted(found, key=lambda node: (node.hostname, node.id)))


def _name(node: Shown) -> str:
    """Return the hostname, or the ID if the hostname has characters that HAProxy could misread."""
    return str(node["hostname"] if _NAME.fullmatch(node["hostname"]) else node["id"])


def _published_reserved_ports(services: Sequence[Shown], reserved_ports: Mapping[int, str], with_tasks: Collection[str]) -> list[str]:
    """Return problems for the proxy's own ports that a service publishes on this node: through the mesh, or with a task here."""
    return [
        f"{reserved_ports[port['published_port']]}: port {port['published_port']} is already published by service {service['name']} on "
        "this node. Use another port for one of them, or run HAProxy on a host outside of the swarm."
        for service in services
        for port in service["ports"]
        if port["protocol"] == "tcp" and port.get("published_port") in reserved_ports
        if port["mode"] == "ingress" or service["name"] in with_tasks
    ]


def _published(services: Sequence[Shown], with_tasks: Collection[str] | None) -> dict[int, str]:
    """Return the published TCP ports on this node, with their services. `with_tasks` has the services with a task here, None if unknown."""
    return {
        port["published_port"]: f"service {service['name']} on this node"
        for service in services
        for port in service["ports"]
        if port["protocol"] == "tcp" and port.get("published_port")
        if port["mode"] == "ingress" or with_tasks is None or service["name"] in with_tasks
    }


def _backends(service: Shown, pool: Sequence[BackendNode], swarm: Swarm, occupied: Collection[str]) -> list[Backend]:
    """Return the backends of a service. In host mode, each has the nodes that can get a task, and the health check chooses."""
    name = service["name"]
    backends = []
    for route in read_routes(name, service.get("labels") or {}):
        port = _published_port(route, service)
        own = [node for node in pool if name in swarm.possible(node.id, port) and not swarm.has_rival(name, node.id, port)]
        free = [node for node in own if endpoint(node.address, port) not in occupied]
        backends.append(Backend(route, port, tuple(free)))
    return backends


def _published_port(route: EdgeRoute, service: Shown) -> int:
    ports = [port for port in service["ports"] if port["protocol"] == "tcp" and route.port in (0, port["target_port"])]
    if not ports:
        wanted = f"container port {route.port}" if route.port else "a TCP port"
        raise SwarmError(f"{route.where}: the service does not publish {wanted}. Add it to `publish`.")
    if len({port["target_port"] for port in ports}) > 1:
        numbers = ", ".join(str(port["target_port"]) for port in ports)
        raise SwarmError(f"{route.where}: the service publishes several TCP ports ({numbers}). Select one with the label {PREFIX}port.")
    known = [int(port["published_port"]) for port in ports if port.get("published_port")]
    if known:
        return min(known)
    if any(port["mode"] == "ingress" for port in ports):
        raise PortNotChosen(f"{route.where}: Docker has not chosen the published port yet. Run again, or set `published_port`.")
    reason = f"each task publishes port {ports[0]['target_port']} on a random port"
    raise SwarmError(f"{route.where}: {reason}. Set `published_port` in `publish`.")


def _conflicts(backends: Sequence[Backend], taken: Mapping[int, str]) -> list[str]:
    """Return problems for two routes with the same host name and path or the same port, and for ports that are already in use."""
    problems: list[str] = []
    owner: dict[Any, str] = {}
    for backend in backends:
        route = backend.route
        for key, text in _claims(route):
            first = owner.setdefault(key, route.where)
            if first != route.where:
                problems.append(f"{route.where}: {text} already leads to {first}. Change the labels of one of them.")
        if route.mode == TCP and route.listen in taken:
            problems.append(f"{route.where}: port {route.listen} is already in use by {taken[route.listen]}. Set another {PREFIX}listen.")
    return problems


def _claims(route: EdgeRoute) -> Iterable[tuple[Any, str]]:
    """Return what only one route can have, as a key and as text: a port, or a host name with a path."""
    if route.mode == TCP:
        yield route.listen, f"port {route.listen}"
        return
    for host, path in route.pairs:
        yield (host, path), f"{host or 'any host name, path '}{path or '/'}"


def _rules(backends: Sequence[Backend]) -> list[dict[str, str]]:
    """Return the HTTP rules in order.

    Exact host names come before wildcards, and those before rules for any name; then the longer name and path come first.
    """
    rules = [(host, path, backend.name) for backend in backends if backend.route.mode == HTTP for host, path in backend.route.pairs]

    def order(rule: tuple[str, str, str]) -> tuple[Any, ...]:
        host, path, name = rule
        if not host:
            kind, length = 2, 0
        elif host.startswith("*"):
            kind, length = 1, len(host)
        else:
            kind, length = 0, 0
        return kind, -length, host, -len(path), path, name

    return [{"host": host, "path": path, "backend": name} for host, path, name in sorted(rules, key=order)]


def show_backend(backend: Backend) -> dict[str, Any]:
    """Return the settings and the servers of a backend."""
    route = backend.route
    return {
        "name": backend.name,
        "mode": route.mode,
        "check": route.check,
        "check_host": next((host for host in route.hosts if not host.startswith("*")), ""),
        "proxy_protocol": route.proxy_protocol,
        "servers": [{"name": node.hostname, "address": node.address, "port": backend.published} for node in _unique_names(backend.nodes)],
    }


def _unique_names(nodes: Sequence[BackendNode]) -> list[BackendNode]:
    """Return the nodes with unique names, as HAProxy needs them. Two nodes can have the same hostname."""
    seen: set[str] = set()
    unique = []
    for node in nodes:
        unique.append(replace(node, hostname=f"{node.hostname}-{node.id}") if node.hostname in seen else node)
        seen.add(node.hostname)
    return unique
