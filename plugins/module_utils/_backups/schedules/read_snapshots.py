# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lists the snapshots of backups."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ..._base.core.read_inventory import own_name
from ..._base.core.table import Json
from ..restic.apply_state import Backup
from ..restic.model import Failed
from ..restic.read_repository import choose_for
from ..restic.read_task import swarm_id
from ..restic.snapshots import LATEST, Snapshot
from .apply import REPOSITORY_SECONDS, reported


def read_snapshots(module: Any) -> Json:
    """List the snapshots of the backups. `saved` names those that have any, in the order of their restores. Raises SwarmError."""
    lines = []
    ranks = {}
    for name in module.params["backups"]:
        with reported(f"backup {name} on {own_name()}"):
            backup = Backup.named(name, REPOSITORY_SECONDS)
            snapshots = backup.snapshots()
            lines += table(name, snapshots, swarm_id(backup.programs))
        if snapshots:
            latest = snapshots[-1]
            # the restore reports a doubt
            with suppress(Failed, OSError):
                latest = choose_for(backup, snapshots, LATEST).snapshot
            ranks[name] = restore_rank(latest, backup.settings.pause)
    return {"lines": lines, "saved": sorted(ranks, key=ranks.__getitem__)}


def restore_rank(latest: Snapshot, is_paused: bool) -> tuple[int, float]:
    """Order the backups of one service. Of two whole copies, the first is restored: a consistent one, and then the newer.

    The dump of a user's command can be a part, and is loaded on top, beginning with the oldest.
    """
    if latest.is_dump and not latest.database:
        return (2, latest.time)
    is_consistent = bool(latest.database) or is_paused
    return (0 if is_consistent else 1, -latest.time)


def table(backup: str, snapshots: Sequence[Snapshot], swarm: str) -> list[str]:
    """Write one line for each snapshot."""
    if not snapshots:
        return [f"Backup {backup} has no snapshot in the repository that this host sees."]
    lines = [f"Backup {backup}:"]
    width = max(len(snapshot.shown_host) for snapshot in snapshots)
    for snapshot in snapshots:
        notes = [f"origin {snapshot.origin[:8]}"]
        if snapshot.swarm:
            notes.insert(0, f"{'this' if snapshot.swarm == swarm else 'other'} swarm {snapshot.swarm[:8]}")
        if snapshot.lineage.generation:
            notes.append(time.strftime("of the data restored %Y-%m-%d %H:%M", time.localtime(snapshot.lineage.generation)))
        if snapshot.is_manual:
            notes.append("manual")
        if snapshot.is_incomplete:
            notes.append("incomplete")
        lines.append(f"  {snapshot.short_id}  {snapshot.local_time}  {snapshot.shown_host:{width}}  {', '.join(notes)}")
    return lines
