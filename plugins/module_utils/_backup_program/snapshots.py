# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which snapshot a restore takes, and which ones a backup may forget.

An *origin* is the random ID of one set of data. It follows the data through a move and a restore,
and a new volume gets another one. A restore also starts a new *generation*, because the copy on a
lost node has the same origin, and can come back.
"""

from __future__ import annotations

import hashlib
import itertools
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from .model import DAY, FORMAT_VERSION, Failed, History

LATEST = "latest"
DUMP_FILE = "output"
LISTED = 10
MANUAL_SECONDS = 7 * DAY
"""How long a manual snapshot stays, whatever `keep` says."""
NEW_DATA_SECONDS = 7 * DAY
"""After this time with backups, data that has replaced other data counts as meant."""


@dataclass(frozen=True)
class Lineage:
    """The origin of data, and its generation: the time of its last restore, or 0."""

    origin: str
    generation: int = 0


@dataclass(frozen=True)
class Snapshot:
    """A snapshot of restic. `tags` are those of the form key=value."""

    id: str
    time: float
    local_time: str
    host: str
    paths: tuple[str, ...]
    tags: Mapping[str, str]

    def __str__(self) -> str:
        return f"{self.short_id} of {self.local_time} from {self.host}"

    @property
    def short_id(self) -> str:
        return self.id[:8]

    @property
    def origin(self) -> str:
        return self.tags.get("origin", "")

    @property
    def lineage(self) -> Lineage:
        return Lineage(self.origin, int(self.tags.get("generation", 0)))

    @property
    def database(self) -> str:
        """The option `database` that has made the dump, "" for a command of the user."""
        return self.tags.get("database", "")

    @property
    def is_manual(self) -> bool:
        return "manual" in self.tags

    @property
    def is_incomplete(self) -> bool:
        """Whether restic could not read some files."""
        return "incomplete" in self.tags

    @property
    def is_dump(self) -> bool:
        return self.paths[0].endswith(f"/{self.tags.get('backup')}/{DUMP_FILE}")

    def path_of(self, source: str, here: str) -> str:
        """Find its path for a volume or a folder that is `here` on this host. "" if it has none."""
        tagged = self.tags.get(f"volume.{source}")
        if tagged:
            return self.paths[int(tagged)]
        for path in self.paths:
            # Docker can have another data-root on each host
            if path in (here, source) or path.endswith(f"/volumes/{source}/_data"):
                return path
        return ""


def read_snapshot(document: Mapping[str, Any]) -> Snapshot:
    """Read an entry of `restic snapshots --json`."""
    # Python 3.9 reads neither nanoseconds nor Z
    moment = datetime.fromisoformat(re.sub(r"\.\d+", "", document["time"]).replace("Z", "+00:00"))
    tags = dict(tag.split("=", 1) for tag in document.get("tags") or () if "=" in tag)
    return Snapshot(
        id=document["id"],
        time=moment.timestamp(),
        local_time=f"{moment:%Y-%m-%d %H:%M:%S %z}",
        host=document["hostname"],
        paths=tuple(sorted(document["paths"])),
        tags=tags,
    )


def choose(snapshots: Sequence[Snapshot], wanted: str, host: str, restored: float = 0) -> Snapshot:
    """Choose the snapshot with an ID, or the latest one. Raises Failed.

    `snapshots` begin with the oldest. `restored` is when the host has last restored this backup.
    """
    if not snapshots:
        raise Failed("its repository has no snapshot of it. Check the name and the repository in swarm_backups")
    if wanted == LATEST:
        snapshot = _latest(snapshots, host, restored)
    else:
        matches = [snapshot for snapshot in snapshots if snapshot.id.startswith(wanted)]
        if len(matches) != 1 or not wanted:
            raise _ask_for_id(f"{wanted!r} is not the ID of one of its snapshots", snapshots)
        snapshot = matches[0]
    version = snapshot.tags.get("format_version", "1")
    if not version.isdecimal() or int(version) > FORMAT_VERSION:
        raise Failed(f"snapshot {snapshot.short_id}: its format_version is {version}. Upgrade the collection")
    return snapshot


def _latest(snapshots: Sequence[Snapshot], host: str, restored: float) -> Snapshot:
    """Return the latest snapshot, unless it can be of an empty volume or an abandoned copy."""
    latest = snapshots[-1]
    if latest.is_incomplete:
        raise _ask_for_id("its latest snapshot lacks files that restic could not read", snapshots)
    generation = latest.lineage.generation
    candidates = list({snapshot.lineage: snapshot for snapshot in snapshots}.values())
    last_restore = max(restored, *(snapshot.lineage.generation for snapshot in snapshots))
    if generation < last_restore <= latest.time:
        reason = "its latest snapshot is not of the restored data. The old node can still be running"
        raise _ask_for_id(reason, candidates)
    # a restore has settled which of the earlier data counts
    rivals = [snapshot for snapshot in snapshots if snapshot.time >= min(generation, latest.time)]
    has_one_origin = all(snapshot.origin == latest.origin for snapshot in rivals)
    continues_first_data = latest.origin == rivals[0].origin and latest.host == host
    if not has_one_origin and not continues_first_data:
        reason = "its snapshots are of different data, for example of a new, empty volume"
        raise _ask_for_id(reason, candidates)
    return latest


def _ask_for_id(reason: str, snapshots: Sequence[Snapshot]) -> Failed:
    listed = ", ".join(map(str, snapshots[-LISTED:]))
    return Failed(f"{reason}. Set restore_volume_snapshot to one of these IDs: {listed}")


def may_forget(snapshot: Snapshot, lineage: Lineage, now: float) -> bool:
    """Whether a backup of this data may forget a snapshot that `keep` does not cover."""
    if snapshot.is_manual and now - snapshot.time < MANUAL_SECONDS:
        return False
    return snapshot.lineage == lineage


def combined_origin(parts: Collection[str]) -> str:
    """Combine the origins of the folders of one backup."""
    if len(parts) == 1:
        return next(iter(parts))
    return hashed_origin(parts)


def hashed_origin(parts: Collection[str]) -> str:
    """Make an origin of any number of texts."""
    return hashlib.sha256(" ".join(sorted(parts)).encode()).hexdigest()[:16]


def histories(snapshots: Sequence[Snapshot]) -> tuple[History, ...]:
    """Sum up the snapshots of each origin, beginning with the oldest one."""
    began: dict[str, float] = {}
    latest = {}
    for snapshot in snapshots:
        began.setdefault(snapshot.origin, snapshot.time)
        latest[snapshot.origin] = str(snapshot)
    return tuple(History(origin, began[origin], latest[origin]) for origin in began)


def earlier_data(known: Sequence[History], origins: Collection[str], now: float) -> str:
    """Describe the last snapshot of data that folders with these origins have replaced, or ""."""
    ours = {combined_origin(origins)} if origins else set()
    # the backup can have got more folders since its first snapshot
    for count in (1, 2, max(len(origins) - 1, 1)):
        ours.update(map(combined_origin, itertools.combinations(origins, count)))
    earlier = ""
    for history in known:
        if history.origin in ours:
            return earlier if now - history.began < NEW_DATA_SECONDS else ""
        earlier = history.latest
    return earlier
