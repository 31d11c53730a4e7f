# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook backup compares the saved unlock key with that of the swarm, and prints neither."""

import pytest

from .conftest import Node

KEY = "SWMKEY-1-current"


@pytest.mark.parametrize(("saved", "is_refused"), [(KEY, False), ("SWMKEY-1-rotated", True)])
def test_a_backup_needs_the_current_unlock_key(play, saved, is_refused):
    managers = {name: Node("manager", variables={"swarm_unlock_key": saved}) for name in ("m1", "m2", "m3")}
    done = play("backup", managers, "--check", listing={"swarm": {"autolock_managers": True}, "unlock_key": KEY})
    assert (bool(done.returncode), "swarm_unlock_key is not the current key" in done.text) == (is_refused, is_refused), done.output
    assert "SWMKEY" not in done.output
