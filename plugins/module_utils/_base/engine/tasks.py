# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists the tasks of many services or nodes with one call."""

from __future__ import annotations

from collections.abc import Sequence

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
