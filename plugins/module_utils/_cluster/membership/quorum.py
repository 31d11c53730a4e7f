# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How many managers must be reachable: the quorum of Raft."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from .model import majority


def tolerance(managers: int) -> int:
    """Return how many of N managers can fail: (N - 1) / 2."""
    return max(managers - 1, 0) // 2


def arithmetic(managers: int, reachable: int) -> str:
    """Return the numbers of a majority, for messages."""
    return f"{reachable} of {managers} managers reachable, a majority is {majority(managers)}"


def spread(zones: Sequence[str]) -> tuple[str, ...]:
    """Return a warning for each zone whose loss costs the majority. `zones` has the zone of each manager, "" if it is unknown."""
    managers = len(zones)
    warnings = []
    if managers > 1 and all(zones):
        for zone, count in sorted(Counter(zones).items()):
            if managers - count < majority(managers):
                warnings.append(
                    f"{count} of {managers} managers are in zone {zone}. If this zone fails, the swarm loses its majority: "
                    f"{arithmetic(managers, managers - count)}."
                )
    return tuple(warnings)
