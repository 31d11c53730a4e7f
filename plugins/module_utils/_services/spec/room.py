# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks on each node, and where Docker would start another one. This follows swarmkit: manager/scheduler."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import takes_tasks
from .placement import matching_nodes

RESOURCES = ("NanoCPUs", "MemoryBytes")


@dataclass(frozen=True)
class Workload:
    """A service from GET /services, with its running tasks."""

    document: Document
    tasks: tuple[Document, ...]

    @cached_property
    def spec(self) -> Document:
        spec: Document = self.document["Spec"]
        return spec

    @property
    def id(self) -> str:
        return str(self.document["ID"])

    @property
    def name(self) -> str:
        return str(self.spec["Name"])

    @property
    def replicated(self) -> bool:
        return "Replicated" in self.spec["Mode"]

    @property
    def start_first(self) -> bool:
        return bool(dig(self.spec, ("UpdateConfig", "Order")) == "start-first")

    def template(self, *path: str) -> Any:
        """Return a value in the template of its tasks, None if it is not set."""
        return dig(self.spec["TaskTemplate"], path)

    @cached_property
    def host_ports(self) -> frozenset[str]:
        """Return its fixed ports in host mode, such as "9100/tcp"."""
        ports = [port for port in dig(self.spec, ("EndpointSpec", "Ports")) or () if port.get("PublishMode") == "host"]
        return frozenset(f"{port['PublishedPort']}/{port.get('Protocol') or 'tcp'}" for port in ports if port.get("PublishedPort"))

    @cached_property
    def reservations(self) -> dict[str, int]:
        reserved = self.template("Resources", "Reservations") or {}
        return {name: int(reserved[name]) for name in RESOURCES if reserved.get(name)}

    @property
    def takes_room(self) -> bool:
        """Return whether one of its tasks can keep another task off its node."""
        return bool(self.host_ports or self.reservations or self.template("Placement", "MaxReplicas"))

    def suitable(self, nodes: Iterable[Item]) -> list[str]:
        """Return those of the nodes (IDs) that meet its constraints, and have one of its platforms."""
        constraints = self.template("Placement", "Constraints") or ()
        platforms = [{key.lower(): value for key, value in platform.items()} for platform in self.template("Placement", "Platforms") or ()]
        return [node.id for node in matching_nodes(constraints, nodes, platforms)]


class Scheduler:
    """The load of the nodes that accept tasks. A plan changes it with `move`."""

    def __init__(self, nodes: Sequence[Item], services: Sequence[Workload]) -> None:
        self.nodes = {node.id: node for node in nodes if takes_tasks(node)}
        self.tasks: Counter[tuple[str, str]] = Counter()
        self.totals: Counter[str] = Counter()
        self._used: Counter[tuple[str, str]] = Counter()
        self._suitable: dict[str, list[str]] = {}
        for service in services:
            for task in service.tasks:
                self.add(service, str(task["NodeID"]), 1)

    def add(self, service: Workload, node: str, count: int) -> None:
        """Count more tasks on a node, or fewer."""
        self.tasks[service.id, node] += count
        self.totals[node] += count
        for name, amount in {**service.reservations, **dict.fromkeys(service.host_ports, 1)}.items():
            self._used[name, node] += count * amount

    def move(self, service: Workload, source: str, target: str) -> None:
        """Count one task on another node."""
        self.add(service, source, -1)
        self.add(service, target, 1)

    def suitable(self, service: Workload) -> list[str]:
        """Return the nodes that meet the constraints of a service, and have one of its platforms."""
        if service.id not in self._suitable:
            self._suitable[service.id] = service.suitable(self.nodes.values())
        return self._suitable[service.id]

    def refusal(self, service: Workload, node: str) -> str:
        """Return what a suitable node lacks for another task, "" if it has room."""
        if any(self._used[port, node] for port in service.host_ports):
            return f"its host port {', '.join(sorted(service.host_ports))} free"
        if 0 < int(service.template("Placement", "MaxReplicas") or 0) <= self.tasks[service.id, node]:
            return "room within replicas_max_per_node"
        capacity = dig(self.nodes[node].document, ("Description", "Resources")) or {}
        for name, amount in service.reservations.items():
            # a host that joins in this run has no size yet
            if 0 < int(capacity.get(name) or 0) < self._used[name, node] + amount:
                return "room for its reservations"
        return ""

    def load(self, service: Workload, node: str) -> list[tuple[str, int]]:
        """Return the groups of a node, each with its tasks of the service: one for each placement preference, and then the node itself."""
        groups = []
        members = list(self.nodes)
        for preference in service.template("Placement", "Preferences") or ():
            label = str(dig(preference, ("Spread", "SpreadDescriptor")))
            value = _label(self.nodes[node], label)
            members = [member for member in members if _label(self.nodes[member], label) == value]
            groups.append((",".join(members), sum(self.tasks[service.id, member] for member in members)))
        return [*groups, (node, self.tasks[service.id, node])]

    def rank(self, service: Workload, node: str) -> list[int]:
        """Return the rank of a node for another task. Docker prefers the lowest one."""
        return [*(tasks for _group, tasks in self.load(service, node)), self.totals[node]]

    def target(self, service: Workload, excluded: Collection[str]) -> str:
        """Return the node on which Docker would start another task, "" if none has room."""
        free = [node for node in self.suitable(service) if node not in excluded and not self.refusal(service, node)]
        return min(free, key=lambda node: self.rank(service, node), default="")


def _label(node: Item, descriptor: str) -> str:
    """Return the value of "node.labels.zone" or "engine.labels.zone"."""
    kind, _labels, name = descriptor.partition(".labels.")
    path = ("Spec", "Labels") if kind.lower() == "node" else ("Description", "Engine", "Labels")
    return str(dig(node.document, (*path, name)) or "")
