# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes what runs in the swarm before a node goes away, and names what is missing afterwards. The host of the node stores the note."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from .._core.item import Item
from .._core.table import Document
from .._nodes.model import hostname, ready, takes_tasks
from .._services.convergence import progress
from .data import REMOVAL, Away, is_waiting, needed_hold
from .drain import effects
from .move import replicas
from .workload import Service


def note_services(nodes: Sequence[Item], services: Sequence[Service], away: Away) -> dict[str, Any]:
    """For each service by ID: its running `tasks`, how many are `waiting` for each node that goes, and the nodes with its `data`.

    Docker does not replace a task whose restart condition is none. The plan says so, and the note leaves it out.
    """
    names = {node.id: hostname(node) for node in nodes}
    waiting = {each.service.id: Counter(each.waiting) for each in effects(nodes, services, away)}
    notes = {}
    for service in (each for each in services if each.template("RestartPolicy", "Condition") != "none"):
        own, tasks = dict(waiting.get(service.id) or {}), len(service.tasks)
        hold = needed_hold(service, nodes, away)
        # the tasks above the limit of a hold start only after the release
        held = min(tasks, sum(hold.tasks.values())) if hold else tasks
        data = {str(task["NodeID"]): names.get(task["NodeID"], "") for task in service.tasks if service.data}
        if tasks:
            notes[service.id] = {"tasks": tasks, "held": held, "waiting": own, "data": data}
    return notes


def note_remaining(nodes: Sequence[Item], services: Sequence[Service], removed: Collection[str]) -> dict[str, Any]:
    """The note of what must run when these nodes (IDs) have gone for good. The plan has named the rest."""
    remaining = {}
    for service, noted in note_services(nodes, services, dict.fromkeys(removed, REMOVAL)).items():
        tasks = noted["tasks"] - sum(noted["waiting"].values())
        data = {node: name for node, name in noted["data"].items() if node not in removed}
        remaining[service] = {"tasks": tasks, "held": tasks, "waiting": {}, "data": data}
    return remaining


def published_ports(services: Sequence[Service]) -> list[int]:
    """The TCP ports in the routing mesh, of the services that a note has."""
    noted = [each for each in services if each.template("RestartPolicy", "Condition") != "none"]
    ports = [port for each in noted for port in (each.document.get("Endpoint") or {}).get("Ports") or ()]
    return sorted(int(each["PublishedPort"]) for each in ports if (each.get("PublishMode"), each["Protocol"]) == ("ingress", "tcp"))


def missing_services(
    notes: Sequence[Mapping[str, Document]], nodes: Sequence[Item], services: Sequence[Service], back: Collection[str], clock: float | None
) -> dict[str, str]:
    """What is worse than in the notes, by service ID. Tasks can still wait for a node that is out of service, unless it is `back`.

    A service that the user has removed or scaled down meanwhile is not missing. A task counts after the monitor time of its service.
    """
    out = {node.id for node in nodes if node.id not in back and (not ready(node) or node.values["availability"] == "drain")}
    found = {}
    for service in services:
        running = len(service.tasks) - progress(service.document, service.tasks, {}, clock=clock).monitored
        texts = [text for note in notes if service.id in note for text in _missing(note[service.id], service, running, nodes, out)]
        if is_waiting(service) and all(takes_tasks(node) or node.id in back for node in nodes if node.id in service.held):
            texts.append(f"does not run on all nodes that have its {service.data_names}")
        if texts:
            found[service.id] = f"service {service.name} {texts[0]}"
    return found


def _missing(noted: Document, service: Service, running: int, nodes: Sequence[Item], out: Collection[str]) -> Iterator[str]:
    excused = {node: count for node, count in noted["waiting"].items() if node in out}
    before = min(noted["tasks"], replicas(service.spec)) if service.replicated else noted["tasks"]
    expected = min(before - sum(excused.values()), noted["held"] if service.held else before)
    if running < expected:
        yield f"runs {running} of {expected} tasks"
    # a node that has joined again has another ID
    used = {str(task["NodeID"]) for task in service.tasks}
    names = {hostname(node) for node in nodes if node.id in used}
    known = {node.id for node in nodes if ready(node)}
    left = [name for node, name in noted["data"].items() if node not in {*used, *excused} and (node in known or name not in names)]
    if left and before == noted["tasks"] and service.data:
        yield f"does not run on {', '.join(left)}, which has the data of its {service.data_names}"
