# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requested and the current services, as the planner gets them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._networks.definitions.capacity import NetworkSpace, takes_addresses
from ..._networks.definitions.traits import Traits
from ..local_data.data_steps import DataFacts
from ..registries.logins import Logins
from ..secrets.model import Named
from ..secrets.use import IN_PROGRESS
from ..spec.room import Workload
from ..spec.schedule import has_running_run
from ..spec.scheduling import depends_on_nodes
from .exclusive import Reach


@dataclass(frozen=True)
class Services:
    """The services of a swarm, the names of its networks, and the number of tasks that each service should run (by ID).

    `parallel` maps the temporary network of a replacement to the network that it replaces. `spaces` has the addresses of each network.
    `secrets` and `configs` have the ID and the name of the newest object of each name. These and the nodes are empty if no requested
    service depends on them. `encrypted` has the names of the encrypted networks, and `ingress` that of the ingress network.
    `tasks` has those of the services that an entry pins, and `stale` the number of tasks with old published ports, both by service ID.
    `contents` has all objects of secrets and configs by their noun, and `broken` the names of the services that use a removed one.
    `stuck` names the requested services whose update makes no progress, and `unverified` those whose release has not passed its checks.
    """

    items: tuple[Item, ...] = ()
    networks: frozenset[str] = frozenset()
    desired_tasks: Mapping[str, int] = field(default_factory=dict)
    nodes: tuple[Item, ...] = ()
    spaces: Mapping[str, NetworkSpace] = field(default_factory=dict)
    secrets: Mapping[str, Named] = field(default_factory=dict)
    configs: Mapping[str, Named] = field(default_factory=dict)
    parallel: Mapping[str, str] = field(default_factory=dict)
    encrypted: frozenset[str] = frozenset()
    ingress: str = "ingress"
    tasks: Mapping[str, Sequence[Document]] = field(default_factory=dict)
    stale: Mapping[str, int] = field(default_factory=dict)
    contents: Mapping[str, Sequence[Item]] = field(default_factory=dict)
    broken: frozenset[str] = frozenset()
    stuck: frozenset[str] = frozenset()
    unverified: frozenset[str] = frozenset()
    data: DataFacts = field(default_factory=DataFacts)
    traits: Mapping[str, Traits] = field(default_factory=dict)
    taken_over: Mapping[str, Sequence[tuple[str, str]]] | None = None
    """The takeovers of each service, as in `ReleaseConfigs`. None if the run has not read the records."""
    worked: Mapping[str, Document | None] = field(default_factory=dict)
    """For each requested service whose current release has not worked, the spec of the last one that has. None if there is none."""
    running: Sequence[Workload] = ()
    """The requested services that can lack room for a new task, and the others that take room."""

    @property
    def names(self) -> Mapping[str, Collection[str]]:
        """The names of the objects that services can use, by kind."""
        return {"network": self.networks, "secret": self.secrets, "config": self.configs}


@dataclass(frozen=True)
class RequestedServices:
    """The services in the options of the module. `exclusive` removes other services that this collection created.

    `exact` has the services whose entry defines all options. `recreate` has the services that can be removed and created again, and
    `former` has them as this run has found them: if one is gone, it is created from there. `stacks` has the stack in an entry, by service.
    `supersede` replaces an update that makes progress; otherwise the plan waits. `planned` has the names of networks, secrets and
    configs that an earlier task creates, and `newest` the names of their newest objects, both only in check mode. `force` has the number of
    forced updates that a service should have. `wait_timeout` is in seconds, None if the run does not wait. `planned_encryption` has
    the networks whose encryption an earlier task sets, and `planned_traits` their drivers, also only in check mode.
    """

    items: tuple[Item, ...]
    exclusive: bool = False
    exact: frozenset[str] = frozenset()
    recreate: frozenset[str] = frozenset()
    stacks: Mapping[str, str] = field(default_factory=dict)
    supersede: bool = False
    planned: Mapping[str, frozenset[str]] = field(default_factory=dict)
    newest: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    force: Mapping[str, int] = field(default_factory=dict)
    only_possible: bool = False
    wait_timeout: float | None = None
    timeout_name: str = "wait_timeout"
    logins: Logins = field(default_factory=Logins)
    former: Mapping[str, Item] = field(default_factory=dict)
    planned_encryption: Mapping[str, bool] = field(default_factory=dict)
    planned_traits: Mapping[str, Document] = field(default_factory=dict)
    pins: Mapping[str, str] = field(default_factory=dict)
    volume_nodes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    shared_volumes: Sequence[str] = ()
    container_databases: Sequence[Document] = ()
    untested: frozenset[str] = frozenset()
    """The services with `check_image: false`."""
    reach: Reach = field(default_factory=Reach)
    defined_by: Mapping[str, str] = field(default_factory=dict)
    """Who defines the exact entries, as the option of a `Definer`. The service entries of a user's task have none."""
    consents: frozenset[str] = frozenset()
    """The services whose entry has `exact: true`, and so may remove what it has never defined."""
    unasked: Mapping[str, str] = field(default_factory=dict)
    """The absent services that a stack without `prune` no longer has, each with BY_PROFILE or the definer of the stack."""
    judged_together: bool = False
    """Whether a later phase can change other services, so that only the state after all of them shows the faults between services."""
    follows_unknown_tasks: bool = False
    """Whether this is the check mode of a user's play, in which an earlier task can have created an ingress network."""
    rolls_back: bool = False
    """Whether the entries return to an earlier release, which only a certain loss of data stops."""
    needs_contents: bool = False
    """Whether the secrets and configs are needed although no service names one."""

    @property
    def awaits_tasks(self) -> bool:
        """Whether the run waits for all tasks of a new release."""
        return self.wait_timeout is not None and not (self.only_possible or self.rolls_back)


def lists_needed(requested: RequestedServices, items: Sequence[Item]) -> frozenset[str]:
    """Return which other lists the plan needs, besides services, networks, secrets and configs: spaces, nodes."""
    present = [item for item in requested.items if item.state == "present"]
    current = {item.name: item.values for item in items}
    addresses = any(takes_addresses(item.values) for item in (*items, *present))
    options = [current.get(item.name, {}) for item in present]
    options += [item.values for item in present]
    # the node of a pinned service or of a database notes its removal
    removes = requested.exclusive or len(present) < len(requested.items)
    options += [item.values for item in items if item.values["pinned"] or (removes and item.values["mounts"])]
    needs = {
        "spaces": addresses,
        "nodes": addresses or any(depends_on_nodes(values) or values.get("mounts") or values.get("pinned") for values in options),
    }
    return frozenset(name for name, needed in needs.items() if needed)


def updating(item: Item) -> bool:
    """Return whether an update of the service, or its rollback, is in progress.

    So is the scheduled run of a job, which an update would stop.
    """
    return dig(item.document, ("UpdateStatus", "State")) in IN_PROGRESS or has_running_run(item.document)
