# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reservations of completed tasks, which the managers still count before Engine 29.6.

At each election and each update of a node, the leader adds them up, and stops the tasks that no longer fit
(swarmkit: ConstraintEnforcer). Docker keeps these tasks until their job is removed.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from ..._base.core.item import Item
from ..._base.core.table import Document, dig
from ..._cluster.nodes.model import node_name
from .entries import counts_completed_tasks

RESOURCES = {"MemoryBytes": "memory", "NanoCPUs": "CPUs"}
COUNTED_STATES = ("ready", "running", "complete")


@dataclass(frozen=True)
class Leftover:
    """What the completed tasks of `jobs` reserve on a node, and what all its tasks do, in percent."""

    node: str
    resource: str
    jobs: Sequence[str]
    percent: int
    total_percent: int


def leftovers(nodes: Sequence[Item], tasks: Sequence[Document], specs: Mapping[str, Document]) -> Iterator[Leftover]:
    """Find the resources of each node that completed tasks still reserve. `specs` are by service ID."""
    if not counts_completed_tasks(nodes):
        return
    by_node: dict[str, list[Document]] = {}
    for task in tasks:
        if task.get("DesiredState") in COUNTED_STATES and task.get("ServiceID") in specs:
            by_node.setdefault(task.get("NodeID", ""), []).append(task)
    for node in nodes:
        for key, resource in RESOURCES.items():
            counted = [task for task in by_node.get(node.id, ()) if _reserved(task, key)]
            ended = [task for task in counted if task["DesiredState"] == task["Status"]["State"] == "complete"]
            size = dig(node.document, ("Description", "Resources", key))
            if ended and size:
                jobs = sorted({specs[task["ServiceID"]]["Name"] for task in ended})
                percent = 100 * sum(_reserved(task, key) for task in ended) // size
                total = 100 * sum(_reserved(task, key) for task in counted) // size
                yield Leftover(node_name(node), resource, jobs, percent, total)


def _reserved(task: Document, key: str) -> int:
    return int(dig(task, ("Spec", "Resources", "Reservations", key)) or 0)
