# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the ingress network and the services that publish ports through it from a manager."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import node_name, paused, ready
from ..._cluster.nodes.read import HELD_STATES, list_nodes
from ..._networks.definitions.model import Networks, read_network
from ..._networks.definitions.pools import read_default_pools
from ..._networks.definitions.read_overlays import ATTACHMENTS, read_endpoints
from ..._networks.definitions.traits import networks_of
from ..._services.progress.convergence import progress, tasks_on_paused_nodes
from ..._services.spec.model import is_job
from ..._services.spec.tasks import ingress_networks, tasks_by_service
from .model import Bypass, Ingress
from .names import LABEL
from .plan import read_publisher


def read_ingress(engine: Engine) -> Ingress:
    """Return the ingress network and the services with published or suspended ports.

    The Engine lists a removed network for some more seconds (4 to 5 seen on the lab). So the newest one is the current one.
    """
    items = [read_network(document) for document in engine.get("/networks") or ()]
    networks = sorted((item for item in items if item.document.get("Ingress")), key=lambda item: str(item.document.get("Created")))
    others = tuple(item for item in items if not item.document.get("Ingress"))
    services = [read_publisher(document) for document in engine.get("/services", {"status": "true"}) or ()]
    publishers = [service for service in services if service.values["publish"] or service.values["suspended"]]
    publishers.sort(key=lambda service: service.name)
    temporary = {item.id: item for item in others if LABEL in (item.document.get("Labels") or {})}
    connected = []
    for service in services:
        if any(network["Target"] in temporary for network in networks_of(service.document["Spec"])):
            connected.append(service)
    bypass = Bypass(tuple(temporary.values()), tuple(connected))
    old_ids = tuple(network.id for network in networks[:-1])
    return Ingress(networks[-1] if networks else None, Networks(others), tuple(publishers), old_ids, bypass=bypass)


def read_ingress_users(engine: Engine, current: Ingress) -> Ingress:
    """Add what is only needed for a change: the nodes, the tasks on the network, and the progress of its services."""
    listed = list_nodes(engine)
    node_names = {node.id: node_name(node) for node in listed}
    ready_nodes = {node.id for node in listed if ready(node)}
    tasks: Sequence[Document] = engine.get("/tasks") or ()
    names = {service.id: service.name for service in current.services}
    mesh = current.network.id if current.network else ""
    users = [
        f"{names.get(str(task['ServiceID']), task['ServiceID'])} on {node_names[task['NodeID']]} ({task['Status']['State']})"
        for task in tasks
        if mesh in ingress_networks(task) and task["Status"]["State"] in HELD_STATES and task.get("NodeID") in ready_nodes
    ]
    by_service = tasks_by_service(tasks)
    paused_nodes = frozenset(node.id for node in listed if paused(node))
    documents = {service.id: service.document for service in current.services}
    stuck = {
        (node_names[str(task["NodeID"])], names.get(str(task["ServiceID"]), str(task["ServiceID"])))
        for task in tasks
        if mesh in ingress_networks(task)
        and tasks_on_paused_nodes(documents.get(str(task["ServiceID"])) or _mode_of(task), [task], paused_nodes)
    }
    services = [service for service in current.all_services if not is_job(service.document)]
    progresses = tuple(
        progress(service.document, by_service.get(service.id, []), node_names, mesh, paused=paused_nodes) for service in services
    )
    return replace(
        current, nodes=listed, users=tuple(sorted(users) or _endpoints(engine, mesh)), stuck=tuple(sorted(stuck)), progress=progresses
    )


def read_bypass(engine: Engine, current: Ingress) -> Ingress:
    """Add what the plan of the bypass needs, to the result of `read_ingress_users`."""
    info = engine.get("/info")
    nftables = str((info.get("FirewallBackend") or {}).get("Driver") or "").startswith("nftables")
    bypass = replace(current.bypass, pools=read_default_pools(info["Swarm"].get("Cluster") or {}), nftables=nftables)
    if not bypass.networks:
        return replace(current, bypass=bypass)
    ids = {network.id for network in bypass.networks}
    node_names = {node.id: node_name(node) for node in current.nodes if ready(node)}
    names = {service.id: service.name for service in current.all_services}

    def held(query: Mapping[str, Any]) -> list[Document]:
        found = []
        for task in engine.get("/tasks", query) or ():
            if task["Status"]["State"] not in HELD_STATES or task.get("NodeID") not in node_names:
                continue
            if any(attachment["Network"]["ID"] in ids for attachment in task.get("NetworksAttachments") or ()):
                found.append(task)
        return found

    tasks = sorted((str(names.get(task["ServiceID"], task["ServiceID"])), node_names[task["NodeID"]]) for task in held({}))
    containers = frozenset(str(task["NodeID"]) for task in held({"filters": ATTACHMENTS}))
    return replace(current, bypass=replace(bypass, containers=containers, tasks=tuple(tasks)))


def _mode_of(task: Document) -> Document:
    """Return the mode of a service that publishes no ports any more, from one of its old tasks. Tasks of global services have no slot."""
    return {"Spec": {"Mode": {} if task.get("Slot") else {"Global": {}}}}


def _endpoints(engine: Engine, network: str) -> list[str]:
    """Return the services with an endpoint on a network on any node.

    The endpoint of a task exists for a moment after the end of the task (moby daemon/monitor.go: SetStopped, then Cleanup).
    """
    found = read_endpoints(engine, network) if network else {}
    if found.get("ServicesUnknown"):
        return ["unknown (the Engine cannot list the endpoints)"]
    services = found.get("Services") or {}
    return [f"{name} (endpoint)" for name, service in sorted(services.items()) if name and (service or {}).get("Tasks")]
