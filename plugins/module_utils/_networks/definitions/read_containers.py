# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads which standalone containers are on which networks, from the containers of this host and the tasks of the swarm."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import node_name
from ..._cluster.nodes.read import list_nodes
from .model import SHORT_ID, TASK_LABEL
from .read_overlays import attachments, container_name


def _container_id(attachment: Document) -> str:
    return str(attachment["Spec"]["NetworkAttachmentSpec"].get("ContainerID") or "")


def show_attachments(engine: Engine) -> list[dict[str, str]]:
    """Return the attachments as return values of `cluster_info`."""
    shown = []
    for task in attachments(engine):
        for attachment in task.get("NetworksAttachments") or ():
            addresses = attachment.get("Addresses") or [""]
            shown.append(
                {
                    "container_id": _container_id(task),
                    "node_id": str(task.get("NodeID") or ""),
                    "network": str(attachment["Network"]["Spec"]["Name"]),
                    "address": str(addresses[0]).partition("/")[0],
                }
            )
    return shown


def attached_containers(engine: Engine, ignored: Collection[str] = ()) -> dict[str, tuple[str, ...]]:
    """Return the standalone containers on each network, by network ID: those of this host, and those of other nodes on swarm-wide networks.

    A manager only knows the names of its own containers. Others are shown by their ID. `ignored` has the IDs of containers.
    """
    local = [
        container
        for container in engine.get("/containers/json", {"all": "true"}) or ()
        if TASK_LABEL not in (container.get("Labels") or {}) and container["Id"] not in ignored
    ]
    users: dict[str, set[str]] = {}
    names = {str(container["Id"]): container_name(container) for container in local}
    for container in local:
        for network in network_ids(container):
            users.setdefault(network, set()).add(names[str(container["Id"])])
    remote = [task for task in attachments(engine) if _container_id(task) not in (*names, *ignored)]
    node_names = {node.id: node_name(node) for node in list_nodes(engine)} if remote else {}
    for task in remote:
        node = str(task.get("NodeID") or "")
        user = f"{_container_id(task)[:SHORT_ID]} on {node_names.get(node, node)}"
        for attachment in task.get("NetworksAttachments") or ():
            users.setdefault(str(attachment["Network"]["ID"]), set()).add(user)
    return {network: tuple(sorted(found)) for network, found in users.items()}


def standalone_ids(engine: Engine) -> dict[str, str]:
    """Return the IDs of the standalone containers of this host by name. A manager knows those of other hosts only by their ID."""
    listed = engine.get("/containers/json", {"all": "true"}) or ()
    return {container_name(container): str(container["Id"]) for container in listed if TASK_LABEL not in (container.get("Labels") or {})}


def without_automatic_addresses(container: Document) -> Document:
    """Return a container (GET /containers/ID/json) without the addresses that Docker has chosen.

    The Engine shows them in the same place as requested addresses, at once or after a restart of the container (moby
    daemon/container_operations.go: operIPAM). Only its own file, which only root can read, has the difference. If the file cannot be
    read, all addresses count as requested.
    """
    try:
        config = json.loads((Path(str(container.get("ResolvConfPath") or "/")).parent / "config.v2.json").read_text())
    except (OSError, ValueError):
        return container
    settings: Mapping[str, Any] = container.get("NetworkSettings") or {}
    stored = (config.get("NetworkSettings") or {}).get("Networks") or {}
    networks = dict(settings.get("Networks") or {})
    for name, endpoint in stored.items():
        if name not in networks or not endpoint:
            continue
        if endpoint.get("IPAMOperational"):
            networks[name] = {**networks[name], "IPAMConfig": None}
        # in the same way, only the file shows which MAC addresses were requested
        if endpoint.get("DesiredMacAddress"):
            networks[name] = {**networks[name], "DesiredMacAddress": endpoint["DesiredMacAddress"]}
    return {**container, "NetworkSettings": {**settings, "Networks": networks}}


def network_ids(container: Document) -> list[str]:
    """Return the IDs of the networks of a container, from an entry of GET /containers/json."""
    networks = ((container.get("NetworkSettings") or {}).get("Networks") or {}).values()
    return [str((endpoint or {}).get("NetworkID") or "") for endpoint in networks]
