# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the services with their tasks, networks, secrets and configs from a manager, with one call for each kind of object."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any

from ..._base.core.item import Item
from ..._base.core.table import Document, dig, read
from ..._base.engine.client import Engine
from ..._base.engine.tasks import list_tasks
from ..._cluster.nodes.model import Nodes, node_name, paused, ready
from ..._cluster.nodes.read import list_nodes, show_node
from ..._networks.definitions.capacity import NetworkSpace
from ..._networks.definitions.model import ENCRYPTED_OPTION, Networks, read_network
from ..._networks.definitions.parallel import temporary_networks
from ..._networks.definitions.read_overlays import attachments, read_endpoints
from ..._networks.definitions.traits import traits_of
from ..endpoints.conflicts import blocking_tasks
from ..endpoints.port_change import has_old_ports, skipped_tasks
from ..planner.model import RequestedServices, Services, lists_needed, updating
from ..secrets.model import CONFIG, SECRET, Family, names_by_id, newest_objects, planned_object, read_content
from ..secrets.use import lost_objects, users
from ..spec.model import PREDEFINED, SERVICE, named_networks, read_service
from ..spec.references import config_names, secret_names, with_names
from ..spec.schedule import has_running_run
from ..spec.scheduling import Candidates
from ..spec.suspended_ports import has_suspended_ports, holds_tasks, mesh_ports, restore_ports
from ..spec.tasks import is_global
from .convergence import progress
from .read_documents import ServiceDocuments
from .service_progress import Progress
from .stuck import is_stuck, why_overdue

SLOW_STATES = ("pending", "preparing", "starting")
"""A task can be in these states for minutes: it waits for a node, for its image, or for its health check."""
PLACEMENT = tuple(row for row in SERVICE if row.option.startswith("placement."))
DEAD_NODE = "bring the node back. If it is lost, see docs/diagnosis/emergencies.md#a-lost-node"
DRAINED_NODE = "set `swarm_availability: active` for the host, and run site. If the drain is meant, set `swarm_availability: drain`"
GOSSIP_READS = 50
"""For each service, the Engine shows the ports of one task, which it chooses at random and lists first (moby libnetwork: Services)."""


class ServiceList(ServiceDocuments):
    """The services as the planner and the waits need them, with their nodes, secrets and configs if needed."""

    def __init__(self, engine: Engine, has_swarm: bool = True) -> None:
        super().__init__(engine, has_swarm)
        self.by_id = {str(document["ID"]): document for document in self.documents}
        self.by_name = {str(document["Spec"]["Name"]): document for document in self.documents}
        self.mesh = next((str(network["Id"]) for network in self._usable if network.get("Ingress")), None)
        self._parallel = temporary_networks(Networks(tuple(map(read_network, self._usable))))
        # The Engine refuses services that name the ingress network.
        self._attachable = PREDEFINED | {str(network["Name"]) for network in self._usable if not network.get("Ingress")}

    def services(self, requested: RequestedServices | None = None) -> Services:
        """Return the input of the planner. Reads other lists only if the requested services depend on them."""
        raw = [self._item(document, {}) for document in self.documents]
        entries = requested.items if requested else ()
        relevant = [*raw, *entries]
        newest = requested.newest if requested else {}
        always = bool(requested and requested.needs_contents)
        secrets = self._contents(SECRET, newest) if always or any(secret_names(item.values) for item in relevant) else []
        configs = self._contents(CONFIG, newest) if always or any(config_names(item.values) for item in relevant) else []
        names = {**names_by_id(secrets), **names_by_id(configs)}
        broken = set()
        if requested:
            for noun in (SECRET.noun, CONFIG.noun):
                for identity, name in lost_objects(self.documents, noun, names).items():
                    names[identity] = f"{name} (removed)"
                    broken.update(users(self.documents, noun, identity))
        items = tuple(self._item(document, names) for document in self.documents) if names else tuple(raw)
        desired = {str(document["ID"]): int((document.get("ServiceStatus") or {}).get("DesiredTasks") or 0) for document in self.documents}
        pinned = {item.name for item in entries if item.values.get("pinned")}
        needed = lists_needed(requested, items) if requested else frozenset()
        pinned_ids = [item.id for item in items if item.name in pinned or item.values["pinned"]]
        encrypted = frozenset(str(network["Name"]) for network in self._usable if ENCRYPTED_OPTION in (network.get("Options") or {}))
        return Services(
            items,
            self._attachable,
            desired,
            nodes=self._nodes if "nodes" in needed else (),
            spaces=self._spaces() if "spaces" in needed else {},
            secrets=newest_objects(secrets),
            configs=newest_objects(configs),
            contents={SECRET.noun: secrets, CONFIG.noun: configs},
            broken=frozenset(broken),
            parallel=self._parallel,
            encrypted=encrypted,
            ingress=self.network_names.get(self.mesh or "", "ingress"),
            tasks=self.tasks(pinned_ids) if requested else {},
            traits={str(network["Name"]): traits_of(network) for network in (*self._configs, *self._usable)},
        )

    def stale(self, names: Collection[str], announced: dict[str, Sequence[str] | None]) -> dict[str, int]:
        """Return how many tasks of these services have old published ports, by service ID. 0 if a change of the ports was interrupted.

        `announced` collects the ports that tasks have in the gossip, by task ID.
        """
        named = {identity: service for identity, service in self.by_id.items() if service["Spec"]["Name"] in names}
        skipped = {identity: skipped_tasks(named[identity], tasks) for identity, tasks in self.tasks(named).items()}
        with_ports = [identity for identity, service in named.items() if mesh_ports(service.get("Endpoint"))]
        unknown = {task["ID"] for identity in with_ports for task in skipped[identity]} - set(announced)
        announced.update({**dict.fromkeys(unknown), **self._announced(unknown)})
        counts = {}
        for identity, service in named.items():
            count = sum(has_old_ports(service, task, announced.get(task["ID"])) for task in skipped[identity])
            count = count or len(blocking_tasks(service, self._read[identity]))
            if count or holds_tasks(service["Spec"]):
                counts[identity] = count
        return counts

    def stuck(self, services: Sequence[Item], clock: float | None) -> frozenset[str]:
        """Return the names of those services whose update makes no progress."""
        in_progress = [service for service in services if updating(service) and not has_running_run(service.document)]
        tasks = self.tasks([service.id for service in in_progress])
        return frozenset(service.name for service in in_progress if is_stuck(self.by_id[service.id], tasks[service.id], clock))

    def overdue(self, names: Collection[str], clock: float | None, wait_timeout: float) -> dict[str, str]:
        """Return those of the named services that need new tasks without a change, each with the reason."""
        named = {service["Spec"]["Name"]: service for service in self.documents if service["Spec"]["Name"] in names}
        tasks = self.tasks([service["ID"] for service in named.values()])
        reasons = {name: why_overdue(service, tasks[service["ID"]], clock, wait_timeout) for name, service in named.items()}
        return {name: reason for name, reason in reasons.items() if reason}

    def _announced(self, tasks: set[str]) -> dict[str, Sequence[str]]:
        found: dict[str, Sequence[str]] = {}
        for _read in range(GOSSIP_READS if tasks and self.mesh else 0):
            services = (read_endpoints(self._engine, self.mesh or "").get("Services") or {}).values()
            listed = []
            for service in services:
                if service.get("Ports"):
                    task_ids = [task["Name"].rpartition(".")[2] for task in service["Tasks"]]
                    listed.append((service["Ports"], task_ids))
            found.update({members[0]: ports for ports, members in listed})
            if all(member in found for _ports, members in listed for member in tasks.intersection(members)):
                break
        return found

    def addresses(self) -> dict[str, str]:
        """Return the address of each ready node, by its name."""
        return {node_name(node): show_node(node)["address"] for node in self._nodes if ready(node)}

    def nodes_of(self, name: str) -> list[str]:
        """Return the names of the nodes on which a task of a service runs."""
        (tasks,) = self.tasks([str(self.by_name[name]["ID"])]).values()
        ids = {task.get("NodeID") for task in tasks if task["DesiredState"] == task["Status"]["State"] == "running"}
        return [node_name(node) for node in self._nodes if node.id in ids]

    @cached_property
    def _nodes(self) -> Nodes:
        return list_nodes(self._engine)

    @cached_property
    def candidates(self) -> Candidates:
        """The nodes, with what a placement can ask of them."""
        return Candidates(self._nodes)

    def _spaces(self) -> dict[str, NetworkSpace]:
        """Return the networks by name, with the number of addresses that containers outside of services use."""
        held = attachments(self._engine)
        others = Counter(str(attachment["Network"]["ID"]) for task in held for attachment in task.get("NetworksAttachments") or ())
        items = [read_network(network) for network in self._usable]
        members = len(self._nodes)
        spaces = {}
        for item in items:
            spaces[item.name] = NetworkSpace(item.values["subnets"], others[item.id], members if item.document.get("Ingress") else 0)
        return spaces

    def _contents(self, family: Family, newest: Mapping[str, Mapping[str, str]]) -> list[Item]:
        """Return the current objects and, in check mode, those that an earlier task would have created."""
        current = [read_content(family, document) for document in self._engine.get(family.path) or ()]
        names = {content.name for content in current}
        planned = newest.get(family.plural, {})
        return current + [planned_object(family, name, object_name) for name, object_name in planned.items() if object_name not in names]

    def _item(self, document: Document, names: Mapping[str, str]) -> Item:
        """Return a service with the names of its secrets and configs.

        Ports that are off during a change of the ingress network are included.
        """
        shown = named_networks(document, self.network_names)
        shown = {**shown, "Spec": restore_ports(shown["Spec"])} if holds_tasks(shown["Spec"]) else shown
        restored = {**shown, "Spec": restore_ports(shown["Spec"])} if has_suspended_ports(shown["Spec"]) else shown
        return replace(read_service(with_names(restored, names)), document=shown)

    def progress(
        self, names: Collection[str], clock: float | None = None, only_possible: bool = False, again: bool = False
    ) -> list[Progress]:
        """Return the progress of the named services, with one call for all tasks. `clock` is the time of the Engine in seconds since 1970.

        With `only_possible`, tasks that no active node can run now are not requested. With `again`, the tasks are read again.
        """
        names = set(names)
        requested = [document for document in self.documents if document["Spec"]["Name"] in names]
        if not requested:
            return []
        if again:
            self._read.clear()
        by_service = self.tasks([str(document["ID"]) for document in requested])
        node_names = {node.id: node_name(node) for node in self._nodes}
        paused_nodes = frozenset(node.id for node in self._nodes if paused(node))
        found = []
        for document in requested:
            nodes = self.eligible_nodes(document)
            service = progress(document, by_service[document["ID"]], node_names, self.mesh, clock, nodes, paused_nodes)
            found.append(self._possible(service, document) if only_possible else service)
        return found

    def still_starting(self, names: Collection[str], monitored: bool) -> bool:
        """Return whether a task of these services was starting or `monitored` at the last `progress`, and none has changed since."""
        ids = {str(document["ID"]) for document in self.documents if document["Spec"]["Name"] in names}
        before = {task["ID"]: task for identity in ids for task in self._read.get(identity, ())}
        starting = any(task["DesiredState"] == "running" and task["Status"]["State"] in SLOW_STATES for task in before.values())
        return (starting or monitored) and before == {task["ID"]: task for task in list_tasks(self._engine, "service", sorted(ids))}

    def _possible(self, found: Progress, document: Document) -> Progress:
        """Return the progress without the tasks that no active node can run now."""
        values = read_service(document).values
        return replace(found, requested=max(found.running, _room(values, len(self.candidates.active(values)), found.requested)))

    def with_first_task(self, found: Progress) -> Progress:
        """Return the progress with one requested task if no node that suits a global service is active. For Docker, it is complete."""
        document = self.by_name.get(found.name)
        if found.requested or not document or not is_global(document) or not self.candidates.suitable(read(PLACEMENT, document)):
            return found
        return replace(found, requested=1, failure="no node that suits it is ready and active")

    def without_drained(self, found: Progress, hosts: Collection[str]) -> Progress:
        """Return the progress without the tasks that wait for the drained nodes of these hosts."""
        drained = 0 if found.job else self.drained_nodes(found.name, hosts)
        if not drained:
            return found
        values = read_service(self.by_name[found.name]).values
        active = len(self.candidates.active(values))
        waiting = _room(values, active + drained, found.requested) - _room(values, active, found.requested)
        return replace(found, requested=max(found.running if active else 0, found.requested - waiting))

    def drained_nodes(self, name: str, hosts: Collection[str]) -> int:
        """Return how many nodes of these hosts are drained, and could otherwise run a task of a replicated service."""
        if not hosts or name not in self.by_name or is_global(self.by_name[name]):
            return 0
        suitable = self.candidates.suitable(read(PLACEMENT, self.by_name[name]))
        return sum(_is_drained(node) and node_name(node) in hosts for node in suitable)

    def with_dead_nodes(self, found: Progress) -> Progress:
        """Return the progress, `ended` if the placement of a service allows only nodes that are down or drained."""
        values = {} if found.done or found.overruled else read(PLACEMENT, self.by_name[found.name])
        nodes = self.candidates.suitable(values) if values.get("placement.constraints") else ()
        states = list(map(_absence, nodes))
        if not nodes or not all(states):
            return found
        names, state = ", ".join(map(node_name, nodes)), " or ".join(sorted(set(states)))
        cause = f"it is pinned to {names}, which is {state}" if len(nodes) == 1 else f"it can run only on {names}, which are {state}"
        return replace(found, ended=True, node_advice=DRAINED_NODE if "drained" in states else DEAD_NODE, failure=cause)

    def eligible_nodes(self, document: Document) -> int:
        """Return how many nodes can run a task of the service."""
        return len(self.candidates.active(read(PLACEMENT, document)))


def _is_drained(node: Item) -> bool:
    return bool(node.values["availability"] == "drain")


def _absence(node: Item) -> str:
    """Return why a node runs no task: "down" or "drained". It is empty for any other node."""
    if dig(node.document, ("Status", "State")) == "down":
        return "down"
    return "drained" if _is_drained(node) else ""


def _room(values: Mapping[str, Any], nodes: int, requested: int) -> int:
    """Return how many of the requested tasks fit on so many nodes, with a port in host mode or a maximum for each node."""
    in_host_mode = any(port.mode == "host" and port.published for port in values["publish"] or ())
    limit = 1 if in_host_mode else int(values["placement.replicas_max_per_node"] or 0)
    return min(requested, nodes * limit) if limit or not nodes else requested
