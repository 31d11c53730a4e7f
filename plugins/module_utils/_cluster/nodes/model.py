# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node of the swarm, and what a manager can change about it (GET /nodes, POST /nodes/{id}/update)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.engine_changes import EngineVersion
from ..._base.core.item import OUR_LABELS, Item
from ..._base.core.node_names import with_hostname
from ..._base.core.plan import Problem
from ..._base.core.table import Document, Row, Table, dig, read
from ..._base.core.values import LABELS, choice
from ..._base.core.wording import list_names
from .stale import stale_name, without_stale

Nodes = tuple[Item, ...]

NODE: Table = (
    Row("role", "Spec/Role", choice("worker", "manager"), absent="worker"),
    Row("availability", "Spec/Availability", choice("active", "pause", "drain"), absent="active"),
    Row("labels", "Spec/Labels", LABELS, absent={}),
)
DATA_LABELS = OUR_LABELS + "pinned."
"""The prefix of the labels that say which pinned services have their data on a node. The module `services` manages them."""
INVENTORY_NAME = "InventoryName"
"""The key that `list_nodes` adds to the document of a node."""
SUCCESSOR = "Successor"
"""The key that `list_nodes` adds to the document of a stale node."""
REJOINED_AS = "RejoinedAs"
"""The key that `list_nodes` adds to the document of a stale node whose successor is the same host."""
WINDOWS = "windows"
WINDOWS_REASON = "it is a Windows node, and the tests run only on Linux"


def read_node(document: Mapping[str, Any]) -> Item:
    """Return a node from an entry of GET /nodes. Its name is its ID, since hostnames are not unique."""
    return Item(
        name=str(document["ID"]),
        values=read(NODE, document),
        id=str(document["ID"]),
        version=int(document["Version"]["Index"]),
        document=document,
    )


def engine_of(node: Item) -> EngineVersion:
    return EngineVersion.parse(dig(node.document, ("Description", "Engine", "EngineVersion")))


def hostname(node: Item) -> str:
    """Return the hostname of the node, or its ID if the hostname is unknown."""
    return str((node.document.get("Description") or {}).get("Hostname") or node.id)


def is_stale(node: Item) -> bool:
    """Return whether the node is down, and a ready one has taken its place."""
    return SUCCESSOR in node.document


def has_rejoined(node: Item) -> bool:
    """Return whether the host of this node has joined again as another one. Any other stale node can be a machine that is off."""
    return REJOINED_AS in node.document


def current_nodes(ids: Collection[str | None], nodes: Sequence[Item]) -> list[Item]:
    """Return the nodes with these IDs, and for a host that has joined again its new one. It keeps the data that it had."""
    current = {node.document.get(REJOINED_AS, node.id) for node in nodes if node.id in ids}
    return [node for node in nodes if node.id in current]


def as_one_machine(nodes: Sequence[Item]) -> Sequence[Item]:
    """Return only the live node if all others are its stale ones, as those that match a hostname can be. Otherwise return all."""
    live = [node for node in nodes if not is_stale(node)]
    machines = {node.document.get(SUCCESSOR, node.id) for node in nodes}
    return live if live and len(machines) == 1 else nodes


def node_name(node: Item) -> str:
    """Return what messages call the node: its name in the inventory, or else its hostname. A stale one has its ID."""
    if is_stale(node):
        return stale_name(hostname(node), node.id)
    return str(node.document.get(INVENTORY_NAME) or hostname(node))


def name_and_hostname(node: Item) -> str:
    """Return the name of the node for a message whose fix needs its hostname."""
    if is_stale(node):
        return node_name(node)
    return with_hostname(node_name(node), hostname(node))


def platform(node: Item) -> str:
    """Return the operating system of the node, "linux" or "windows"."""
    return str(((node.document.get("Description") or {}).get("Platform") or {}).get("OS") or "")


def reachable(node: Item) -> bool:
    """Return whether the node is a manager that the others reach."""
    return (node.document.get("ManagerStatus") or {}).get("Reachability") == "reachable"


def leader(node: Item) -> bool:
    """Return whether the node is the leader of the managers."""
    return bool((node.document.get("ManagerStatus") or {}).get("Leader"))


def manager(node: Item) -> bool:
    """Return whether the node is a member of the Raft group. A manager stays one for some seconds after its demotion."""
    return bool(node.document.get("ManagerStatus"))


def running_tasks(node: Item) -> int:
    """Return the number of tasks on the node. Only `list_nodes_with_tasks` counts them."""
    return int(node.document.get("RunningTasks") or 0)


def ready(node: Item) -> bool:
    """Return whether the Engine of the node is connected to the managers."""
    return (node.document.get("Status") or {}).get("State") == "ready"


def takes_tasks(node: Item) -> bool:
    """Return whether the swarm can start tasks on the node."""
    return ready(node) and node.values["availability"] == "active"


def paused(node: Item) -> bool:
    """Return whether the node keeps its tasks and gets no new ones."""
    return ready(node) and bool(node.values["availability"] == "pause")


def held_by_paused(where: str, held: Sequence[tuple[str, str]]) -> Problem:
    """Return the problem that paused nodes run tasks on a network that must be recreated.

    `held` has the hostname and the service of each task.

    An update of a global service does not replace its tasks on paused nodes.
    """
    nodes = sorted({node for node, _service in held})
    services = sorted({service for _node, service in held})
    if len(nodes) == 1:
        subject = f"node {nodes[0]} is paused and runs"
        fix = "activate or drain the node, and run again"
    else:
        subject = f"nodes {', '.join(nodes)} are paused and run"
        fix = "activate or drain the nodes, and run again"
    return Problem(where, f"{subject} tasks of global services on it ({', '.join(services)}), which no update replaces there", fix)


def describe_tasks(tasks: Iterable[Document], services: Mapping[str, str], nodes: Mapping[str, str]) -> str:
    """Return a text such as "web.2 on node3 (running)". `services` and `nodes` have the names by ID."""
    described = []
    for task in tasks:
        service = services.get(task["ServiceID"], f"removed service {task['ServiceID']}")
        name = f"{service}.{task['Slot']}" if task.get("Slot") else service
        node = f"on {nodes.get(task['NodeID'], 'a removed node')}" if task.get("NodeID") else "without a node"
        state = ": ".join(filter(None, (task["Status"]["State"], task["Status"].get("Err"))))
        described.append(f"{name} {node} ({state})")
    return list_names(sorted(described))


def untested_nodes(nodes: Iterable[Mapping[str, Any]], tested: Iterable[str]) -> list[dict[str, str]]:
    """Return the nodes of `cluster_info` whose ID is not in `tested`, each with the reason. A stale one needs no test.

    The modules do not run on Windows nodes, and these cannot take part in an encrypted network.
    """
    ids = set(tested)
    untested = []
    for node in sorted(without_stale(list(nodes)), key=lambda node: str(node["hostname"])):
        if node["id"] not in ids:
            reason = WINDOWS_REASON if node.get("os") == WINDOWS else "no host of this run is this node"
            untested.append({"node": str(node["hostname"]), "os": str(node.get("os") or ""), "reason": reason})
    return untested
