# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No restart leaves the unlock key only in the memory of a run."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.maintenance_role.unlock_key import unsaved_key_problems

from .test_changed_addresses import swarm


@pytest.mark.parametrize(
    ("names", "stopping", "autolock", "variables", "is_refused"),
    [
        ("m1 w1", "m1", True, {}, True),
        ("m1 m2", "m2", True, {}, True),
        ("m1 w1", "m1", True, {"swarm_unlock_key": "SWMKEY-1-saved"}, False),
        ("m1 w1", "w1", True, {}, False),
        ("m1 w1", "m1", False, {}, False),
        ("m1 m2 m3", "m1", True, {}, False),
    ],
)
def test_one_or_two_managers_need_the_saved_key(names, stopping, autolock, variables, is_refused):
    run = swarm(names, {}, **variables)
    run.info_of(run.live_manager)["host"]["_autolock"] = autolock
    assert ["swarm_unlock_key" in problem for problem in unsaved_key_problems(run, [stopping])] == ([True] if is_refused else [])
