# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the probes must know about the cluster (the return value of cluster_info), and the result of a probe."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.values import without_prefix
from ..._cluster.nodes.model import WINDOWS
from .untested_ports import LABEL, untested_reasons

REQUIRED = ("membership", "nodes", "networks", "services", "tasks")
USED: Mapping[str, tuple[str, ...]] = {
    "membership": ("node_id",),
    "swarm": ("data_path_port",),
    "nodes": ("id", "hostname", "address", "state", "role", "os"),
    "networks": ("id", "name", "driver", "encrypted", "ingress", "vnis"),
    "services": ("name", "mode", "endpoint_mode", "networks", "vips", "ports", "running", "desired", "completed"),
    "tasks": ("id", "service", "node_id", "slot", "container_id", "state", "networks"),
}
"""The values that `parse` uses, by part."""


@dataclass(frozen=True)
class ProbedNode:
    """A node of the swarm. `address` is the address that the managers know, or empty."""

    id: str
    hostname: str
    address: str
    state: str
    windows: bool = False
    is_stale: bool = False


@dataclass(frozen=True)
class Network:
    """A network. `vnis` has one VNI for each subnet. It is empty until the swarm has allocated the network."""

    id: str
    name: str
    driver: str
    encrypted: bool
    ingress: bool
    vnis: frozenset[int]


@dataclass(frozen=True)
class Port:
    """A published port. `published` is 0 if each node chooses its own port."""

    target: int
    published: int
    protocol: str
    mode: str
    untested: str = ""
    """Why no test connects to this TCP port."""

    def __str__(self) -> str:
        return f"{self.published}/{self.protocol}"


@dataclass(frozen=True)
class Service:
    """A service. `aliases` and `vips` are pairs: the name of a network, and the alias or address on it."""

    name: str
    mode: str
    endpoint_mode: str
    networks: tuple[str, ...]
    aliases: frozenset[tuple[str, str]]
    vips: tuple[tuple[str, str], ...]
    ports: tuple[Port, ...]
    running: int
    desired: int
    completed: int = 0

    @property
    def is_job(self) -> bool:
        return self.mode.endswith("job")


@dataclass(frozen=True)
class Task:
    """A running task. `addresses` are pairs: the name of a network, and the address on it."""

    id: str
    service: str
    node_id: str
    slot: int
    container_id: str
    addresses: tuple[tuple[str, str], ...]

    @property
    def networks(self) -> tuple[str, ...]:
        return tuple(network for network, _address in self.addresses)

    @property
    def label(self) -> str:
        return f"{self.service}.{self.slot}" if self.slot else f"{self.service}.{self.id[:8]}"


@dataclass(frozen=True)
class ProbedCluster:
    """The state of the cluster when cluster_info read it. `manager_id` is the node on which it ran."""

    manager_id: str
    data_path_port: int
    nodes: tuple[ProbedNode, ...]
    networks: tuple[Network, ...]
    services: tuple[Service, ...]
    tasks: tuple[Task, ...]

    def node(self, node_id: str) -> ProbedNode | None:
        return next((node for node in self.nodes if node.id == node_id), None)

    def hostname(self, node_id: str) -> str:
        node = self.node(node_id)
        return node.hostname if node else node_id

    @property
    def overlays(self) -> tuple[Network, ...]:
        return tuple(network for network in self.networks if network.driver == "overlay" and network.vnis)

    def tasks_of(self, service: str) -> tuple[Task, ...]:
        return tuple(task for task in self.tasks if task.service == service)

    def addresses_on(self, network: str, service: str = "") -> tuple[tuple[Task, str], ...]:
        """Return the tasks with their IPv4 addresses on a network: of one service, or of all services."""
        return tuple(
            (task, address)
            for task in self.tasks
            if service in ("", task.service)
            for name, address in task.addresses
            if name == network and ":" not in address
        )


def only_used(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Return the facts without the values that `parse` does not use. Each host gets a copy."""
    used = {part: _select(facts[part], names) for part, names in USED.items() if part in facts}
    for service, whole in zip(used.get("services", ()), facts.get("services", ())):
        labels = _labels(whole)
        if LABEL in labels:
            service["labels"] = {LABEL: labels[LABEL]}
    return used


def _select(found: Any, names: Sequence[str]) -> Any:
    if isinstance(found, Mapping):
        return {name: found[name] for name in names if name in found}
    return [_select(entry, names) for entry in found]


def parse(facts: Mapping[str, Any]) -> ProbedCluster:
    """Return the cluster from the return value of cluster_info. Raises SwarmError if a part is missing."""
    missing = [part for part in REQUIRED if not isinstance(facts.get(part), (list, Mapping))]
    if missing:
        gather = "[swarm, nodes, networks, services, tasks]"
        raise SwarmError(f"facts: {', '.join(missing)} missing. Use the return value of cluster_info with `gather: {gather}`.")
    tasks = [_task(task) for task in facts["tasks"] if task.get("state", "running") == "running"]
    tasks.sort(key=lambda task: (task.service, task.slot, task.id))
    return ProbedCluster(
        manager_id=_text(facts["membership"], "node_id"),
        data_path_port=int((facts.get("swarm") or {}).get("data_path_port") or 4789),
        nodes=tuple(map(_node, facts["nodes"])),
        networks=tuple(map(_network, facts["networks"])),
        services=tuple(map(_service, facts["services"])),
        tasks=tuple(tasks),
    )


def _text(given: Mapping[str, Any], name: str) -> str:
    return str(given.get(name) or "")


def _list(given: Mapping[str, Any], name: str) -> Sequence[Any]:
    return given.get(name) or ()


def _node(node: Mapping[str, Any]) -> ProbedNode:
    address = without_prefix(node.get("address") or "")
    return ProbedNode(node["id"], node["hostname"], address, _text(node, "state"), node.get("os") == WINDOWS)


def _network(network: Mapping[str, Any]) -> Network:
    return Network(
        id=_text(network, "id"),
        name=network["name"],
        driver=_text(network, "driver"),
        encrypted=bool(network.get("encrypted")),
        ingress=bool(network.get("ingress")),
        vnis=frozenset(int(vni) for vni in _list(network, "vnis")),
    )


def _service(service: Mapping[str, Any]) -> Service:
    attached: list[Mapping[str, Any]] = list(_list(service, "networks"))
    aliases = frozenset((network["name"], alias) for network in attached for alias in _list(network, "aliases"))
    vips = tuple((vip["network"], without_prefix(vip["address"])) for vip in _list(service, "vips") if vip.get("address"))
    return Service(
        name=service["name"],
        mode=_text(service, "mode") or "replicated",
        endpoint_mode=_text(service, "endpoint_mode") or "vip",
        networks=tuple(network["name"] for network in attached),
        aliases=aliases,
        vips=vips,
        ports=_ports(service),
        running=int(service.get("running") or 0),
        desired=int(service.get("desired") or 0),
        completed=int(service.get("completed") or 0),
    )


def _labels(service: Mapping[str, Any]) -> dict[str, str]:
    return {**(service.get("container_labels") or {}), **(service.get("labels") or {})}


def _ports(service: Mapping[str, Any]) -> tuple[Port, ...]:
    ports = [_port(port) for port in _list(service, "ports")]
    numbers = [(port.published, port.target) for port in ports if port.protocol == "tcp"]
    reasons = untested_reasons(numbers, _labels(service), image=_text(service, "image"))
    return tuple(replace(port, untested=reasons.get((port.published, port.target), "")) for port in ports)


def _port(port: Mapping[str, Any]) -> Port:
    return Port(
        int(port["target_port"]), int(port.get("published_port") or 0), _text(port, "protocol") or "tcp", _text(port, "mode") or "ingress"
    )


def _task(task: Mapping[str, Any]) -> Task:
    return Task(
        id=_text(task, "id"),
        service=_text(task, "service"),
        node_id=_text(task, "node_id"),
        slot=int(task.get("slot") or 0),
        container_id=_text(task, "container_id"),
        addresses=tuple(
            (network["name"], without_prefix(network["address"])) for network in _list(task, "networks") if network.get("address")
        ),
    )


NODES = "nodes"
TASKS = "tasks"
DNS = "dns"
VIP = "vip"
ROUTING_MESH = "routing_mesh"
HOST_MODE = "host_mode"
PING = "ping"
ENCRYPTION = "encryption"
CONTAINERS = "containers"
ISOLATION = "isolation"
INTERNAL = "internal"
CLOSED_PORTS = "closed_ports"
CHECKS = "checks"
TESTS = (NODES, TASKS, CHECKS, DNS, CONTAINERS, VIP, ROUTING_MESH, HOST_MODE, PING, ENCRYPTION, ISOLATION, INTERNAL, CLOSED_PORTS)
"""The tests, in the order of the report."""
INGRESS = "ingress sandbox"
"""The subject of a result about the ingress sandbox of a node. If it is broken, no port of the routing mesh answers there."""
OPEN, CLOSED = "open", "closed"
"""The details of a passed test of a port."""


@dataclass(frozen=True)
class Result:
    """The result of one test.

    `subject` is what was tested (a name, a port of a service, a network), `origin` and `to` where the traffic started and ended. `detail`
    is what was found, or for a failure the whole message with its fix. `packets` counts packets of the underlay. A skipped test is not
    a failure.
    """

    test: str
    subject: str
    origin: str
    to: str
    ok: bool
    detail: str
    skipped: bool = False
    packets: Mapping[str, int] = field(default_factory=dict)

    def shown(self) -> dict[str, Any]:
        """Return the result as a return value of the module."""
        return {
            "test": self.test,
            "subject": self.subject,
            "from": self.origin,
            "to": self.to,
            "ok": self.ok,
            "skipped": self.skipped,
            "detail": self.detail,
            "packets": dict(self.packets),
        }


def skip(test: str, subject: str, origin: str, reason: str) -> Result:
    """Return the result of a test that was not possible."""
    return Result(test, subject, origin, "", True, reason, skipped=True)
