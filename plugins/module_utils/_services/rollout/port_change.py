# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes of published ports. Two faults of Docker are in their way.

An Engine has one load balancer for each service and list of ports (moby libnetwork: serviceKey). That of the new ports cannot add the
virtual IP while an old task has it, so it never starts, and all ports close with the last old task. So the service gets a new virtual IP.

A task whose placement differs from that of its service is not replaced for new ports (swarmkit: IsTaskDirty). So the update is forced.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from ..._base.core.item import Item
from ..._base.core.plan import Call
from ..._base.core.table import Document, Json, dig
from ..spec.model import forced_updates, is_job, with_forced
from ..spec.ports import ranges, read_ports
from ..spec.suspended_ports import has_suspended_ports, mesh_ports
from ..spec.tasks import ingress_networks, moved_tasks
from .service_progress import Progress

OPEN, REFUSED, SILENT = "open", "refused", "silent"
Answers = Mapping[str, Mapping[int, str]]
"""The answer of each port, by the hostname of the node."""


@dataclass(frozen=True)
class PortChange(Call):
    """An update of a service that needs a new virtual IP on the ingress network first."""


def update_call(service: Item, spec: Json, stale: bool = False) -> Call:
    """Return the call that gives a service this spec. If it is `stale`, tasks have other ports than its current spec."""
    before = read_ports(mesh_ports(service.document["Spec"].get("EndpointSpec")))
    after = read_ports(mesh_ports(spec.get("EndpointSpec")))
    changes_ports = before and after and (stale or before != after)
    kind = PortChange if changes_ports and not is_job(service.document) else Call
    return kind("POST", f"/services/{service.id}/update", {"version": service.version}, spec)


def forced(spec: Document) -> Json:
    """Return the spec with one more forced update, so that Docker replaces all tasks."""
    document = {"Spec": spec}
    return dict(with_forced(document, forced_updates(document) + 1)["Spec"])


def for_all_tasks(call: Call, service: Document, found: Sequence[Progress]) -> Call:
    """Return an update of the ports of a service, forced if Docker would skip a task, or has skipped one when they were suspended."""
    skips = any(progress.moved for progress in found if progress.name == service["Spec"]["Name"])
    matters = has_suspended_ports(service["Spec"]) or _ports(call.body) != _ports(service["Spec"])
    return replace(call, body=forced(call.body)) if skips and matters else call


def skipped_tasks(service: Document, tasks: Sequence[Document]) -> list[Document]:
    """Return the running tasks that Docker would not replace for a change of the ports alone."""
    return [] if is_job(service) or has_suspended_ports(service["Spec"]) else moved_tasks(service, tasks)


def has_old_ports(service: Document, task: Document, announced: Collection[str] | None) -> bool:
    """Return whether one of the `skipped_tasks` has missed a change of the ports.

    `announced` are its ports in the gossip, None if unknown.
    """
    spec, previous = service["Spec"], service.get("PreviousSpec")
    if previous and _ports(previous) != _ports(spec):
        return True
    if bool(ingress_networks(task)) != bool(mesh_ports(spec.get("EndpointSpec"))):
        return True
    published = {f"Target: {port['TargetPort']}, Publish: {port.get('PublishedPort')}" for port in mesh_ports(service.get("Endpoint"))}
    return announced is not None and set(announced) != published


def _ports(spec: Document) -> object:
    return read_ports(dig(spec, ("EndpointSpec", "Ports")) or ())


def tcp_ports(service: Document) -> list[int]:
    """Return the TCP ports that a service has on the routing mesh, with those that the swarm has chosen."""
    return sorted(port.published for port in read_ports(mesh_ports(service.get("Endpoint"))) if port.protocol == "tcp" and port.published)


def wrong_answers(before: Answers, after: Answers, published: Collection[int]) -> str:
    """Return what is worse after a change of the ports, or not complete; empty if nothing is. `after` also has the ports that were removed.

    A firewall between the nodes can drop a connection, and a program need not listen on each port. So only a contradiction counts.
    """
    somewhere = {port for answers in after.values() for port, answer in answers.items() if answer == OPEN}
    wrong: dict[str, dict[str, list[int]]] = {"does not answer": {}, "still answers": {}}
    for node, answers in after.items():
        had = {port for port, answer in before.get(node, {}).items() if answer == OPEN}
        own = {port: answer for port, answer in answers.items() if port in published}
        dead = bool(had) and set(own.values()) == {REFUSED}
        lost = []
        for port, answer in own.items():
            was_open = answer != OPEN and port in had
            is_open_elsewhere = answer == REFUSED and port in somewhere
            if dead or was_open or is_open_elsewhere:
                lost.append(port)
        wrong["does not answer"][node] = lost
        wrong["still answers"][node] = [port for port in had if port not in published and answers.get(port) == OPEN]
    texts = []
    for text, by_node in wrong.items():
        nodes = [node for node, ports in by_node.items() if ports]
        if nodes:
            numbers = ranges(port for node in nodes for port in by_node[node])
            texts.append(f"port {numbers} {text} on {' '.join(nodes)}")
    return ", ".join(texts)


def unanswered(after: Answers, published: Collection[int]) -> list[int]:
    """Return the tested ports that answer on no node."""
    tested = {port for answers in after.values() for port in answers if port in published}
    return sorted(port for port in tested if all(answers.get(port) != OPEN for answers in after.values()))
