# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A timeout names the option or the variable that sets it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import timeout_name
from fakes.engine import Delays

from .test_one_run import ALICE, WEB, swarm


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        (["own"], "wait_timeout"),
        (["meshwork.swarm.networks", "own"], "networks_wait_timeout"),
        (["meshwork.swarm.maintenance", "meshwork.swarm.reboot"], "reboot_wait_timeout"),
    ],
)
def test_a_timeout_names_what_the_user_can_set(run_module, roles, expected):
    name = timeout_name({"ansible_role_name": roles[0], "ansible_parent_role_names": roles[1:], expected: 2})
    options = {**WEB, "wait_timeout": 2, "docker_host": "tcp://127.0.0.1:9", "_run": {**ALICE, "timeout_name": name}}
    assert run_module("services", swarm(Delays(task_start=10**6)), options)["msg"].endswith(f". {expected} sets this time.")
