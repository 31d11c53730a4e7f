# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which snapshot a restore takes, and which of its paths."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from .._core.errors import SwarmError
from .._core.formats import readable
from .._volume_backups.model import FORMAT

LATEST = "latest"
LISTED = 10


@dataclass(frozen=True)
class Snapshot:
    """A snapshot of `restic snapshots --json`. `tags` are those of the form key=value."""

    id: str
    time: datetime
    host: str
    paths: Sequence[str]
    tags: Mapping[str, str]

    @property
    def origin(self) -> str:
        """See _data/apply_backup.py."""
        return self.tags.get("origin", "")

    def __str__(self) -> str:
        return f"{self.id[:8]} of {self.time:%Y-%m-%d %H:%M:%S %z} from {self.host}"

    def path_of(self, source: str, here: str) -> str:
        """Its path for a volume or a folder that is `here` on this host, "" if none. Docker can have another data-root on each host."""
        return next((each for each in self.paths if each in (here, source) or each.endswith(f"/volumes/{source}/_data")), "")


def read_snapshot(document: Mapping[str, Any]) -> Snapshot:
    """Python 3.9 reads neither nanoseconds nor Z."""
    time = datetime.fromisoformat(re.sub(r"\.\d+", "", document["time"]).replace("Z", "+00:00"))
    tags = dict(each.split("=", 1) for each in document.get("tags") or () if "=" in each)
    return Snapshot(document["id"], time, document["hostname"], document["paths"], tags)


def choose(documents: Sequence[Mapping[str, Any]], wanted: str, name: str, host: str) -> Snapshot:
    """The snapshot with an ID, or the latest one for a host. Raises SwarmError.

    A service that has started on an empty volume makes valid snapshots of nothing. So the latest one must continue the first data.
    """
    found, where = sorted(map(read_snapshot, documents), key=lambda each: each.time), f"backup {name}"
    if not found:
        raise SwarmError(f"{where}: its repository has no snapshot of it. Check the name and the repository in swarm_backups.")
    fix = "Set restore_volume_snapshot to one of these IDs"
    newest = {each.origin: each for each in found}
    if wanted == LATEST and len(newest) > 1 and (found[-1].origin, found[-1].host) != (found[0].origin, host):
        reason = "its snapshots are of different data, for example of a new, empty volume"
        raise SwarmError(f"{where}: {reason}. {fix}, which are the latest of each: {', '.join(map(str, newest.values()))}.")
    matches = found[-1:] if wanted == LATEST else [each for each in found if each.id.startswith(wanted)]
    if len(matches) != 1 or not wanted:
        raise SwarmError(f"{where}: {wanted!r} is not the ID of one of its snapshots. {fix}: {', '.join(map(str, found[-LISTED:]))}.")
    readable(FORMAT, matches[0].tags, f"{where}, snapshot {matches[0].id[:8]}")
    return matches[0]
