# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Overlapping subnets are found without a comparison of each with all others."""

import ipaddress
from itertools import combinations

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.values import overlap
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.addresses import overlaps
from hypothesis import given
from hypothesis import strategies as st

SUBNETS = st.builds(
    lambda address, length: str(ipaddress.ip_network((address, length), strict=False)),
    st.sampled_from(["10.0.0.0", "10.0.0.64", "10.0.0.128", "10.0.1.0", "10.0.2.7", "192.0.2.1", "fd00::", "fd00::1:0"]),
    st.integers(8, 30),
)


@given(st.lists(st.lists(SUBNETS, max_size=3), max_size=6))
def test_the_same_pairs_are_found_as_by_comparing_all(lists: list[list[str]]) -> None:
    subnets = {f"n{number}": each for number, each in enumerate(lists)}
    expected = [
        (one, own, other, rival)
        for one, other in combinations(subnets, 2)
        for own in subnets[one]
        for rival in subnets[other]
        if overlap(own, rival)
    ]
    assert sorted(overlaps(subnets)) == sorted(expected)
