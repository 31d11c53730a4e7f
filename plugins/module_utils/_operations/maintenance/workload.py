# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks on each node, and where Docker would start another one. This follows swarmkit: manager/scheduler."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import takes_tasks
from ..._services.local_data.data_rule import must_stop_first
from ..._services.spec.local_data import LocalData, Storage, state_of
from ..._services.spec.placement import matching_nodes
from ..._services.spec.tasks import is_running, tasks_by_service
from .hold import read_hold, released_spec
from .move import original_spec

RESOURCES = ("NanoCPUs", "MemoryBytes")
BUSY_UPDATES = ("updating", "paused", "rollback_started", "rollback_paused")


@dataclass(frozen=True)
class Service:
    """A service from GET /services, with its running tasks.

    `placed` has the number of its tasks on each node (ID), with those that start. `storage` is what these nodes know about their mounts.
    """

    document: Document
    tasks: tuple[Document, ...]
    placed: Mapping[str, int] = field(default_factory=dict)
    storage: tuple[Storage, ...] = ()
    waiting: tuple[Document, ...] = ()
    """The tasks that should run, and do not yet."""

    @cached_property
    def spec(self) -> Document:
        """Return the spec of the user, also during a move or a hold."""
        return released_spec(original_spec(self.document["Spec"]))

    @cached_property
    def held(self) -> Mapping[str, int]:
        """Return the number of tasks that a hold keeps on each node (ID), {} without a hold."""
        return dict(read_hold(self.document["Spec"]).get("tasks") or {})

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
    def data(self) -> tuple[LocalData, ...]:
        """Return the mounts that are local data on one of its nodes."""
        storages = self.storage or (Storage(),)
        mounts = [mount for storage in storages for mount in state_of(self.spec, storage)]
        return tuple(dict.fromkeys(mounts))

    @property
    def data_names(self) -> str:
        """Return a text such as "volume db and folder /srv/uploads"."""
        return " and ".join(map(str, self.data))

    @property
    def obstacle(self) -> str:
        """Return why a new task must not start before the old one stops, "" if it can."""
        if self.data:
            return f"the data of its {self.data_names} does not move"
        if must_stop_first(self.spec):
            return "two tasks must not write to its database at once"
        if not self.start_first:
            return "its update order is stop-first"
        if any(mount.get("Type") == "cluster" for mount in self.template("ContainerSpec", "Mounts") or ()):
            return "it has a cluster volume"
        return "its last update is not complete" if self.updating else ""

    @property
    def updating(self) -> bool:
        """Return whether an update of the user runs, or is paused. Any change of the spec would resume a paused one."""
        return self.spec is self.document["Spec"] and dig(self.document, ("UpdateStatus", "State")) in BUSY_UPDATES

    def suitable(self, nodes: Iterable[Item]) -> list[str]:
        """Return those of the nodes (IDs) that meet its constraints, and have one of its platforms."""
        constraints = self.template("Placement", "Constraints") or ()
        platforms = [{key.lower(): value for key, value in platform.items()} for platform in self.template("Placement", "Platforms") or ()]
        return [node.id for node in matching_nodes(constraints, nodes, platforms)]


def read_services(
    services: Iterable[Document], tasks: Iterable[Document], storage: Mapping[str, Storage] | None = None
) -> tuple[Service, ...]:
    """Return the services by name. Jobs are left out: a drain does not stop their tasks.

    `storage` has that of each node by ID. The key "" is for the other nodes.
    """
    known = storage or {}
    wanted = tasks_by_service([task for task in tasks if task.get("DesiredState") in ("ready", "running")])
    found = []
    for document in sorted(services, key=lambda service: str(service["Spec"]["Name"])):
        own = [task for task in wanted.get(document["ID"], ()) if task.get("NodeID")]
        waiting = tuple(task for task in wanted.get(document["ID"], ()) if not is_running(task))
        nodes = Counter(str(task["NodeID"]) for task in own)
        views = tuple(known.get(node) or known.get("") or Storage() for node in nodes or ("",))
        if {"Replicated", "Global"} & set(document["Spec"].get("Mode") or {}):
            found.append(Service(document, tuple(filter(is_running, own)), dict(nodes), views, waiting))
    return tuple(found)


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
        """Return the nodes that meet the constraints of a service, and have one of its platforms."""
        if service.id not in self._suitable:
            self._suitable[service.id] = service.suitable(self.nodes.values())
        return self._suitable[service.id]

    def refusal(self, service: Service, node: str) -> str:
        """Return what a suitable node lacks for another task, "" if it has room."""
        if any(self._used[port, node] for port in service.host_ports):
            return f"its host port {', '.join(sorted(service.host_ports))} free"
        if 0 < int(service.template("Placement", "MaxReplicas") or 0) <= self.tasks[service.id, node]:
            return "room within replicas_max_per_node"
        capacity = dig(self.nodes[node].document, ("Description", "Resources")) or {}
        if any(self._used[name, node] + amount > int(capacity.get(name) or 0) for name, amount in _reservations(service).items()):
            return "room for its reservations"
        return ""

    def load(self, service: Service, node: str) -> list[tuple[str, int]]:
        """Return the groups of a node, each with its tasks of the service: one for each placement preference, and then the node itself."""
        groups = []
        members = list(self.nodes)
        for preference in service.template("Placement", "Preferences") or ():
            label = str(dig(preference, ("Spread", "SpreadDescriptor")))
            value = _label(self.nodes[node], label)
            members = [member for member in members if _label(self.nodes[member], label) == value]
            groups.append((",".join(members), sum(self.tasks[service.id, member] for member in members)))
        return [*groups, (node, self.tasks[service.id, node])]

    def rank(self, service: Service, node: str) -> list[int]:
        """Return the rank of a node for another task. Docker prefers the lowest one."""
        return [*(tasks for _group, tasks in self.load(service, node)), self.totals[node]]

    def target(self, service: Service, excluded: Collection[str]) -> str:
        """Return the node on which Docker would start another task, "" if none has room."""
        free = [node for node in self.suitable(service) if node not in excluded and not self.refusal(service, node)]
        return min(free, key=lambda node: self.rank(service, node), default="")


def _reservations(service: Service) -> dict[str, int]:
    reserved = service.template("Resources", "Reservations") or {}
    return {name: int(reserved[name]) for name in RESOURCES if reserved.get(name)}


def _label(node: Item, descriptor: str) -> str:
    """Return the value of "node.labels.zone" or "engine.labels.zone"."""
    kind, _labels, name = descriptor.partition(".labels.")
    path = ("Spec", "Labels") if kind.lower() == "node" else ("Description", "Engine", "Labels")
    return str(dig(node.document, (*path, name)) or "")
