# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How many managers must be reachable: the quorum of Raft."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from .model import majority

RECOMMENDED_MAXIMUM = 7


def tolerance(managers: int) -> int:
    """Return how many of N managers can fail: (N - 1) / 2."""
    return max(managers - 1, 0) // 2


def arithmetic(managers: int, reachable: int) -> str:
    """Return the numbers of a majority, for messages."""
    return f"{reachable} of {managers} managers reachable, a majority is {majority(managers)}"


def spread(zones: Sequence[str]) -> tuple[str, ...]:
    """Return warnings about the number of managers and their zones. `zones` has the zone of each manager, "" if it is unknown.

    - An even number of managers tolerates no more failures than one manager less.
    - With more than seven managers, each change waits for more hosts.
    - If one zone has too many managers, its loss costs the majority. This is only checked if all zones are known.
    """
    managers = len(zones)
    warnings = []
    if managers and managers % 2 == 0:
        warnings.append(f"{managers} managers tolerate the loss of {tolerance(managers)}, the same as {managers - 1}. Use an odd number.")
    if managers > RECOMMENDED_MAXIMUM:
        warnings.append(
            f"{managers} managers are more than {RECOMMENDED_MAXIMUM}, and each change waits for {majority(managers)} of them. "
            "Demote some of them."
        )
    if managers > 1 and all(zones):
        for zone, count in sorted(Counter(zones).items()):
            if managers - count < majority(managers):
                warnings.append(
                    f"{count} of {managers} managers are in zone {zone}. If this zone fails, the swarm loses its majority: "
                    f"{arithmetic(managers, managers - count)}."
                )
    return tuple(warnings)
