# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run without a change spares: the import of the Docker SDK, and repeated requests for /info."""

from unittest.mock import Mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.plain import deferred_engine
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read_plans import OneInfo
from fakes.recorded_swarm import RecordedEngine, served


def test_only_changes_go_through_the_sdk(tmp_path, monkeypatch):
    sdk = Mock()
    monkeypatch.setattr(client, "Engine", sdk)
    recorded, removal = RecordedEngine(), Call("DELETE", "/services/web")
    with served(recorded, tmp_path / "s"):
        engine = deferred_engine({"docker_host": f"unix://{tmp_path}/s", "timeout": 30})
        assert engine.get("/nodes") == recorded.get("/nodes")
        sdk.assert_not_called()
        engine.do(removal)
        engine.do(removal, 90)
        engine.close()
    sdk.assert_called_once_with(f"unix://{tmp_path}/s", 30)
    assert [call.args for call in sdk.return_value.do.call_args_list] == [(removal, 0), (removal, 90)]


@pytest.mark.parametrize(
    "passing",
    [
        {"LocalNodeState": "active", "Error": "no leader"},
        {"LocalNodeState": "error"},
        {"LocalNodeState": "pending"},
    ],
)
def test_a_plan_asks_for_the_info_until_the_node_has_settled(passing):
    answers = [{"Swarm": passing}, {"Swarm": {"LocalNodeState": "active"}}]
    asked = Mock(get=Mock(side_effect=answers))
    engine = OneInfo(asked)
    assert [engine.get("/info") for _ in range(4)] == [answers[0], *[answers[1]] * 3]
    assert asked.get.call_count == 2
