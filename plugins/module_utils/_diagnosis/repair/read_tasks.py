# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits until a diagnosis can judge repairs. Until then, tests fail, and good repairs would be reverted."""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence

from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._cluster.membership.model import instant
from ..._cluster.nodes.model import is_stale
from ..._cluster.nodes.read import list_nodes
from ..evidence.cluster import SETTLED_SECONDS, WAITING_SECONDS

SECONDS = 90.0


def wait_for_tasks(engine: Engine, removed: Sequence[str]) -> list[str]:
    """Wait for the tasks, and return what is still not stable at the deadline."""

    def look() -> list[str]:
        nodes = list_nodes(engine)
        stale = {node.id for node in nodes if is_stale(node)}
        live = [node.document for node in nodes if node.id not in stale]
        tasks = [task for task in engine.get("/tasks") or () if task.get("NodeID") not in stale]
        return [*unstable(live, tasks, removed, time.time())]

    return look_until(look, lambda left: not left, SECONDS)


def unstable(nodes: Sequence[Document], tasks: Sequence[Document], removed: Sequence[str], clock: float) -> Iterator[str]:
    """Yield the nodes and tasks to wait for.

    The diagnosis trusts a task after some seconds, and compares the IPsec of a new one even later.
    """
    yield from (f"node {node['ID']} is {node['Status']['State']}" for node in nodes if node["Status"]["State"] != "ready")
    for task in tasks:
        status, state, desired = task["Status"], task["Status"]["State"], task["DesiredState"]
        age = clock - (instant(status.get("Timestamp") or "") or 0.0)
        # a node that is back still runs tasks that other nodes have replaced
        if desired != "complete" and (state == "running") != (desired in ("ready", "running")):
            yield f"task {task['ID']} is {state}, not {desired}"
        elif desired == "running" and (status.get("ContainerStatus") or {}).get("ContainerID", "").startswith(tuple(removed)):
            yield f"task {task['ID']} is not replaced yet"
        elif desired == "running" and age <= (SETTLED_SECONDS if removed else WAITING_SECONDS):
            yield f"task {task['ID']} is new"
