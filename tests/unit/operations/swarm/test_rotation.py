# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster rotates only what it is asked to, and only what exists."""

import pytest
from fakes.engine import FakeEngine


@pytest.fixture
def manager(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return engine


@pytest.mark.parametrize(("secret", "role"), [("worker_token", "Worker"), ("manager_token", "Manager")])
def test_only_the_requested_join_token_is_rotated(run_module, manager, secret, role):
    before = dict(manager.get("/swarm")["JoinTokens"])
    assert run_module("cluster", manager, {"rotate": [secret]})["changed"]
    assert [each for each, token in manager.get("/swarm")["JoinTokens"].items() if token != before[each]] == [role]


def test_without_autolock_there_is_no_unlock_key_to_rotate(run_module, manager):
    manager.done.clear()
    result = run_module("cluster", manager, {"rotate": ["unlock_key"]})
    assert result["failed"] and not manager.done
    assert result["msg"].startswith("swarm: there is no unlock key") and "Set autolock_managers: true" in result["msg"]
