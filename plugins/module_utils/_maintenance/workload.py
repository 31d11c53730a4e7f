# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks on each node, and where Docker would start another one. This follows swarmkit: manager/scheduler."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from .._core.item import Item
from .._core.table import dig
from .._nodes.model import takes_tasks
from .._services.placement import has_platform, meets
from .move import original_spec

Document = Mapping[str, Any]
RESOURCES = ("NanoCPUs", "MemoryBytes")
BUSY_UPDATES = ("updating", "paused", "rollback_started", "rollback_paused")


@dataclass(frozen=True)
class Service:
    """A service from GET /services, with its running tasks."""

    document: Document
    tasks: tuple[Document, ...]

    @cached_property
    def spec(self) -> Document:
        """The spec of the user, also during a move."""
        return original_spec(self.document["Spec"])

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
        """A value in the template of its tasks, None if it is not set."""
        return dig(self.spec["TaskTemplate"], path)

    @cached_property
    def host_ports(self) -> frozenset[str]:
        """Its fixed ports in host mode, such as "9100/tcp"."""
        ports = [each for each in dig(self.spec, ("EndpointSpec", "Ports")) or () if each.get("PublishMode") == "host"]
        return frozenset(f"{each['PublishedPort']}/{each.get('Protocol') or 'tcp'}" for each in ports if each.get("PublishedPort"))

    @property
    def local_volumes(self) -> list[str]:
        """The named volumes whose data is on one node. With the option `device`, the local driver mounts other storage, such as NFS."""
        return [
            str(mount["Source"])
            for mount in self.template("ContainerSpec", "Mounts") or ()
            for driver in [dig(mount, ("VolumeOptions", "DriverConfig")) or {}]
            if mount.get("Type") == "volume" and mount.get("Source")
            if (driver.get("Name") or "local") == "local" and not _is_remote(driver.get("Options") or {})
        ]

    @property
    def obstacle(self) -> str:
        """Why a new task must not start before the old one stops, "" if it can."""
        if self.local_volumes:
            return f"the data of its local volume {', '.join(self.local_volumes)} does not move"
        if not self.start_first:
            return "its update order is stop-first"
        if any(mount.get("Type") == "cluster" for mount in self.template("ContainerSpec", "Mounts") or ()):
            return "it has a cluster volume"
        # any change of the spec would resume a paused update
        if self.spec is self.document["Spec"] and dig(self.document, ("UpdateStatus", "State")) in BUSY_UPDATES:
            return "its last update is not complete"
        return ""


def _is_remote(options: Mapping[str, str]) -> bool:
    return bool(options.get("device")) and options.get("type") not in ("none", "tmpfs")


def read_services(services: Iterable[Document], tasks: Iterable[Document]) -> tuple[Service, ...]:
    """The services that have running tasks, by name. Jobs are left out: a drain does not stop their tasks."""
    running: dict[str, list[Document]] = {}
    for task in tasks:
        if task.get("DesiredState") == task["Status"]["State"] == "running":
            running.setdefault(str(task.get("ServiceID")), []).append(task)
    lasting = [each for each in services if each["ID"] in running and {"Replicated", "Global"} & set(each["Spec"].get("Mode") or {})]
    return tuple(Service(each, tuple(running[each["ID"]])) for each in sorted(lasting, key=lambda each: str(each["Spec"]["Name"])))


class Scheduler:
    """The load of the nodes that accept tasks. A plan changes it with `move`."""

    def __init__(self, nodes: Sequence[Item], services: Sequence[Service]) -> None:
        self.nodes = {node.id: node for node in nodes if takes_tasks(node)}
        self.tasks: Counter[tuple[str, str]] = Counter()
        self.totals: Counter[str] = Counter()
        self._used: Counter[tuple[str, str]] = Counter()
        self._suitable: dict[str, list[str]] = {}
        for service in services:
            for task in service.tasks:
                self._add(service, str(task["NodeID"]), 1)

    def _add(self, service: Service, node: str, count: int) -> None:
        self.tasks[service.id, node] += count
        self.totals[node] += count
        for name, amount in {**_reservations(service), **dict.fromkeys(service.host_ports, 1)}.items():
            self._used[name, node] += count * amount

    def move(self, service: Service, source: str, target: str) -> None:
        """Count one task on another node."""
        self._add(service, source, -1)
        self._add(service, target, 1)

    def suitable(self, service: Service) -> list[str]:
        """The nodes that meet the constraints of a service, and have one of its platforms."""
        if service.id not in self._suitable:
            constraints = service.template("Placement", "Constraints") or ()
            platforms = [{key.lower(): value for key, value in each.items()} for each in service.template("Placement", "Platforms") or ()]
            fitting = (node for node in self.nodes.values() if all(meets(each, node) for each in constraints))
            self._suitable[service.id] = [node.id for node in fitting if has_platform(platforms, node)]
        return self._suitable[service.id]

    def refusal(self, service: Service, node: str) -> str:
        """What a suitable node lacks for another task, "" if it has room."""
        if any(self._used[port, node] for port in service.host_ports):
            return f"its host port {', '.join(sorted(service.host_ports))} free"
        if 0 < int(service.template("Placement", "MaxReplicas") or 0) <= self.tasks[service.id, node]:
            return "room within replicas_max_per_node"
        capacity = dig(self.nodes[node].document, ("Description", "Resources")) or {}
        if any(self._used[name, node] + amount > int(capacity.get(name) or 0) for name, amount in _reservations(service).items()):
            return "room for its reservations"
        return ""

    def load(self, service: Service, node: str) -> list[tuple[str, int]]:
        """The groups of a node, each with its tasks of the service: one for each placement preference, and then the node itself."""
        groups, members = [], list(self.nodes)
        for preference in service.template("Placement", "Preferences") or ():
            label = str(dig(preference, ("Spread", "SpreadDescriptor")))
            value = _label(self.nodes[node], label)
            members = [each for each in members if _label(self.nodes[each], label) == value]
            groups.append((",".join(members), sum(self.tasks[service.id, each] for each in members)))
        return [*groups, (node, self.tasks[service.id, node])]

    def rank(self, service: Service, node: str) -> list[int]:
        """Docker prefers the node with the lowest rank."""
        return [*(tasks for _group, tasks in self.load(service, node)), self.totals[node]]

    def target(self, service: Service, excluded: Collection[str]) -> str:
        """The node on which Docker would start another task, "" if none has room."""
        free = [node for node in self.suitable(service) if node not in excluded and not self.refusal(service, node)]
        return min(free, key=lambda node: self.rank(service, node), default="")


def _reservations(service: Service) -> dict[str, int]:
    reserved = service.template("Resources", "Reservations") or {}
    return {name: int(reserved[name]) for name in RESOURCES if reserved.get(name)}


def _label(node: Item, descriptor: str) -> str:
    """The value of "node.labels.zone" or "engine.labels.zone"."""
    kind, _labels, name = descriptor.partition(".labels.")
    return str(dig(node.document, ("Spec", "Labels", name) if kind.lower() == "node" else ("Description", "Engine", "Labels", name)) or "")
