# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Docker automatically restarts the node of a swarm if it ends without an error."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import read_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.read import own_membership
from fakes.engine import FakeEngine
from fakes.module import Runner


def info(**swarm: Any) -> dict[str, Any]:
    return {"Swarm": {"LocalNodeState": "error", "Error": "", "NodeID": "", **swarm}}


def test_a_node_that_runs_again_is_active() -> None:
    """Docker reports the state "error" until its own restart, although the node works."""
    assert read_membership(info(NodeID="n1", ControlAvailable=True)).state == "active"
    assert read_membership(info(NodeID="n1", Error="certificate has expired")).state == "error"
    assert read_membership(info()).state == "error"


@pytest.mark.parametrize(
    ("swarm", "needed"),
    [
        ({"NodeID": "n1"}, True),
        ({"NodeID": "n1", "ControlAvailable": True}, False),
        ({"NodeID": "n1", "LocalNodeState": "active"}, False),
        ({"NodeID": "n1", "Error": "certificate has expired"}, False),
    ],
)
def test_only_workers_that_run_again_need_a_restart_of_docker(swarm: dict[str, Any], needed: bool) -> None:
    """Such a worker cannot create networks: "cannot create a swarm scoped network when swarm is not active"."""
    assert read_membership(info(**swarm)).restart_needed is needed


def test_a_run_waits_until_the_node_runs_again(run_module: Runner, monkeypatch: pytest.MonkeyPatch) -> None:
    engine = FakeEngine()
    answers = iter([info(), info(), info(NodeID="n1")])
    monkeypatch.setattr(engine, "get", lambda _path: next(answers))
    assert own_membership(engine).state == "active"
    assert not [*answers]
    answers = iter([info()])
    assert own_membership(engine, settled=False).state == "error"
