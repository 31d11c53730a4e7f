# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node that SSH does not reach fails its task, so that the rescue runs, unless the run can do without it."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible.errors import AnsibleConnectionFailure
from ansible_collections.meshwork.swarm.plugins.action import _restore_data, _switch_data


@pytest.mark.parametrize(
    ("plugin", "step", "moves", "fails"),
    [
        (_restore_data, "check_lost_node", True, False),
        (_restore_data, "prepare", True, True),
        (_switch_data, "replace", True, True),
        (_switch_data, "revert", True, False),
        (_switch_data, "revert", False, True),
    ],
)
def test_a_node_that_does_not_answer(monkeypatch, plugin, step, moves, fails):
    monkeypatch.setattr(_switch_data, "end_with_ansible", lambda: None)
    task = Mock(args={"step": step, "switch": {"moves": moves, "is_shared": False}}, delegate_to="node2", async_val=0)
    action = plugin.ActionModule(task, Mock(), Mock(), Mock(), Mock())
    action.module = Mock(side_effect=AnsibleConnectionFailure("No route to host"))
    result = action.run()
    assert result.get("failed", False) == fails and "node2 does not answer: No route to host." in result.values()
