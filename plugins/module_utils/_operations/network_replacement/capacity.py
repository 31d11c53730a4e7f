# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the networks of a replacement have enough addresses. A task without one never starts, and would stop it halfway."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._networks.definitions.capacity import Demand, NetworkSpace, count_addresses
from ..._networks.definitions.traits import networks_of
from ..._services.endpoints.plan import CONSENT
from ..._services.progress.service_progress import Progress
from ..._services.spec.model import read_service
from ..._services.spec.scheduling import Candidates
from ..._services.spec.suspended_ports import mesh_ports
from .containers import containers_on
from .model import Replacement, UsedNetworks
from .stages import NEW, Stage

INTERRUPTION = "tasks cannot reach each other on this network until all have moved"
NO_ADDRESS_FOR_NODE = "ip addresses may be exhausted"
"""The end of the error of a task whose node got no address."""


@dataclass(frozen=True)
class _Usage:
    """A network with the specs of its services, and the number of its standalone containers."""

    network: Item
    specs: Sequence[Document]
    containers: int
    current: UsedNetworks

    @property
    def space(self) -> NetworkSpace:
        nodes = len(self.current.all_nodes) if self.network.document.get("Ingress") else 0
        return NetworkSpace(tuple(self.network.values.get("subnets") or ()), self.containers, nodes)

    def demand(self, tasks: Mapping[str, int]) -> Demand:
        """Count the addresses for these numbers of tasks."""
        names = [spec["Name"] for spec in self.specs]
        moving = {name: service for name, service in self.current.services.items() if name in names}
        at_once = [min(service.parallelism, tasks[name]) for name, service in moving.items() if not service.stops_first]
        constrained = any(dig(spec, ("TaskTemplate", "Placement", "Constraints")) for spec in self.specs)
        # a lack of addresses shows that the constraints do not keep all tasks on one node
        is_short = any(service.lacks_addresses for service in moving.values())
        attached = [entry["node_id"] for entry in self.current.attachments if entry["network"] == self.network.name]
        return Demand(
            tasks=sum(tasks[name] for name in names),
            extra=max(at_once, default=0),
            constrained=constrained and not is_short,
            services=names,
            with_vip=[spec["Name"] for spec in self.specs if dig(spec, ("EndpointSpec", "Mode")) != "dnsrr"],
            placements=[(tasks[spec["Name"]], self._suitable.get(spec["Name"], frozenset())) for spec in self.specs],
            occupied=frozenset(attached).union(*(service.node_ids for service in moving.values())),
        )

    @cached_property
    def _suitable(self) -> dict[str, frozenset[str]]:
        candidates = Candidates(self.current.all_nodes)
        services = [read_service(service) for service in self.current.all_services]
        return {service.name: candidates.active_ids(service) for service in services}

    def shortage(self, tasks: Mapping[str, int]) -> str:
        """Describe the lack of addresses, "" if there is none."""
        space, demand = self.space, self.demand(tasks)
        size, needed = count_addresses(space.pools), demand.without_updates(space, self.current.nodes)
        if not space.pools or needed + demand.extra <= size:
            return ""
        subnets = ", ".join(pool.ip_range or pool.subnet for pool in space.pools)
        text = f"({subnets}) has {size} addresses, and its services ({list_names(demand.services)}) need {needed}"
        return f"{text} and {demand.extra} more during updates" if demand.extra else text


def lacks_addresses(tasks: Sequence[Document], progress: Progress) -> bool:
    """Return whether tasks of a service wait for an address, and no slot is empty after another failure."""
    latest = {}
    for task in sorted(tasks, key=lambda task: str(task.get("CreatedAt"))):
        if task["ID"] in progress.failures and task["ID"] in progress.tasks:
            latest[progress.tasks[task["ID"]]] = str(task["Status"].get("Err"))
    running = {progress.tasks.get(task["ID"]) for task in tasks if task["Status"]["State"] == "running"}
    waiting = {progress.tasks[task["ID"]] for task in tasks if task["Status"]["State"] == "new" and task["ID"] in progress.tasks}
    errors = [error for slot, error in latest.items() if slot not in running | waiting]
    return bool(waiting or errors) and all(NO_ADDRESS_FOR_NODE in error for error in errors)


def is_full(network: Item, stage: Stage, current: UsedNetworks) -> bool:
    """Return whether a network has no room for the rolling updates of its services."""
    return bool(stage.services and _usage(network, stage, current).shortage(_tasks(current)))


def capacity_problems(
    replacement: Replacement, stage: Stage, current: UsedNetworks, parallel: Item | None, new_network: Item
) -> list[Problem]:
    """Return a problem for each network with too few addresses for the services."""
    if not stage.services or stage.network == NEW:
        return []
    where = replacement.requested.where
    networks = [(new_network, "the new network", "Set a larger subnet")]
    if parallel and not replacement.parallel:
        networks.append((parallel, "the parallel network", "Set a larger `parallel_subnet`"))
    problems = []
    for network, name, fix in networks:
        if shortage := _usage(network, stage, current).shortage(_tasks(current)):
            problems.append(Problem(where, f"{name} {shortage}", fix))
    if stage.is_direct and replacement.existing and not replacement.parallel:
        problems += _full_network_problems(where, _usage(replacement.existing, stage, current))
    return problems


def _full_network_problems(where: str, old: _Usage) -> list[Problem]:
    """Return why the services cannot leave a full network in one update."""
    tasks = _tasks(old.current)
    others = [usage for usage in _other_networks(old) if usage.shortage(tasks)]
    if old.current.may_interrupt and not others:
        return []
    reason = f"the current network {old.shortage(tasks)}"
    command = _scale_command([old, *others], tasks)
    make_room = f"first run `{command}`" if command else "first stop some of the services with `docker service scale NAME=0`"
    if others:
        names = list_names([usage.network.name for usage in others])
        return [Problem(where, f"{reason}. Their new tasks would also get no address on {names}", f"To make room, {make_room}")]
    return [Problem(where, reason, f"To replace it anyway, {CONSENT}. Then {INTERRUPTION}. To avoid this, {make_room}")]


def _scale_command(usages: Sequence[_Usage], tasks: Mapping[str, int]) -> str:
    """Return the command that makes room at the cost of the largest services. "" if one replica of each is too much."""
    fewer = dict(tasks)
    for usage in usages:
        scalable = [spec["Name"] for spec in usage.specs if "Replicated" in spec["Mode"]]
        while usage.shortage(fewer):
            largest = max(scalable, key=fewer.__getitem__, default="")
            if fewer.get(largest, 0) <= 1:
                return ""
            fewer[largest] -= 1
    return "docker service scale " + " ".join(f"{name}={count}" for name, count in sorted(fewer.items()) if count != tasks[name])


def _tasks(current: UsedNetworks) -> dict[str, int]:
    """Return the requested number of tasks of each service."""
    listed = {service["Spec"]["Name"]: int(dig(service, ("ServiceStatus", "DesiredTasks")) or 0) for service in current.all_services}
    return {**listed, **{name: service.progress.requested for name, service in current.services.items()}}


def _usage(network: Item, stage: Stage, current: UsedNetworks) -> _Usage:
    specs = [current.services[service.name].spec for service in stage.services]
    return _Usage(network, specs, len(stage.on_network | stage.on_parallel), current)


def _other_networks(old: _Usage) -> list[_Usage]:
    """List the other networks on which the new tasks need an address."""
    current = old.current
    found = []
    for network in current.items:
        if network.id != old.network.id and any(_uses(spec, network) for spec in old.specs):
            specs = [service["Spec"] for service in current.all_services if _uses(service["Spec"], network)]
            found.append(_Usage(network, specs, len(containers_on(network, current)), current))
    return found


def _uses(spec: Document, network: Item) -> bool:
    if network.document.get("Ingress"):
        return bool(mesh_ports(spec.get("EndpointSpec")))
    return any(attachment["Target"] == network.id for attachment in networks_of(spec))
