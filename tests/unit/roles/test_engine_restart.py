# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role engine restarts the Engine of a node with new settings, with modules that only record their options."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

Play = Callable[..., tuple[list[str], str]]
TASKS = [{"ansible.builtin.import_tasks": str(Path(__file__).resolve().parents[3] / "roles" / "engine" / "tasks" / "restart_node.yml")}]
NODE = {
    "host": "one",
    "node_id": "n1",
    "manager": "one",
    "drain": True,
    "restart": True,
    "availability": "pause",
    "reason": "log-driver",
}
VARIABLES = {
    "engine_node": NODE,
    "engine_plan": {"running_services": []},
    "engine_wait_timeout": 3,
    "engine_allow_interruption": False,
    "engine_swarm": True,
}
NODES = [
    {"id": "n1", "state": "ready", "reachability": "", "role": "worker", "availability": "pause"},
    {"id": "m1", "state": "ready", "reachability": "reachable", "role": "manager", "availability": "active"},
]


@pytest.mark.parametrize("rolled_back", [True, False])
def test_a_node_returns_to_service_only_if_its_engine_runs(play: Play, tmp_path: Path, rolled_back: bool) -> None:
    """After a rollback, the Engine runs with its previous settings. If it does not run, the next run restores the availability."""
    answer = {"nodes": NODES, "unlock_key": "", "rolled_back": rolled_back}
    done, output = play(TASKS, answer, {"one": {"engine_config": {}}}, failing=("daemon_config",), **VARIABLES)
    returned = ["cluster_info nodes", "nodes pause"] if rolled_back else []
    assert done == ["cluster_info nodes", "nodes drain", "cluster_info nodes", "daemon_config", *returned], output
    assert "one: no room" in " ".join(output.split()) and "failed=1" in output
    assert (tmp_path / "state" / "availability").exists() != rolled_back


def test_an_interrupted_restart_is_completed(play: Play) -> None:
    """The Engine has restarted, but the node is still drained."""
    done, output = play(TASKS, {"nodes": NODES}, **{**VARIABLES, "engine_node": {**NODE, "drain": False, "restart": False}})
    assert done == ["cluster_info nodes", "nodes pause"], output
    assert "failed=0" in output


def test_an_interrupted_restart_of_a_locked_manager_is_completed(play: Play) -> None:
    """The unlock key was only in the memory of the interrupted run."""
    locked = {"live_manager_info": {"membership": {"state": "locked"}}}
    plan = {**VARIABLES, "engine_node": {**NODE, "drain": False, "restart": False}}
    done, output = play(TASKS, {"nodes": NODES, "unlock_key": "KEY"}, {"one": locked}, **plan)
    assert done == ["cluster_info unlock_key", "membership manager", "cluster_info nodes", "nodes pause"], output
    assert "KEY" not in output
