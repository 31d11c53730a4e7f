# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the role cluster repairs nodes without a routing mesh. The tasks are real, the modules only log their options."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership, show_membership

Play = Callable[..., tuple[list[str], str]]
TASKS = [{"ansible.builtin.import_role": {"name": "meshwork.swarm.cluster", "tasks_from": "repair"}}]
MEMBERSHIP = show_membership(Membership(state="active", node_id="n1", node_addr="10.0.0.11", control=True, cluster_id="c1"))
MORE = {"clock": 0, "clock_offset": 0, "address_here": True, "address_interface": "eth0", "manager_addr": "", "manager_addr_here": None}
NODE = {
    "id": "n1",
    "hostname": "one",
    "address": "10.0.0.11",
    "role": "manager",
    "leader": True,
    "state": "ready",
    "reachability": "reachable",
    "availability": "active",
}
PLANNED = ["ingress_network", "cluster_info", "daemon_config", "cluster_info swarm nodes overlays interfaces", "host read", "swarm note"]
HERE = {"one": {"live_manager_info": {"membership": MEMBERSHIP, "host": {"routing_mesh": False}}}}
VARIABLES = {
    "cluster_managers_group": "swarm",
    "__live_manager_hosts": {"hosts": {"manager": "one"}},
    "ansible_host": "10.0.0.11",
    "cluster_wait_timeout": 1,
    "engine_wait_timeout": 3,
    "engine_allow_interruption": True,
}


def answer(mesh: bool | None) -> dict[str, Any]:
    """The result of each module: the only manager of a swarm, with or without a routing mesh."""
    engine = {"member": True, "saved_availability": "", "saved_node_id": "", "pending_restart": [], "running": True}
    read = {
        "membership": MEMBERSHIP,
        "host": {**MORE, "certificate": None, "routing_mesh": mesh},
        "nodes": [NODE],
        "services": [],
        "unlock_key": "SWMKEY-1-x",
    }
    return {**read, **engine}


def test_docker_is_restarted_on_a_node_without_a_routing_mesh(play: Play, tmp_path: Path) -> None:
    done, output = play(TASKS, answer(False), HERE, **VARIABLES)
    assert done == [
        *PLANNED,
        *("swarm note", "host save", "nodes", "swarm services", "cluster_info unlock_key", "daemon_config", "membership manager"),
        *("swarm ready", "host mesh", "nodes active", "host back", "swarm services", "host forget keep_note=false"),
        *("swarm services", "host overlays", "cluster_info", "cluster_info"),
    ], output
    assert (tmp_path / "unrepaired").read_text().splitlines() == ["cluster", 'cluster faults=["routing mesh"]']
    text = " ".join(output.split())
    assert "one (manager, active): restart the Engine for its missing routing mesh" in text
    assert "one: this node has no ingress sandbox" in text and "failed=1" in text, "the run fails if the restart does not help"


def test_a_restart_that_did_not_help_is_not_repeated(play: Play) -> None:
    done, output = play(TASKS, {**answer(False), "unrepaired": {"cluster": ["routing mesh"]}}, HERE, **VARIABLES)
    assert (done, "failed=1" in output) == (["ingress_network", "cluster_info", "cluster_info"], True), output


def test_check_mode_shows_the_restart(play: Play) -> None:
    done, output = play(TASKS, answer(False), HERE, check=True, **VARIABLES)
    assert done == PLANNED, output
    assert "restart the Engine for its missing routing mesh" in output and "failed=0" in output


def test_the_only_manager_is_restarted_only_if_interruptions_are_allowed(play: Play) -> None:
    done, output = play(TASKS, answer(False), HERE, **{**VARIABLES, "engine_allow_interruption": False})
    assert done == [*PLANNED, "cluster_info"]
    text = " ".join(output.split())
    assert "one: while Docker restarts" in text and "must restart for its missing routing mesh" in text


@pytest.mark.parametrize("mesh", [True, None])
def test_docker_is_not_restarted_if_the_first_repair_helps(play: Play, mesh: bool | None) -> None:
    done, output = play(TASKS, answer(mesh), HERE, **VARIABLES)
    assert (done, "failed=0" in output) == (["ingress_network", "cluster_info", "cluster_info"], True), output


def test_docker_is_restarted_on_a_worker_that_cannot_create_networks(play: Play) -> None:
    """The role nodes checks the same after a demotion."""
    stuck = {"one": {"live_manager_info": {"membership": {**MEMBERSHIP, "restart_needed": True}, "host": {"routing_mesh": True}}}}
    _done, output = play(TASKS, answer(True), stuck, **VARIABLES)
    assert "one (manager, active): restart the Engine for networks that it cannot create" in " ".join(output.split()), output
