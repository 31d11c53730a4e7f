# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which snapshot a restore takes, and which ones a backup may forget.

An *origin* is the random ID of one set of data. It follows the data through a move and a restore,
and a new volume gets another one. A restore also starts a new *generation*, because the copy on a
lost node has the same origin, and can come back. A snapshot also has the ID of its *swarm*, unless a
version before 1.5.0 made it, or a host that is in none.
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
LOCAL_TIME = "%Y-%m-%d %H:%M:%S %z"
MANUAL_SECONDS = 7 * DAY
"""How long a manual snapshot stays, whatever `keep` says."""
NEW_DATA_SECONDS = 7 * DAY
"""After this time with backups, data that has replaced other data counts as meant."""
COPY_ENDED_SECONDS = 7 * DAY
ORIGINAL_ENDED_SECONDS = 40 * DAY
"""Of two writers, one no longer counts if the other has continued for this long.

The earlier writer gets more time: it is usually production, and its backup can be a monthly one.
"""


@dataclass(frozen=True)
class Lineage:
    """The origin of data, and its generation: the time of its last restore, or 0."""

    origin: str
    generation: int = 0


@dataclass(frozen=True)
class Snapshot:
    """A snapshot of restic. A tag that is not of the form key=value has the value ""."""

    id: str
    time: float
    local_time: str
    host: str
    paths: tuple[str, ...]
    tags: Mapping[str, str]
    host_in_inventory: str = ""
    """How messages call `host`, which is a hostname."""

    def __str__(self) -> str:
        swarm = f" in swarm {self.swarm[:8]}" if self.swarm else ""
        return f"{self.short_id} of {self.local_time} from {self.shown_host}{swarm}"

    @property
    def shown_host(self) -> str:
        return self.host_in_inventory or self.host

    @property
    def short_id(self) -> str:
        return self.id[:8]

    @property
    def origin(self) -> str:
        return self.tags.get("origin", "")

    @property
    def swarm(self) -> str:
        return self.tags.get("swarm", "")

    @property
    def generation(self) -> int:
        return int(self.tags.get("generation") or 0)

    @property
    def lineage(self) -> Lineage:
        return Lineage(self.origin, self.generation)

    @property
    def database(self) -> str:
        """Return the option `database` that made the dump, "" for a command of the user."""
        return self.tags.get("database", "")

    @property
    def is_manual(self) -> bool:
        return "manual" in self.tags

    @property
    def is_incomplete(self) -> bool:
        """Return whether restic could not read some files, or has read a SQLite database while it changed."""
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


@dataclass(frozen=True)
class Own:
    """What a host knows about its own data."""

    swarm: str = ""
    restored: float = 0
    """When it has last restored this backup."""
    saved: str = ""
    """The short ID of the last snapshot that it has made."""
    in_use: Lineage | None = None
    """The data on which it runs the service."""


STRANGER = Own()
NO_SNAPSHOT = Snapshot("", 0, "", "", (), {})
Swarms = Mapping[str, Sequence[Snapshot]]
"""The snapshots of each swarm. "" has those whose swarm is not known."""


def read_snapshot(document: Mapping[str, Any]) -> Snapshot:
    """Read an entry of `restic snapshots --json`."""
    # Python 3.9 reads neither nanoseconds nor Z
    moment = datetime.fromisoformat(re.sub(r"\.\d+", "", document["time"]).replace("Z", "+00:00"))
    tags = {}
    for tag in document.get("tags") or ():
        key, _equals, value = tag.partition("=")
        tags[key] = value
    return Snapshot(
        id=document["id"],
        time=moment.timestamp(),
        local_time=moment.strftime(LOCAL_TIME),
        host=document["hostname"],
        paths=tuple(sorted(document["paths"])),
        tags=tags,
    )


def choose(snapshots: Sequence[Snapshot], wanted: str, host: str, own: Own = STRANGER) -> Snapshot:
    """Choose the snapshot with an ID, or the latest one. Raises Failed.

    `snapshots` begin with the oldest.
    """
    if not snapshots:
        raise Failed("its repository has no snapshot of it. Check the name and the repository in swarm_backups")
    if wanted == LATEST:
        snapshot = _latest(snapshots, host, own)
    else:
        matches = [snapshot for snapshot in snapshots if snapshot.id.startswith(wanted)]
        if len(matches) != 1 or not _is_id(wanted):
            raise _ask_for_id(f"{wanted!r} is not the ID of one of its snapshots", snapshots)
        snapshot = matches[0]
    version = snapshot.tags.get("format_version", "1")
    if not version.isdecimal() or int(version) > FORMAT_VERSION:
        raise Failed(f"snapshot {snapshot.short_id}: its format_version is {version}. Upgrade the collection")
    return snapshot


def _is_id(text: str) -> bool:
    """Return whether a text can only be meant as an ID. A short number can be a place in the list or a year, and match by chance."""
    return len(text) >= (8 if text.isdecimal() else 4)


def _latest(snapshots: Sequence[Snapshot], host: str, own: Own) -> Snapshot:
    """Return the latest snapshot, unless it can be of another swarm, an empty volume or an abandoned copy."""
    swarms = _by_swarm(snapshots, own)
    if own.swarm and own.swarm in swarms:
        swarm = own.swarm
    else:
        swarm = next(name for name, made in swarms.items() if made[-1] == snapshots[-1])
        _check_one_writer(swarms, swarm)
    # one without a swarm can be of this swarm
    ours = _in_order(snapshots, swarms[swarm], swarms.get("", ()))
    latest = ours[-1]
    if latest.is_incomplete:
        raise _ask_for_id("its latest snapshot lacks files that restic could not read, or can have a damaged database", ours)
    if not latest.swarm and swarms[swarm][-1].swarm:
        raise _ask_for_id("an earlier version made its latest snapshot, which can be of another swarm", _last_of_each(ours))
    replaced: list[Sequence[Snapshot]] = [made for name, made in swarms.items() if name not in _concurrent(swarms, swarm)]
    if swarm == own.swarm and not (latest.generation or own.restored):
        # in a migration, this swarm can have started empty while the earlier one still saves
        replaced += _older_writers(swarms, swarm)
    _check_origin(_in_order(snapshots, ours, *replaced), latest, host)
    # a restore in this swarm says nothing about the data of another one
    _check_generation(ours, host, own if swarm in ("", own.swarm) else STRANGER)
    return latest


def _in_order(snapshots: Sequence[Snapshot], *groups: Sequence[Snapshot]) -> list[Snapshot]:
    ids = {snapshot.id for snapshot in itertools.chain(*groups)}
    return [snapshot for snapshot in snapshots if snapshot.id in ids]


def _last_of_each(snapshots: Sequence[Snapshot]) -> list[Snapshot]:
    return list({snapshot.lineage: snapshot for snapshot in snapshots}.values())


def _by_swarm(snapshots: Sequence[Snapshot], own: Own) -> dict[str, list[Snapshot]]:
    """Group snapshots. One without a swarm belongs to the swarm in which its host has continued to save the same data."""
    continued: dict[tuple[str, Lineage], str] = {}
    for snapshot in snapshots:
        if snapshot.swarm or snapshot.short_id == own.saved:
            continued.setdefault((snapshot.host, snapshot.lineage), snapshot.swarm or own.swarm)
    swarms: dict[str, list[Snapshot]] = {}
    for snapshot in snapshots:
        swarm = snapshot.swarm or continued.get((snapshot.host, snapshot.lineage), "")
        swarms.setdefault(swarm, []).append(snapshot)
    return swarms


def _began(swarms: Swarms, swarm: str) -> float:
    """Find when a swarm got its data: with the restore before its first snapshot, if it has made one."""
    first = swarms[swarm][0]
    for snapshot in itertools.chain(*swarms.values()):
        # the hosts have kept their volumes from an earlier swarm
        if snapshot.lineage == first.lineage and snapshot.time < first.time:
            return first.time
    return min(first.generation or first.time, first.time)


def _concurrent(swarms: Swarms, swarm: str) -> list[str]:
    """List the other swarms that have saved since this one began. It has replaced the rest."""
    began = _began(swarms, swarm)
    return [name for name, made in swarms.items() if name != swarm and made[-1].time > began]


def _older_writers(swarms: Swarms, swarm: str) -> list[Sequence[Snapshot]]:
    """List the snapshots of each swarm that began before this one, and that still counts."""
    writers = []
    for name in _concurrent(swarms, swarm):
        is_older = _began(swarms, name) < _began(swarms, swarm)
        if is_older and swarms[swarm][-1].time - swarms[name][-1].time < ORIGINAL_ENDED_SECONDS:
            writers.append(swarms[name])
    return writers


def _check_one_writer(swarms: Swarms, swarm: str) -> None:
    """Raises Failed if another swarm can have the data that the user means."""
    latest = swarms[swarm][-1]
    rivals = []
    for name in _concurrent(swarms, swarm):
        is_copy = _began(swarms, name) > _began(swarms, swarm)
        if latest.time - swarms[name][-1].time < (COPY_ENDED_SECONDS if is_copy else ORIGINAL_ENDED_SECONDS):
            rivals.append(swarms[name][-1])
    if rivals:
        raise _ask_for_id("several swarms have saved it at the same time, for example production and staging", [*rivals, latest])


def _check_origin(snapshots: Sequence[Snapshot], latest: Snapshot, host: str) -> None:
    """Raises Failed if the latest snapshot can be of a volume that has started empty."""
    # a restore has settled which of the earlier data counts
    rivals = [snapshot for snapshot in snapshots if snapshot.time >= min(latest.generation, latest.time)]
    others = [snapshot for snapshot in rivals if snapshot.origin != latest.origin]
    if not others:
        return
    reason = "its snapshots are of different data"
    if latest.origin != rivals[0].origin:
        earlier = [snapshot for snapshot in rivals if snapshot.origin == rivals[0].origin][-1]
        restored = [snapshot for snapshot in others if snapshot.generation > earlier.generation]
        reason += (
            f". The latest one, {latest.short_id}, is of a new volume, which can be empty. "
            f"The last one of the earlier data is {(restored or [earlier])[-1].short_id}"
        )
    elif latest.host == host:
        return
    raise _ask_for_id(reason, _last_of_each(snapshots))


def _check_generation(snapshots: Sequence[Snapshot], host: str, own: Own) -> None:
    """Raises Failed if a restore has left two copies of the data, and the latest snapshot can be of the wrong one."""
    latest = snapshots[-1]
    copies = _last_of_each(snapshots)
    restores = [copy.generation for copy in copies if latest.time - copy.time < COPY_ENDED_SECONDS]
    if latest.generation < max(own.restored, *restores) <= latest.time:
        raise _ask_for_id("its latest snapshot is not of the restored data. The old node can still be running", copies)
    if own.restored >= latest.generation or own.in_use == latest.lineage:
        return
    is_in_use = own.in_use is not None and own.in_use.origin == latest.origin and own.in_use.generation < latest.generation
    for copy in copies:
        has_continued = copy.generation < latest.generation < copy.time and latest.time - copy.time < ORIGINAL_ENDED_SECONDS
        is_of_lost_node = bool(copy.swarm) and copy.host != host
        if has_continued and not is_of_lost_node:
            is_in_use = True
    if is_in_use:
        raise _ask_for_id("its latest snapshot is of a restored copy, and the original has stayed in use, as in a rehearsal", copies)


def second_writer(snapshots: Sequence[Snapshot], own: Own, now: float) -> str:
    """Describe the last snapshot of another swarm that saves beside this one, "" if none does."""
    swarms = _by_swarm(snapshots, own)
    began = _began(swarms, own.swarm) if own.swarm in swarms else own.restored
    if not own.swarm or not began:
        return ""
    for name, made in swarms.items():
        last = made[-1]
        if own.swarm not in swarms and last.generation == own.restored:
            # this host has made it in its earlier swarm
            continue
        is_copy = own.in_use is not None and last.generation > own.in_use.generation and last.origin == own.in_use.origin
        is_foreign = name != own.swarm and (bool(name) or is_copy)
        if is_foreign and last.time > max(began, now - COPY_ENDED_SECONDS):
            return str(last)
    return ""


def _ask_for_id(reason: str, snapshots: Sequence[Snapshot]) -> Failed:
    listed = ", ".join(map(str, snapshots[-LISTED:]))
    return Failed(f"{reason}. Set restore_volume_snapshot to one of these IDs: {listed}")


def may_forget(snapshot: Snapshot, lineage: Lineage, now: float) -> bool:
    """Return whether a backup of this data may forget a snapshot that `keep` does not cover."""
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
