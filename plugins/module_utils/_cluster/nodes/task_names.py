# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a wait names the tasks that occupy nodes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..._base.core.table import Document
from ..._base.core.wording import list_names


def describe_tasks(tasks: Iterable[Document], services: Mapping[str, str], nodes: Mapping[str, str]) -> str:
    """Return a text such as "web.2 on node3 (running)". `services` and `nodes` have the names by ID."""
    described = []
    for task in tasks:
        service = services.get(task["ServiceID"], f"removed service {task['ServiceID']}")
        name = f"{service}.{task['Slot']}" if task.get("Slot") else service
        node = f"on {nodes.get(task['NodeID'], 'a removed node')}" if task.get("NodeID") else "without a node"
        described.append(f"{name} {node} ({task['Status']['State']})")
    return list_names(sorted(described))
