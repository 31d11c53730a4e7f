# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about the number of managers and their zones."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.quorum import spread


def zone_warning(zone: str, count: int, managers: int, left: int, majority: int) -> str:
    numbers = f"{left} of {managers} managers reachable, a majority is {majority}"
    return f"{count} of {managers} managers are in zone {zone}. If this zone fails, the swarm loses its majority: {numbers}."


@pytest.mark.parametrize("zones", ["", "a", "abc", "aabbc", "aabbccd", "abcdeabcd", ["", ""], ["", "", ""], ["a", "a", ""]])
def test_no_warning_for_well_spread_managers_and_unknown_zones(zones: str) -> None:
    assert spread(list(zones)) == ()


@pytest.mark.parametrize(
    ("zones", "warnings"),
    [
        ("aab", (zone_warning("a", 2, 3, 1, 2),)),
        ("aaabc", (zone_warning("a", 3, 5, 2, 3),)),
        ("aabb", (zone_warning("a", 2, 4, 2, 3), zone_warning("b", 2, 4, 2, 3))),
    ],
)
def test_warning_for_a_bad_spread_of_managers(zones: str, warnings: tuple[str, ...]) -> None:
    assert spread(list(zones)) == warnings
