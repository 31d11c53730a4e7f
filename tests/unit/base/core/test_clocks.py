# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which clock is the usual one."""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.clocks import clock_skews, usual_clock


def test_one_wrong_clock_and_a_wrong_controller_do_not_move_the_others() -> None:
    offsets = {"a": -500.0, "b": 101.0, "c": 100.0}
    assert usual_clock(offsets) == "c"
    assert clock_skews(offsets) == {"a": -600.0, "b": 1.0, "c": 0.0}


def test_without_hosts() -> None:
    assert (usual_clock({}), clock_skews({})) == ("", {})
