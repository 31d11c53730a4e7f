# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role maintenance drains a node for a restart of Docker, with modules that only record their options."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.filter._maintenance import majority_lost, node_status

Play = Callable[..., tuple[list[str], str]]
TASKS = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.maintenance"}}]
MANAGER = {"id": "m1", "role": "manager", "state": "ready", "reachability": "reachable"}
WORKER = {"id": "n1", "role": "worker", "state": "ready", "reachability": ""}
VARIABLES: dict[str, Any] = {
    "maintenance_host": "one",
    "maintenance_node_id": "n1",
    "maintenance_manager": "one",
    "maintenance_reason": "log-driver",
    "maintenance_availability": "pause",
    "maintenance_wait_timeout": 3,
}


def test_the_availability_is_saved_before_the_node_is_drained(play: Play, tmp_path: Path) -> None:
    """If the run is killed then, the next one can only restore what is in the file."""
    done, output = play(TASKS, {"nodes": [MANAGER, WORKER]}, **VARIABLES)
    assert done == ["cluster_info nodes", "nodes drain", "cluster_info nodes"], output
    assert (tmp_path / "state" / "availability").read_text() == "pause n1 format_version=1\n"


def test_the_availability_is_restored_if_the_tasks_do_not_start_on_other_nodes(play: Play, tmp_path: Path) -> None:
    services = [{"name": "web"}]
    done, output = play(TASKS, {"nodes": [MANAGER, WORKER]}, failing=("services",), maintenance_services=services, **VARIABLES)
    assert done == ["cluster_info nodes", "nodes drain", "services", "nodes pause"], output
    text = " ".join(output.split())
    assert "one: Docker was not restarted, because the tasks of this node do not run on other nodes (no room)." in text
    assert "The node has its availability pause again." in text
    assert not (tmp_path / "state" / "availability").exists()


@pytest.mark.parametrize(
    ("managers", "reachable", "allowed", "continues"),
    [
        (1, 1, None, True),
        (2, 2, None, True),
        (3, 3, None, True),
        (3, 2, None, False),
        (3, 2, True, True),
        (5, 4, None, True),
        (1, 1, False, False),
    ],
)
def test_a_restart_never_costs_the_majority(play: Play, managers: int, reachable: int, allowed: bool | None, continues: bool) -> None:
    """One or two managers cannot keep a majority, so only the caller can refuse that."""
    nodes = [
        {**MANAGER, "id": f"n{at}", "reachability": "reachable" if at <= reachable else "unreachable"} for at in range(1, managers + 1)
    ]
    more = {} if allowed is None else {"maintenance_allow_interruption": allowed}
    done, output = play(TASKS, {"nodes": nodes}, **VARIABLES, **more)
    assert done == ["cluster_info nodes", *(["nodes drain", "cluster_info nodes", "cluster_info unlock_key"] if continues else [])], output
    message = f"{reachable - 1} of {managers} managers are reachable. Start the other managers, and run again."
    assert (message in " ".join(output.split())) != continues


@pytest.mark.parametrize(("state", "restarts"), [("ready", 0), ("unknown", 0), ("down", 1)])
def test_docker_restarts_again_if_the_managers_miss_the_return_of_the_node(play: Play, state: str, restarts: int) -> None:
    """Seen with Engine 26.1: the manager was reachable and its Engine active, but its state stayed "down" until the next restart."""
    tasks = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.maintenance", "tasks_from": "finish"}}]
    done, output = play(tasks, {"nodes": [MANAGER, {**WORKER, "state": state}]}, **VARIABLES)
    assert done.count("restart docker") == restarts, output
    assert ("nodes pause" in done) == (state == "ready")


@pytest.mark.parametrize(("allowed", "lost"), [("true", False), ("false", True), (None, True)])
def test_the_option_can_be_text(allowed: str | None, lost: bool) -> None:
    nodes = [MANAGER, {**MANAGER, "id": "m2"}, {**MANAGER, "id": "m3", "reachability": "unreachable"}]
    assert bool(majority_lost(nodes, "m1", allowed)) == lost
    assert not majority_lost(nodes, "m3", allowed)


@pytest.mark.parametrize(
    ("node", "back"),
    [(MANAGER, True), ({**MANAGER, "reachability": "unreachable"}, False), (WORKER, True), ({**WORKER, "state": "down"}, False)],
)
def test_a_manager_is_back_only_if_it_is_reachable(node: dict[str, str], back: bool) -> None:
    assert node_status([node], node["id"])["back"] == back
    assert not node_status([node], "removed")["back"]


def test_the_role_drain_works_as_in_its_release_with_one_warning(play: Play, tmp_path: Path) -> None:
    """It drained the only manager, too, and needed no reason."""
    variables = {"drain_host": "one", "drain_node_id": "m1", "drain_manager": "one", "drain_availability": "pause"}
    file = tmp_path / "state" / "availability"
    exists = {"ansible.builtin.assert": {"that": f"'{file}' is file"}}
    main, give_back, forget = (
        {"ansible.builtin.include_role": {"name": "meshwork.swarm.drain", "tasks_from": name}} for name in ("main", "give_back", "forget")
    )
    done, output = play([main, exists, give_back, main, exists, forget], {"nodes": [MANAGER]}, **variables)
    assert done == ["nodes drain", "nodes pause", "nodes drain"], output
    assert "failed=0" in output and not file.exists()
    assert " ".join(output.split()).count("The role drain (variables drain_*) was renamed to maintenance (variables maintenance_*).") == 1


def test_a_batch_leaves_the_edge_and_is_drained_together_and_its_nodes_return_in_turn(play: Play, tmp_path: Path) -> None:
    """An edge host that is lost does not stop the maintenance."""
    listed = [MANAGER, *({**WORKER, "id": name, "hostname": f"host-{name}"} for name in "ab")]
    nodes = [{"host": "a", "node_id": "a", "availability": "active"}, {"host": "b", "node_id": "b", "availability": "pause"}]
    variables = {
        "__maintenance_batch": {"nodes": nodes, "hosts": ["a", "b"], "previous": [], "manager": "m", "drain": True},
        "__maintenance_work": {"scope": "all", "reboot": "never"},
        "maintenance_plan": {"reason": "the upgrade", "services": []},
        "maintenance_edge_hosts": ["lost", "m"],
    }
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o755)
    hosts = {"m": {}, "a": {}, "b": {}, "lost": {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh)}}
    tasks = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.maintenance", "tasks_from": "batch"}}]
    done, output = play(tasks, {"nodes": listed, "action": "restart", "restart_containerd": False}, hosts, **variables)
    assert [line for line in done if line != "cluster_info nodes"] == [
        '_edge_servers names=["a", "b", "host-a", "host-b"] state="maint"',
        "nodes drain drain",
        *["_upgrade"] * 2,
        *["daemon_config"] * 2,
        '_edge_servers names=["a", "host-a"] state="ready"',
        "nodes active",
        '_edge_servers names=["b", "host-b"] state="ready"',
        "nodes pause",
    ], output
