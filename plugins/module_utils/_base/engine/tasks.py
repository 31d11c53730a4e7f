# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists the tasks of many services or nodes with one call."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from ..core.table import Document
from .client import Engine

LONGEST_FILTER = 50
"""The Engine asks the leader about each ID of a filter in turn, within 20 s in all (moby daemon/cluster/tasks.go)."""
FIELDS = {"service": "ServiceID", "node": "NodeID"}


def list_tasks(engine: Engine, kind: str, ids: Sequence[str]) -> list[Document]:
    """Return the tasks of these IDs, whose `kind` is service or node."""
    if not ids:
        return []
    if len(ids) <= LONGEST_FILTER:
        return list(engine.get("/tasks", {"filters": {kind: list(ids)}}) or ())
    wanted = set(ids)
    return [task for task in engine.get("/tasks") or () if task.get(FIELDS[kind]) in wanted]


def down_nodes(nodes: Iterable[Document]) -> list[str]:
    """Return the IDs of the nodes in GET /nodes that are down."""
    return [node["ID"] for node in nodes if node["Status"]["State"] == "down"]


def without_lost_tasks(services: Iterable[Document], lost: Iterable[Document]) -> list[Document]:
    """Return the services with a ServiceStatus in which the `lost` tasks do not run.

    For a day, Docker counts the last tasks of a node that is down as running, and shows numbers such as 5/3.
    """
    counts = Counter(task.get("ServiceID") for task in lost if task["Status"]["State"] == "running")
    corrected: list[Document] = []
    for service in services:
        status = service.get("ServiceStatus") or {}
        running = max(0, status.get("RunningTasks", 0) - counts[service["ID"]])
        corrected.append({**service, "ServiceStatus": {**status, "RunningTasks": running}})
    return corrected
