# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The history of a service: its restores, undos and moves in their order.

The node that got the data stores the entry. Stamps grow from entry to entry, whatever the clocks of the nodes say.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timezone

from .model import KEPT, Journal

STAMP = "%Y%m%dT%H%M%SZ"


def next_stamp(now: float, after: str) -> str:
    """Format the time for a new entry, which must follow the stamp `after`."""
    if after:
        earlier = datetime.strptime(after, STAMP).replace(tzinfo=timezone.utc)
        now = max(now, earlier.timestamp() + 1)
    return datetime.fromtimestamp(now, timezone.utc).strftime(STAMP)


def in_order(entries: Iterable[Journal]) -> tuple[Journal, ...]:
    """Sort entries, beginning with the oldest."""
    return tuple(sorted(entries, key=lambda entry: (entry.stamp, entry.time)))


def last_stamp(entries: Iterable[Journal]) -> str:
    """Return the stamp of the last entry, "" without one."""
    return max((entry.stamp for entry in entries), default="")


def kept_entries(entries: Iterable[Journal]) -> list[Journal]:
    """List the entries whose data the service has kept."""
    return [entry for entry in entries if entry.outcome == KEPT]
