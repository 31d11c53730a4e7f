# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Records what runs before a node goes away, and names what is missing afterwards."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass, field

from ..._base.core.item import Item
from ..._base.core.table import Document, Json
from ..._cluster.nodes.model import describe_tasks, hostname, node_name, ready, takes_tasks
from ..._networks.connectivity.untested_ports import tested_ports
from ..._services.progress.convergence import progress
from .data import REMOVAL, Away, is_waiting, needed_hold
from .drain import effects
from .move import replicas
from .workload import Service


@dataclass(frozen=True)
class ServiceBaseline:
    """What a service ran. Hosts store it with these names."""

    tasks: int
    held: int
    """How many of the tasks can run while a hold keeps the service with its data."""
    waiting: Mapping[str, int]
    """How many tasks cannot run elsewhere, by the ID of the node that goes."""
    data: Mapping[str, str]
    """The hostnames of the nodes that have its local data, by their ID."""


ServiceBaselines = Mapping[str, ServiceBaseline]
"""By the ID of the service."""


def read_service_baselines(documents: Mapping[str, Document]) -> ServiceBaselines:
    """Read the baselines of services from JSON. A later version can add keys."""
    baselines = {}
    for service_id, document in documents.items():
        baselines[service_id] = ServiceBaseline(document["tasks"], document["held"], document["waiting"], document["data"])
    return baselines


def show_service_baselines(baselines: ServiceBaselines) -> Json:
    """Return the baselines of services as JSON."""
    return {service_id: asdict(baseline) for service_id, baseline in baselines.items()}


@dataclass(frozen=True)
class HostBaseline:
    """What the host of a node stores before it goes away, so that the next run can continue."""

    node_id: str = ""
    services: ServiceBaselines = field(default_factory=dict)
    containers: Sequence[Document] = ()
    """The results of `container_baseline`."""
    ports: Sequence[int] = ()
    """The published TCP ports that answered on this node."""
    peers: bool = False
    """Whether its gossip reached another node."""
    closed: bool = False
    """Whether its own rules already denied all connections to the published ports."""

    @classmethod
    def read(cls, document: Document) -> HostBaseline:
        """Read the baseline from JSON."""
        return cls(
            node_id=document.get("node_id", ""),
            services=read_service_baselines(document.get("services", {})),
            containers=document.get("containers", ()),
            ports=document.get("ports", ()),
            peers=document.get("peers", False),
            closed=document.get("closed", False),
        )


def _is_replaced(service: Service) -> bool:
    """Return whether Docker replaces a task that has ended. If not, the plan says so, and no baseline has it."""
    return bool(service.template("RestartPolicy", "Condition") != "none")


def service_baselines(nodes: Sequence[Item], services: Sequence[Service], away: Away) -> ServiceBaselines:
    """Return the baselines of the services that run tasks."""
    hostnames = {node.id: hostname(node) for node in nodes}
    waiting = {}
    for effect in effects(nodes, services, away):
        waiting[effect.service.id] = dict(Counter(effect.waiting))
    baselines = {}
    for service in services:
        if not service.tasks or not _is_replaced(service):
            continue
        held = len(service.tasks)
        hold = needed_hold(service, nodes, away)
        if hold:
            # the tasks above the limit of a hold start only after the release
            held = min(held, sum(hold.tasks.values()))
        data = {}
        if service.data:
            for task in service.tasks:
                data[task["NodeID"]] = hostnames.get(task["NodeID"], "")
        baselines[service.id] = ServiceBaseline(len(service.tasks), held, waiting.get(service.id, {}), data)
    return baselines


def remaining_baselines(nodes: Sequence[Item], services: Sequence[Service], removed: Collection[str]) -> ServiceBaselines:
    """Return what must run when these nodes (IDs) have gone for good. The plan named the rest."""
    baselines = service_baselines(nodes, services, dict.fromkeys(removed, REMOVAL))
    remaining = {}
    for service_id, baseline in baselines.items():
        tasks = baseline.tasks - sum(baseline.waiting.values())
        data = {node_id: name for node_id, name in baseline.data.items() if node_id not in removed}
        remaining[service_id] = ServiceBaseline(tasks=tasks, held=tasks, waiting={}, data=data)
    return remaining


def published_ports(services: Sequence[Service], mode: str = "ingress") -> list[int]:
    """Return the TCP ports with this publishing mode that a node serves again after its return."""
    numbers = []
    for service in filter(_is_replaced, services):
        # such a port moves away with its task
        if mode == "host" and service.replicated:
            continue
        for port in tested_ports(service.document):
            if port.get("PublishMode") == mode and port.get("PublishedPort"):
                numbers.append(int(port["PublishedPort"]))
    return sorted(numbers)


def missing_services(
    baselines: Sequence[ServiceBaselines], nodes: Sequence[Item], services: Sequence[Service], back: Collection[str], clock: float | None
) -> dict[str, str]:
    """Return what is worse than in the baselines, by the ID of the service.

    Tasks can still wait for a node that is out of service, unless it is `back`. A service that the user removed or scaled down meanwhile
    is not missing.
    """
    out_of_service = set()
    for node in nodes:
        if not ready(node) or node.values["availability"] == "drain":
            out_of_service.add(node.id)
    out_of_service.difference_update(back)
    missing = {}
    for service in services:
        problems = []
        for recorded in baselines:
            if service.id in recorded:
                problems += _missing_tasks(recorded[service.id], service, out_of_service, clock)
                problems += _missing_data(recorded[service.id], service, nodes, out_of_service)
        problems += _missing_held_tasks(service, nodes, back)
        if problems:
            missing[service.id] = f"service {service.name} {problems[0]}"
        if problems and service.waiting:
            names = {node.id: node_name(node) for node in nodes}
            missing[service.id] += f": {describe_tasks(service.waiting, {service.id: service.name}, names)}"
    return missing


def _requested_tasks(baseline: ServiceBaseline, service: Service) -> int:
    """Return the number of recorded tasks that the service still asks for."""
    if service.replicated:
        return min(baseline.tasks, replicas(service.spec))
    return baseline.tasks


def _missing_tasks(baseline: ServiceBaseline, service: Service, out_of_service: Collection[str], clock: float | None) -> list[str]:
    expected = _requested_tasks(baseline, service)
    for node_id in out_of_service:
        expected -= baseline.waiting.get(node_id, 0)
    if service.held:
        expected = min(expected, baseline.held)
    # a task counts after the monitor time of its service
    monitored = progress(service.document, service.tasks, {}, clock=clock).monitored
    running = len(service.tasks) - monitored
    if running >= expected:
        return []
    return [f"runs {running} of {expected} tasks"]


def _missing_data(baseline: ServiceBaseline, service: Service, nodes: Sequence[Item], out_of_service: Collection[str]) -> list[str]:
    scaled_down = _requested_tasks(baseline, service) < baseline.tasks
    if scaled_down or not service.data:
        return []
    used_ids = {task["NodeID"] for task in service.tasks}
    used_names = {hostname(node) for node in nodes if node.id in used_ids}
    ready_ids = {node.id for node in nodes if ready(node)}
    node_names = {node.id: node_name(node) for node in nodes}
    abandoned = []
    for node_id, name in baseline.data.items():
        if node_id in used_ids:
            continue
        if node_id in out_of_service and node_id in baseline.waiting:
            continue
        # a node that has joined again has another ID
        if node_id not in ready_ids and name in used_names:
            continue
        abandoned.append(node_names.get(node_id, name))
    if not abandoned:
        return []
    return [f"does not run on {', '.join(abandoned)}, which has the data of its {service.data_names}"]


def _missing_held_tasks(service: Service, nodes: Sequence[Item], back: Collection[str]) -> list[str]:
    """Name a service that still waits although all nodes of its hold are in service. This needs no baseline."""
    if not is_waiting(service):
        return []
    for node in nodes:
        if node.id in service.held and not takes_tasks(node) and node.id not in back:
            return []
    return [f"does not run on all nodes that have its {service.data_names}"]
