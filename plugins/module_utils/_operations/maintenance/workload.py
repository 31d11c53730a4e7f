# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services as a drain and a move see them: their tasks on each node, and their data."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property

from ..._base.core.table import Document, dig
from ..._services.local_data.data_rule import must_stop_first
from ..._services.spec.local_data import LocalData, Storage, state_of
from ..._services.spec.room import Workload
from ..._services.spec.tasks import is_running, tasks_by_service
from .hold import read_hold, released_spec
from .move import original_spec

BUSY_UPDATES = ("updating", "paused", "rollback_started", "rollback_paused")


@dataclass(frozen=True)
class Service(Workload):
    """A service from GET /services, with its running tasks.

    `placed` has the number of its tasks on each node (ID), with those that start. `storage` is what these nodes know about their mounts.
    """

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
