# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The networks that are recreated, with the services and containers that use them."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Call, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document
from ..._networks.definitions.model import Networks, changes_of
from ..._services.progress.service_progress import Progress
from ..._services.spec.model import is_job
from .service import stops_first


@dataclass(frozen=True)
class NetworkService:
    """A service on a network that is recreated: its document (GET /services?status=true) and the progress of its tasks.

    `ending` is the number of old tasks that still run on nodes that are up. `stuck_nodes` are the hostnames of paused nodes whose tasks no
    update replaces.
    """

    document: Mapping[str, Any]
    progress: Progress
    ending: int = 0
    stuck_nodes: tuple[str, ...] = ()
    lacks_addresses: bool = False
    """Whether tasks wait for an address, and none has failed for another reason."""
    node_ids: frozenset[str] = frozenset()
    """The nodes on which its tasks have an address."""
    has_fixed_address: bool = False
    """Whether it is on a network on which each node assigns the same address."""
    lacks_room: bool = False
    """Whether no node could take a new task before an old one stops."""

    @property
    def keeps_order(self) -> bool:
        return self.has_fixed_address or self.lacks_room

    @property
    def stops_first(self) -> bool:
        return stops_first(self.spec, self.keeps_order)

    @property
    def spec(self) -> Mapping[str, Any]:
        spec: Mapping[str, Any] = self.document["Spec"]
        return spec

    @property
    def settled(self) -> bool:
        """Return whether all tasks have the newest spec and all others have ended, whatever the state of the update is."""
        progress = self.progress
        return progress.running == progress.requested and not self.ending and progress.updating not in ("updating", "rollback_started")

    def __str__(self) -> str:
        if self.ending:
            return f"{self.progress}, {self.ending} old tasks still stopping"
        return str(self.progress)

    @property
    def parallelism(self) -> int:
        """Return the number of tasks that an update replaces at the same time."""
        update = self.spec.get("UpdateConfig")
        parallelism = 1 if update is None else int(update.get("Parallelism") or 0)
        return min(parallelism or self.progress.requested, self.progress.requested)

    @property
    def batches(self) -> int:
        """Return the number of groups in which an update replaces the tasks."""
        if not self.parallelism:
            return 1
        return max(1, math.ceil(self.progress.requested / self.parallelism))


@dataclass(frozen=True)
class UsedNetworks(Networks):
    """Networks with the services on those that are recreated, by name, and the number of nodes that accept tasks.

    `attachments` are the standalone containers on all networks, as `cluster_info` returns them. The caller of the module moves those on
    the `container_nodes`; None if it moves none. It has `tested` these parallel networks; None if it tests none.
    """

    services: Mapping[str, NetworkService] = field(default_factory=dict)
    nodes: int = 1
    all_nodes: Sequence[Item] = ()
    attachments: Sequence[Mapping[str, str]] = ()
    container_nodes: frozenset[str] | None = None
    tested: frozenset[str] | None = None
    all_services: Sequence[Mapping[str, Any]] = ()
    may_interrupt: bool = False


@dataclass(frozen=True)
class Replacement:
    """One network that is recreated. `existing` is the current network, None after its removal. `parallel` is the parallel network.

    `former` is the removed network if an earlier attempt of this run removed it without a parallel network.
    """

    requested: Item
    existing: Item | None
    parallel: Item | None
    former: Item | None = None

    @property
    def policy(self) -> str:
        return str(self.requested.values.get("replace") or "never")

    @property
    def ids(self) -> tuple[str, ...]:
        """Return the IDs of the existing networks."""
        return tuple(item.id for item in (self.existing, self.parallel) if item)

    @property
    def changes(self) -> str:
        """Return the differences as text, "" if there are none."""
        if self.existing is None:
            return ""
        changes = changes_of(self.requested, self.existing)
        return "; ".join(map(str, changes))


def with_services(current: Networks, **values: Any) -> UsedNetworks:
    """Return the same networks as UsedNetworks, with these `values` of its fields."""
    copied = {entry.name: getattr(current, entry.name) for entry in fields(current)}
    return UsedNetworks(**{**copied, **values})


@dataclass(frozen=True)
class Removals:
    """The run removes the `absent` services, and those of the `pruned` stacks that are not `kept`."""

    absent: Sequence[str] = ()
    pruned: Sequence[str] = ()
    kept: Collection[str] = ()

    def includes(self, service: Document) -> bool:
        name = service["Spec"]["Name"]
        return name in self.absent or (stack_of(service) in self.pruned and name not in self.kept)


def without_removed_jobs(current: UsedNetworks, removals: Removals) -> tuple[UsedNetworks, list[Step]]:
    """Return the networks without these jobs, and the steps that remove them.

    A job that the run removes later is no obstacle to the replacement of its network: it goes first.
    """
    services = {}
    steps = []
    for name, service in current.services.items():
        if is_job(service.document) and removals.includes(service.document):
            call = Call("DELETE", f"/services/{service.document['ID']}")
            steps.append(Step("remove", f"service {name}", f"remove job {name} before its network is replaced", call))
        else:
            services[name] = service
    return replace(current, services=services), steps
