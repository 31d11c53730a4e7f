# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plan that gives the swarm a new unlock key says to save it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.plan import new_key_warnings

ON, OFF = (Item("swarm", {"autolock_managers": value}) for value in (True, False))


@pytest.mark.parametrize(
    ("before", "after", "rotate", "warns"),
    [(OFF, ON, (), True), (None, ON, (), True), (ON, ON, ("unlock_key",), True), (ON, ON, ("ca",), False), (ON, OFF, (), False)],
)
def test_only_a_new_key_has_a_warning(before, after, rotate, warns):
    assert any("`docker swarm unlock-key -q`" in each for each in new_key_warnings(before, after, rotate)) == warns
