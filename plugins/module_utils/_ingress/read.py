# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the ingress network and the services that publish ports through it from a manager."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._engine.client import Engine
from .._networks.model import Networks, read_network
from .._networks.read_overlays import read_endpoints
from .._nodes.model import hostname, paused, ready
from .._nodes.read import HELD_STATES, list_nodes
from .._services.convergence import ingress_networks, progress, tasks_by_service, tasks_on_paused_nodes
from .._services.model import is_job
from .plan import Ingress, read_publisher

Document = Mapping[str, Any]


def read_ingress(engine: Engine) -> Ingress:
    """The ingress network and the services with published or suspended ports.

    The Engine lists a removed network for some more seconds (4 to 5 seen on the lab). So the newest one is the current one.
    """
    items = [read_network(document) for document in engine.get("/networks") or ()]
    networks = sorted((item for item in items if item.document.get("Ingress")), key=lambda item: str(item.document.get("Created")))
    others = tuple(item for item in items if not item.document.get("Ingress"))
    services = [read_publisher(document) for document in engine.get("/services", {"status": "true"}) or ()]
    publishers = [service for service in services if service.values["publish"] or service.values["suspended"]]
    publishers.sort(key=lambda service: service.name)
    return Ingress(networks[-1] if networks else None, Networks(others), tuple(publishers), tuple(each.id for each in networks[:-1]))


def read_ingress_users(engine: Engine, current: Ingress) -> Ingress:
    """Add what is only needed for a change: the nodes, the tasks on the network, and the progress of its services."""
    listed = list_nodes(engine)
    hostnames = {node.id: hostname(node) for node in listed}
    ready_nodes = {node.id for node in listed if ready(node)}
    tasks: Sequence[Document] = engine.get("/tasks") or ()
    names = {service.id: service.name for service in current.services}
    mesh = current.network.id if current.network else ""
    users = [
        f"{names.get(str(task['ServiceID']), task['ServiceID'])} on {hostnames[task['NodeID']]} ({task['Status']['State']})"
        for task in tasks
        if mesh in ingress_networks(task) and task["Status"]["State"] in HELD_STATES and task.get("NodeID") in ready_nodes
    ]
    by_service = tasks_by_service(tasks)
    paused_nodes = frozenset(node.id for node in listed if paused(node))
    documents = {service.id: service.document for service in current.services}
    stuck = {
        (hostnames[str(task["NodeID"])], names.get(str(task["ServiceID"]), str(task["ServiceID"])))
        for task in tasks
        if mesh in ingress_networks(task)
        and tasks_on_paused_nodes(documents.get(str(task["ServiceID"])) or _mode_of(task), [task], paused_nodes)
    }
    services = [service for service in current.services if not is_job(service.document)]
    progresses = tuple(progress(each.document, by_service.get(each.id, []), hostnames, mesh, paused=paused_nodes) for each in services)
    return replace(
        current, nodes=listed, users=tuple(sorted(users) or _endpoints(engine, mesh)), stuck=tuple(sorted(stuck)), progress=progresses
    )


def _mode_of(task: Document) -> Document:
    """The mode of a service that publishes no ports any more, from one of its old tasks. Tasks of global services have no slot."""
    return {"Spec": {"Mode": {} if task.get("Slot") else {"Global": {}}}}


def _endpoints(engine: Engine, network: str) -> list[str]:
    """The services with an endpoint on a network on any node.

    The endpoint of a task exists for a moment after the end of the task (moby daemon/monitor.go: SetStopped, then Cleanup).
    """
    found = read_endpoints(engine, network) if network else {}
    if found.get("ServicesUnknown"):
        return ["unknown (the Engine cannot list the endpoints)"]
    services = found.get("Services") or {}
    return [f"{name} (endpoint)" for name, service in sorted(services.items()) if name and (service or {}).get("Tasks")]
