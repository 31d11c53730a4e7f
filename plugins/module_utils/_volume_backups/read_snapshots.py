# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_snapshots`."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from typing import Any

from .._backup_program.apply_state import Backup
from .._backup_program.snapshots import Snapshot
from .._core.table import Json
from .apply import REPOSITORY_SECONDS, reported


def read_snapshots(module: Any) -> Json:
    """List the snapshots of the backups. `saved` names those that have any. Raises SwarmError."""
    lines = []
    saved = []
    for name in module.params["backups"]:
        with reported(f"backup {name} on {os.uname().nodename}"):
            snapshots = Backup.named(name, REPOSITORY_SECONDS).snapshots()
        lines += table(name, snapshots)
        if snapshots:
            saved.append(name)
    return {"lines": lines, "saved": saved}


def table(backup: str, snapshots: Sequence[Snapshot]) -> list[str]:
    """Write one line for each snapshot."""
    if not snapshots:
        return [f"Backup {backup} has no snapshot in the repository that this host sees."]
    lines = [f"Backup {backup}:"]
    width = max(len(snapshot.host) for snapshot in snapshots)
    for snapshot in snapshots:
        notes = [f"origin {snapshot.origin[:8]}"]
        if snapshot.lineage.generation:
            notes.append(time.strftime("of the data restored %Y-%m-%d %H:%M", time.localtime(snapshot.lineage.generation)))
        if snapshot.is_manual:
            notes.append("manual")
        if snapshot.is_incomplete:
            notes.append("incomplete")
        lines.append(f"  {snapshot.short_id}  {snapshot.local_time}  {snapshot.host:{width}}  {', '.join(notes)}")
    return lines


def options() -> Json:
    """Return the argument spec of the module."""
    return {"backups": {"type": "list", "elements": "str", "default": []}}
