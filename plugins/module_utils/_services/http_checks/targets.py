# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides where the requests for ports and checks go. The current specs say what should answer."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._networks.connectivity.untested_ports import tcp_endpoints, tested_ports
from .answers import DOWN, FAILED, STOPPED, UNSENT, Answer, port_subject
from .model import Check

MAX_PORTS = 10
"""For each service."""
MAX_RELEASED_PORTS = 100
"""For each service that the run has changed."""
MAX_REPEATS = 20
DATABASE_PORTS = frozenset({1433, 1521, 5432, 6379, 9042, 26257, 27017})
"""A database logs a connection without a login."""


@dataclass(frozen=True)
class TargetNode:
    """A node of the swarm."""

    id: str
    name: str
    address: str
    ready: bool = True
    linux: bool = True


@dataclass(frozen=True)
class Swarm:
    """What a manager knows. `tasks` has those that should run, by the ID of their service."""

    manager_id: str
    nodes: Mapping[str, TargetNode]
    services: Sequence[Document]
    tasks: Mapping[str, Sequence[Document]]
    local_networks: Collection[str] = ()
    """The IDs of the overlay networks that exist on this manager."""
    pending_is_planned: bool = False
    """Whether the plan takes nodes away for good, so that tasks can be left without a node."""
    answered: Collection[str] = ()
    """The services that have answered before the run."""
    members: Sequence[Item] = ()
    """The `nodes` with their labels and their availability."""
    drained: Collection[str] = ()
    """The services whose nodes are all drained."""


@dataclass(frozen=True)
class Target:
    """One request, whose result completes the `answer`. Without an address, that is complete."""

    answer: Answer
    address: str = ""
    port: int = 0
    network: str = ""
    """The ID of the overlay network of the address, if it is that of a task."""
    repeats: int = field(default=0, compare=False)
    """How many requests in a row reach each task behind a load balancer. 0 if there is only one."""

    @property
    def is_between_nodes(self) -> bool:
        """Whether the request goes to the address of another node, where a firewall can drop it."""
        return self.answer.node_id != self.answer.sender and not self.network


def port_targets(swarm: Swarm, deployed: Collection[str] | None = None, are_released: bool = False) -> list[Target]:
    """Return the published TCP ports of all services, on each node that should serve them.

    A deploy asks the port of a database only if this is among its `deployed` services.
    """
    targets = []
    for service in swarm.services:
        name = service["Spec"]["Name"]
        connected = tested_ports(service, asks_lowest=True)
        ports = tested_ports(service, asks_lowest=True, connects=False)[:MAX_RELEASED_PORTS] if are_released else connected[:MAX_PORTS]
        for port in ports:
            if deployed is not None and name not in deployed and port["TargetPort"] in DATABASE_PORTS:
                continue
            subject = port_subject(name, port)
            by_sockets = [] if port in connected else [_known(subject, UNSENT, "a connection without a login counts against its client")]
            targets += _without_tasks(swarm, service, subject) or by_sockets or _published(swarm, service, port, subject)
    return targets


def check_targets(swarm: Swarm, checks: Mapping[str, Check]) -> list[Target]:
    """Return the requests for the checks of services."""
    services = {service["Spec"]["Name"]: service for service in swarm.services}
    targets = []
    for name, check in checks.items():
        subject = Answer(name, check.service)
        service = services.get(check.service)
        if service is None:
            targets.append(_known(subject, STOPPED, f"the swarm has no service {check.service}"))
        else:
            targets += _without_tasks(swarm, service, subject) or _checked(swarm, service, check.port, subject)
    return targets


def failing_task(swarm: Swarm, service: Document, answers: Sequence[Answer]) -> Document:
    """Return the task whose log can explain the failed answers of a service; {} if it has none."""
    nodes = {answer.node_id for answer in answers if answer.service == service["Spec"]["Name"]}
    running = running_tasks(swarm, service)
    on_these_nodes = [task for task in running if task["NodeID"] in nodes]
    return next(iter(on_these_nodes or running), {})


def _known(subject: Answer, state: str, detail: str) -> Target:
    return Target(replace(subject, state=state, detail=detail))


def _on_node(subject: Answer, node: TargetNode, sender: str) -> Answer:
    return replace(subject, node=node.name, node_id=node.id, sender=sender)


def _placed_tasks(swarm: Swarm, service: Document) -> list[Document]:
    """Return the tasks on nodes that are ready. One on a lost node keeps its last state."""
    placed = []
    for task in swarm.tasks.get(service["ID"], ()):
        node = swarm.nodes.get(task.get("NodeID", ""))
        if node and node.ready:
            placed.append(task)
    return placed


def running_tasks(swarm: Swarm, service: Document) -> list[Document]:
    return list(filter(_runs, _placed_tasks(swarm, service)))


def _runs(task: Document) -> bool:
    return bool(task["Status"]["State"] == "running")


def _without_tasks(swarm: Swarm, service: Document, subject: Answer) -> list[Target]:
    """Return the answer of a service that has no task to ask; nothing if it has one."""
    spec = service["Spec"]
    mode = spec.get("Mode") or {}
    if "ReplicatedJob" in mode or "GlobalJob" in mode:
        return [_known(subject, STOPPED, "the service is a job")]
    if dig(mode, ("Replicated", "Replicas")) == 0:
        return [_known(subject, STOPPED, "the service has 0 replicas")]
    if spec["Name"] in swarm.drained and spec["Name"] not in swarm.answered:
        return [_known(subject, STOPPED, "its nodes are drained")]
    placed = _placed_tasks(swarm, service)
    if any(map(_runs, placed)):
        return []
    if swarm.pending_is_planned and not placed:
        return [_known(subject, STOPPED, "no node can run the service")]
    may_end = dig(spec, ("TaskTemplate", "RestartPolicy", "Condition")) == "none"
    awaits_a_node = "Global" in mode and spec["Name"] not in swarm.answered
    if not swarm.tasks.get(service["ID"]) and (may_end or awaits_a_node):
        return [_known(subject, STOPPED, "the service has no task")]
    return [_known(subject, FAILED, "no task of the service runs")]


def _checked(swarm: Swarm, service: Document, number: int, subject: Answer) -> list[Target]:
    """Return the requests for a check, whose port is a published one or that of the container."""
    for key in ("PublishedPort", "TargetPort"):
        for port in tcp_endpoints(service):
            if port.get(key) == number:
                return _published(swarm, service, port, subject)
    for port in dig(service, ("PreviousSpec", "EndpointSpec", "Ports")) or ():
        if port.get("PublishedPort") == number and port["TargetPort"] != number:
            return [_known(subject, UNSENT, "the service no longer publishes this port")]
    return _unpublished(swarm, service, number, subject)


def _published(swarm: Swarm, service: Document, port: Document, subject: Answer) -> list[Target]:
    if port.get("PublishMode") == "host":
        return _in_host_mode(swarm, service, port, subject)
    tasks = len(running_tasks(swarm, service))
    # the routing mesh of a node takes the tasks in turn
    repeats = min(tasks, MAX_REPEATS) if tasks > 1 else 0
    targets = []
    for node in swarm.nodes.values():
        answer = _on_node(subject, node, swarm.manager_id)
        if not node.ready:
            targets.append(_known(answer, DOWN, "the node is down"))
        elif ":" in node.address or not node.linux:
            # before Engine 29.8, the routing mesh does not serve IPv6
            targets.append(_known(answer, UNSENT, "the test of the routing mesh needs Linux and IPv4"))
        else:
            targets.append(Target(answer, node.address, port.get("PublishedPort") or 0, repeats=repeats))
    return targets


def _in_host_mode(swarm: Swarm, service: Document, port: Document, subject: Answer) -> list[Target]:
    targets = []
    for task in _placed_tasks(swarm, service):
        node = swarm.nodes[task["NodeID"]]
        answer = _on_node(subject, node, swarm.manager_id)
        number = port.get("PublishedPort") or _chosen_port(task, port["TargetPort"])
        if _runs(task) and number:
            targets.append(Target(answer, node.address, number))
        else:
            targets.append(_known(answer, FAILED, "its task does not run"))
    return targets


def _chosen_port(task: Document, target_port: int) -> int:
    """Return the port that the node has chosen for a task, or 0."""
    for port in dig(task, ("Status", "PortStatus", "Ports")) or ():
        if port.get("TargetPort") == target_port and port.get("Protocol") == "tcp":
            return int(port.get("PublishedPort") or 0)
    return 0


def _unpublished(swarm: Swarm, service: Document, number: int, subject: Answer) -> list[Target]:
    """Return one request for each task. A node has an overlay network only while it runs a task on it."""
    tasks = sorted(running_tasks(swarm, service), key=lambda task: task["NodeID"])
    targets = []
    for task in tasks:
        node = swarm.nodes[task["NodeID"]]
        answer = _on_node(subject, node, swarm.manager_id)
        addresses = overlay_addresses(task)
        local = [network for network in addresses if network in swarm.local_networks]
        if local:
            targets.append(Target(answer, addresses[local[0]], number, local[0]))
        elif addresses:
            network = min(addresses)
            targets.append(Target(replace(answer, sender=tasks[0]["NodeID"]), addresses[network], number, network))
        elif _uses_host_network(task):
            targets.append(Target(answer, node.address, number))
        else:
            return [_known(subject, FAILED, "the service neither publishes this port nor has an overlay network")]
    return targets


def overlay_addresses(task: Document) -> dict[str, str]:
    """Return the address of a task on each overlay network but ingress, by the ID of the network."""
    addresses = {}
    for attachment in task.get("NetworksAttachments") or ():
        network = attachment["Network"]
        if dig(network, ("DriverState", "Name")) != "overlay" or dig(network, ("Spec", "Ingress")):
            continue
        if attachment.get("Addresses"):
            addresses[network["ID"]] = attachment["Addresses"][0].partition("/")[0]
    return addresses


def _uses_host_network(task: Document) -> bool:
    attachments = task.get("NetworksAttachments") or ()
    return any(dig(attachment, ("Network", "Spec", "Name")) == "host" for attachment in attachments)
