# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""For a day, Docker counts the last tasks of a node that is down as running, and shows numbers such as 5/3."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from ..._base.core.table import Document


def down_nodes(nodes: Iterable[Document]) -> list[str]:
    """Return the IDs of the nodes in GET /nodes that are down."""
    return [node["ID"] for node in nodes if node["Status"]["State"] == "down"]


def without_lost_tasks(services: Iterable[Document], lost: Iterable[Document]) -> list[Document]:
    """Return the services with a ServiceStatus in which the `lost` tasks do not run."""
    counts = Counter(task.get("ServiceID") for task in lost if task["Status"]["State"] == "running")
    corrected: list[Document] = []
    for service in services:
        status = service.get("ServiceStatus") or {}
        running = max(0, status.get("RunningTasks", 0) - counts[service["ID"]])
        corrected.append({**service, "ServiceStatus": {**status, "RunningTasks": running}})
    return corrected
