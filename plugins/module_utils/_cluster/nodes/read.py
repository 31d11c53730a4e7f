# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the nodes of the swarm from a manager."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.node_names import Identity, match_names
from ..._base.core.read_inventory import HOSTS
from ..._base.core.table import Document
from ..._base.core.values import host_part
from ..._base.engine.client import Engine
from ..._base.engine.tasks import list_tasks
from ..membership.replaced_managers import replaced_managers
from .model import INVENTORY_NAME, REJOINED_AS, SUCCESSOR, Nodes, describe_tasks, hostname, node_name, read_node, ready
from .stale import MANAGER_ADDRESS, rejoined_nodes, stale_nodes

HELD_STATES = frozenset({"assigned", "accepted", "preparing", "ready", "starting", "running"})
"""The states in which a task occupies its node."""


def list_nodes(engine: Engine) -> Nodes:
    """Return the nodes of the swarm, with their names in the inventory and the successors of stale ones.

    A manager whose address another one has is unreachable, whatever Docker reports.
    """
    documents = engine.get("/nodes") or ()
    replaced = replaced_managers(documents)
    nodes = []
    for document in documents:
        if document["ID"] in replaced:
            document = {**document, "ManagerStatus": {**document["ManagerStatus"], "Reachability": "unreachable"}}
        nodes.append(read_node(document))
    names = match_names(HOSTS, [_identity(node) for node in nodes]) if HOSTS else {}
    shown = [show_node(node) for node in nodes]
    successors = stale_nodes(shown, {host.node_id for host in HOSTS.values()})
    for key, values in ((INVENTORY_NAME, names), (SUCCESSOR, successors), (REJOINED_AS, rejoined_nodes(shown, successors))):
        for index, node in enumerate(nodes):
            if node.id in values:
                nodes[index] = replace(node, document={**node.document, key: values[node.id]})
    return tuple(nodes)


def _identity(node: Item) -> Identity:
    return Identity(node.id, hostname(node), show_node(node)["address"], ready(node))


def list_nodes_with_tasks(engine: Engine, ids: Sequence[str]) -> Nodes:
    """Return the nodes of the swarm. Those in `ids` have the number of their tasks ("RunningTasks"), which needs one more call."""
    listed = list_nodes(engine)
    existing = [node.id for node in listed if node.id in ids]
    if not existing:
        return listed
    held = Counter(str(task["NodeID"]) for task in tasks_on(engine, existing))
    return tuple(replace(node, document={**node.document, "RunningTasks": held[node.id]}) for node in listed)


def tasks_held(engine: Engine, tasks: Sequence[Document]) -> tuple[list[Document], dict[str, str]]:
    """Return those of the tasks that occupy a node, and the names of the nodes by ID. A node that is down never reports their end."""
    held = [task for task in tasks if task["Status"]["State"] in HELD_STATES]
    nodes = {node.id: node_name(node) for node in list_nodes(engine) if ready(node)} if held else {}
    return [task for task in held if task.get("NodeID") in nodes], nodes


def name_tasks(engine: Engine, tasks: Sequence[Document]) -> str:
    """Describe tasks, for a caller that lacks the names of their services and nodes."""
    services = {service["ID"]: service["Spec"]["Name"] for service in engine.get("/services") or ()}
    return describe_tasks(tasks, services, {node.id: node_name(node) for node in list_nodes(engine)})


def tasks_on(engine: Engine, ids: Sequence[str]) -> list[Document]:
    """Return the tasks of services that occupy these nodes. The call fails with HTTP 404 for an unknown node."""
    return [task for task in list_tasks(engine, "node", ids) if task["Status"]["State"] in HELD_STATES and task.get("ServiceID")]


def is_up(node: Item | None) -> bool:
    """Return whether the node exists and is ready."""
    return node is not None and ready(node)


def _address(status: str, raft: str) -> str:
    """Return the address of a node. In its own status, the leader can have the address on which it listens (0.0.0.0)."""
    unspecified = status in ("", "0.0.0.0", "::") or status.startswith("127.")
    return host_part(raft) if unspecified and raft else status


def show_node(node: Item) -> dict[str, Any]:
    """Return a node as the modules return it."""
    document = node.document
    manager: Mapping[str, Any] = document.get("ManagerStatus") or {}
    status: Mapping[str, Any] = document.get("Status") or {}
    shown = {
        "id": node.id,
        "hostname": hostname(node),
        "role": node.values["role"],
        "availability": node.values["availability"],
        "labels": dict(node.values["labels"]),
        "address": _address(str(status.get("Addr") or ""), str(manager.get("Addr") or "")),
        "state": str(status.get("State") or ""),
        "leader": bool(manager.get("Leader")),
        "reachability": str(manager.get("Reachability") or ""),
        "engine_version": str(((document.get("Description") or {}).get("Engine") or {}).get("EngineVersion") or ""),
    }
    advertised = host_part(str(manager.get("Addr") or ""))
    if advertised not in ("", "0.0.0.0", "::", shown["address"]):
        shown[MANAGER_ADDRESS] = advertised
    return shown
