# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role host replaces docker_gwbridge on a node of a swarm, with modules that only record their options."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

Play = Callable[..., tuple[list[str], str]]
FOLDER = Path(__file__).resolve().parents[3] / "roles" / "host" / "tasks"
PLAN = {"meshwork.swarm._decide": {"what": "gwbridge_replacements"}, "register": "host_replacements"}
TASKS = [PLAN, {"ansible.builtin.import_tasks": str(FOLDER / "replace.yml")}]
VARIABLES = {"host_member": "{{ host_replacements.nodes[0] }}", "live_manager_host": "one", "host_wait_timeout": 3}


def member(availability: str = "active", differs: bool = True, saved: str = "") -> dict[str, Any]:
    """The variables of a host in the swarm."""
    return {
        "live_manager_info": {"membership": {"node_id": "n1"}, "nodes": [{"id": "n1", "availability": availability}]},
        "host_gwbridge": {"mtu": 1400},
        "host_gwbridge_result": {"needs_drain": differs, "saved_availability": saved},
    }


def ready(role: str = "worker") -> dict[str, str]:
    """The node when the managers list it."""
    return {"id": "n1", "role": role, "state": "ready", "reachability": "reachable" if role == "manager" else ""}


@pytest.mark.parametrize(
    ("role", "key", "calls"),
    [
        ("manager", "SWMKEY-1-secret", ["cluster_info unlock_key", "gwbridge", "membership manager", "cluster_info nodes"]),
        ("manager", "", ["cluster_info unlock_key", "gwbridge", "cluster_info nodes"]),
        ("worker", "SWMKEY-1-secret", ["gwbridge", "cluster_info nodes"]),
    ],
)
def test_a_locked_manager_is_unlocked_after_the_restart(play: Play, tmp_path: Path, role: str, key: str, calls: list[str]) -> None:
    done, output = play(TASKS, {"unlock_key": key, "nodes": [ready(role)]}, {"one": member()}, **VARIABLES)
    assert done == ["cluster_info nodes", "nodes drain", "cluster_info nodes", *calls, "nodes active"], output
    assert "SWMKEY" not in output
    assert not (tmp_path / "state" / "availability").exists()


def test_the_availability_is_restored_if_the_bridge_cannot_be_replaced(play: Play, tmp_path: Path) -> None:
    tasks = yaml.safe_load((FOLDER / "replace.yml").read_text())
    tasks[0]["block"][1].update(retries=1, delay=0)
    done, output = play([PLAN, *tasks], {"nodes": [ready()]}, {"one": member("pause")}, failing=("gwbridge",), **VARIABLES)
    drained = ["cluster_info nodes", "nodes drain", "cluster_info nodes"]
    assert done == [*drained, "gwbridge", "gwbridge", "cluster_info nodes", "nodes pause"], output
    assert "failed=1" in output and not (tmp_path / "state" / "availability").exists()


@pytest.mark.parametrize("differs", [True, False])
def test_an_interrupted_replacement_is_completed(play: Play, tmp_path: Path, differs: bool) -> None:
    """The node is still drained, and its availability is saved on the host."""
    file = tmp_path / "state" / "availability"
    file.parent.mkdir()
    file.write_text("pause n1\n")
    done, output = play(TASKS, {"nodes": [ready()]}, {"one": member("drain", differs, "pause")}, **VARIABLES)
    replaced = ["cluster_info nodes", "nodes drain", "cluster_info nodes", "gwbridge"] if differs else []
    assert done == [*replaced, "cluster_info nodes", "nodes pause"], output
    assert not file.exists()
