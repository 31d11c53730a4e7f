# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A change of a service, with what follows from it for the number and the nodes of its tasks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ..._base.core.item import Item
from ..._base.core.table import Document, dig, read
from ..._cluster.nodes.model import current_nodes, takes_tasks
from ..spec.image_names import image_of
from ..spec.local_data import LocalData, Storage, abandoned, names_mount, shared_data
from ..spec.model import SERVICE
from ..spec.scheduling import Candidates
from ..spec.tasks import is_running, last_created
from .database_mounts import Files

_PLACEMENT = tuple(row for row in SERVICE if row.option.startswith("placement."))


@dataclass(frozen=True)
class Change:
    """One step for a service, with all facts that the rule needs."""

    before: Document | None
    """The current spec, None for a new service."""
    after: Document
    nodes: Sequence[Item]
    """All nodes, as they will be. A swarm that does not exist yet has none."""
    tasks: Sequence[Document] | None
    """The current and the ended tasks of the service. If they are unknown, a task counts as running."""
    storage: Storage
    replaces_all: bool = True
    """False if Docker keeps the tasks on nodes that still meet the constraints."""
    dumped: bool = False
    """Whether a backup dumps a database in this service."""
    databases_in: Mapping[str, Sequence[Files]] = field(default_factory=dict)
    """The services whose tasks run at that time or are still stopping, by each source in which they can have a database."""
    is_recreated: bool = False
    changes_nodes: bool = False
    """Whether the step changes the labels or roles of nodes, and not the service."""
    images: Mapping[str, Document] = field(default_factory=dict)
    """The Config of the images that could be read, by their reference."""
    running_image: Document | None = None
    """The Config of the image of a running container. Its tag can have moved since."""
    reverts: bool = False
    """Whether the step returns to the image from before a failed update."""
    was_updated: bool = True
    """False if the service still has the spec of its creation."""
    worked: Document | None = None
    """The spec of the last release that worked, if the current one has not."""
    neighbors: Sequence[Document] = ()
    """For a new service: the specs of those that are neither in the run nor in its stack."""
    known_tasks: int | None = None
    """If the step only restarts or scales the service: the most tasks that it has had."""

    @property
    def repeats(self) -> bool:
        """Whether the step only restarts or scales the service, and leaves it with several tasks only if it has had several."""
        return self.known_tasks is not None and min(self.tasks_after, 2) <= self.known_tasks

    @cached_property
    def shared(self) -> Sequence[LocalData]:
        return shared_data(self.after, self.storage)

    @cached_property
    def abandoned(self) -> list[str]:
        """The mounts and the hostnames whose data the user gives up with this change."""
        return abandoned(self.before or {}, self.after)

    def abandons(self, data: LocalData) -> bool:
        return names_mount(self.abandoned, data, self.after)

    @cached_property
    def old(self) -> Files:
        spec = self.before or {}
        return Files(spec, self.running_image or self.images.get(image_of(spec), {}), self.dumped)

    @cached_property
    def new(self) -> Files:
        image = image_of(self.after)
        same_image = self.old.config if image == image_of(self.old.spec) else {}
        return Files(self.after, self.images.get(image, same_image), self.dumped)

    def others_on(self, data: LocalData) -> list[Files]:
        """Return the other services that can have a database in the source of a mount."""
        # the old tasks of a recreated service stop while its new ones start
        return [other for other in self.databases_in.get(data.source, ()) if self.is_recreated or other.spec["Name"] != self.after["Name"]]

    def databases(self, files: Files) -> list[LocalData]:
        """Return the mounts with a database of this service. A sidecar only mounts that of another one."""
        if files.runs_server or self.dumped:
            return files.databases
        return [data for data in files.databases if not self.belongs_to_server(data)]

    def belongs_to_server(self, data: LocalData) -> bool:
        """Return whether another service runs a known server on this mount."""
        return any(other.runs_server for other in self.others_on(data))

    @property
    def name(self) -> str:
        return str(self.after["Name"])

    @cached_property
    def homes(self) -> list[Item]:
        """The nodes that have the local data, without those that an earlier step for the nodes takes away."""
        homes = data_nodes(self.tasks or (), self.nodes)
        if self.changes_nodes or not self.before or suitable_nodes(self.before, self.nodes) != self.suitable:
            return homes
        return [node for node in homes if node in self.suitable and node.values["availability"] != "drain"]

    @cached_property
    def suitable(self) -> Sequence[Item]:
        return suitable_nodes(self.after, self.nodes)

    @cached_property
    def destinations(self) -> Sequence[Item]:
        """The nodes on which a new task can start. If none is active, it waits for any suitable one."""
        return [node for node in self.suitable if takes_tasks(node)] or self.suitable

    @cached_property
    def tasks_before(self) -> int:
        return requested_tasks(self.before, self.nodes) if self.before else 0

    @cached_property
    def tasks_after(self) -> int:
        return requested_tasks(self.after, self.nodes)

    @property
    def replaces_tasks(self) -> bool:
        # without any suitable node, the tasks only stop
        evicted = bool(self.suitable) and any(node not in self.suitable for node in self.homes)
        return bool(self.tasks_before and self.tasks_after) and (self.replaces_all or evicted)

    @property
    def never_started(self) -> bool:
        """Whether a new service has had no container yet. Docker keeps only a few ended tasks, so its spec must be the first."""
        return bool(self.tasks) and not self.was_updated and not started_tasks(self.tasks or ())

    @property
    def runs(self) -> bool:
        return self.tasks is None or any(task["Status"]["State"] == "running" for task in self.tasks)

    @property
    def starts_tasks(self) -> bool:
        return self.replaces_tasks or self.tasks_after > self.tasks_before


def data_nodes(tasks: Sequence[Document], nodes: Sequence[Item]) -> list[Item]:
    """Return the nodes of the running tasks. If none runs, the node of the last one that has started."""
    members = {node.id for node in nodes}
    placed = [task for task in tasks if task.get("NodeID") in members]
    ids = {task["NodeID"] for task in placed if is_running(task)}
    if not ids:
        ids = {last_created(started_tasks(placed)).get("NodeID")}
    return current_nodes(ids, nodes)


def started_tasks(tasks: Sequence[Document]) -> list[Document]:
    """List the tasks whose container runs or has run."""
    return [task for task in tasks if is_running(task) or _has_started(task)]


def _has_started(task: Document) -> bool:
    has_container = dig(task, ("Status", "ContainerStatus", "ContainerID"))
    return bool(has_container) and task["Status"]["State"] != "ready"


def suitable_nodes(spec: Document, nodes: Sequence[Item]) -> Sequence[Item]:
    """Return the nodes that meet the constraints of a spec, and have one of its platforms."""
    return Candidates(nodes).suitable(read(_PLACEMENT, {"Spec": spec}))


def is_global(spec: Document) -> bool:
    return "Global" in (spec.get("Mode") or {})


def requested_tasks(spec: Document, nodes: Sequence[Item]) -> int:
    """Return the number of tasks that a service should run."""
    if is_global(spec):
        return len(suitable_nodes(spec, nodes)) if nodes else 1
    replicas = dig(spec, ("Mode", "Replicated", "Replicas"))
    return 1 if replicas is None else int(replicas)


def publishes_host_port(spec: Document) -> bool:
    """Return whether a service publishes a fixed port in host mode."""
    ports = dig(spec, ("EndpointSpec", "Ports")) or ()
    return any(port.get("PublishMode") == "host" and port.get("PublishedPort") for port in ports)


def one_task_per_node(spec: Document) -> bool:
    """Return whether Docker starts no second task on a node, also during an update."""
    return publishes_host_port(spec) or dig(spec, ("TaskTemplate", "Placement", "MaxReplicas")) == 1
