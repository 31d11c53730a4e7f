# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The wiring of the role maintenance and of the operations that it drives, with modules that only record their options."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

Play = Callable[..., tuple[list[str], str]]
MANAGER = {
    "id": "m",
    "hostname": "m",
    "role": "manager",
    "state": "ready",
    "reachability": "reachable",
    "availability": "active",
    "leader": True,
}
NODES = [MANAGER, *({**MANAGER, "id": name, "hostname": f"host-{name}", "role": "worker", "leader": False} for name in "ab")]
VARIABLES: dict[str, Any] = {
    "maintenance_host": "one",
    "maintenance_node_id": "a",
    "maintenance_manager": "one",
    "maintenance_reason": "log-driver",
    "maintenance_availability": "pause",
}
OUT = ["swarm note", "host save", "nodes drain", "swarm services"]
BACK = ["swarm ready", "host mesh", "nodes active", "host back", "swarm services", "host forget keep_note=false"]


def role(name: str, tasks: str = "main") -> dict[str, Any]:
    return {"ansible.builtin.include_role": {"name": f"meshwork.swarm.{name}", "tasks_from": tasks}}


def text(output: str) -> str:
    return " ".join(output.split())


def test_a_paused_manager_is_unlocked_and_is_active_until_its_tasks_are_back(play: Play) -> None:
    answer = {"nodes": NODES, "unlock_key": "SWMKEY-1-secret", "waits": True}
    done, output = play([role("maintenance"), role("maintenance", "finish")], answer, **{**VARIABLES, "maintenance_node_id": "m"})
    assert done == [*OUT, "cluster_info unlock_key", "membership manager", *BACK[:-1], "nodes pause", BACK[-1]], output
    assert "SWMKEY" not in output and "failed=0" in output


def test_the_node_returns_if_its_tasks_do_not_start_on_other_nodes(play: Play) -> None:
    answer = {"nodes": NODES, "steps_by_name": {"services": {"problems": ["service web runs 1 of 2 tasks"]}}}
    done, output = play([role("maintenance")], answer, **{**VARIABLES, "maintenance_availability": "active"})
    assert done == [*OUT, *BACK[1:-1], "host forget keep_note=true"], output
    assert "one: Docker was not restarted, because the tasks of this node do not run on other nodes (service web runs 1 of 2" in text(
        output
    )


def test_docker_restarts_again_if_the_managers_miss_the_return_of_the_node(play: Play) -> None:
    done, output = play([role("maintenance", "finish")], {"nodes": NODES, "problems": ["node a is down"], "down": ["a"]}, **VARIABLES)
    assert done == ["swarm ready", "restart docker", "swarm ready"], output
    assert "waiting for the node: node a is down" in text(output)


@pytest.mark.parametrize(("state", "commands"), [("activating", []), ("inactive", ["start docker"])])
def test_a_slow_start_of_docker_is_not_interrupted(play: Play, state: str, commands: list[str]) -> None:
    answer = {"nodes": NODES, "problems": ["node a is down"], "down": ["a"], "docker_state": state}
    done, output = play([role("maintenance", "finish")], answer, **VARIABLES)
    assert done == ["swarm ready", *commands, "swarm ready"], output


def test_the_role_drains_the_only_manager(play: Play) -> None:
    variables = {"maintenance_host": "one", "maintenance_node_id": "m", "maintenance_manager": "one", "maintenance_availability": "active"}
    variables["maintenance_reason"] = "a kernel update"
    done, output = play([role("maintenance", name) for name in ("main", "finish", "forget")], {"nodes": [MANAGER]}, **variables)
    assert (done[: len(OUT)], done[-1]) == ([*OUT], "host forget"), output


def operate(play: Play, operation: str, answer: dict[str, Any], more: dict[str, Any] | None = None, **given: Any) -> tuple[list[str], str]:
    """The driver on a manager and two workers. Returns what follows the survey."""
    hosts = {
        name: {
            "live_manager_info": {"membership": {"state": "active", "node_id": name, "live_manager": name == "m"}},
            **(more or {}).get(name, {}),
        }
        for name in "mab"
    }
    swarm = {"live_manager_host": "m", "live_manager_view": {"managers": ["m"]}, "__maintenance_operation": f"plan_{operation}"}
    done, output = play([*given.pop("first", ()), role("maintenance", "operation")], {"nodes": NODES, **answer}, hosts, **swarm, **given)
    assert done[:4] == [*["host read"] * 3, "swarm note"], output
    return done[4:], text(output)


def upgrade(play: Play, answer: dict[str, Any], **given: Any) -> tuple[list[str], str]:
    work = {name: {"maintenance_work": {"work": "" if name == "m" else "upgrade", "action": "", "engine_version": ""}} for name in "mab"}
    variables = {"__upgrade_work": {"scope": "all", "reboot": "never"}, "upgrade_rebalance": False, **given}
    return operate(play, "upgrade", {"action": "restart", "restart_containerd": False, **answer}, work, **variables)


def test_a_batch_goes_and_returns_together_although_an_edge_host_is_lost(play: Play, tmp_path: Path) -> None:
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o755)
    lost = {"ansible.builtin.add_host": {"name": "lost", "ansible_connection": "ssh", "ansible_ssh_executable": str(ssh)}}
    done, output = upgrade(play, {}, upgrade_batch_size=2, maintenance_edge_hosts=["lost", "m"], first=[lost])
    edge = '_edge_servers names=["a", "b", "host-a", "host-b"] state='
    assert "UNREACHABLE" in output
    assert done == [
        *("swarm note", "host save", "host save", f'{edge}"maint"', "nodes drain drain", "swarm services"),
        *("_upgrade", "_upgrade", "daemon_config", "daemon_config"),
        *("swarm ready", "host mesh", "host mesh", f'{edge}"ready"', "nodes active active", "host back", "host back", "swarm services"),
        *(BACK[-1], BACK[-1], "swarm services", *["host mesh"] * 3, *["host overlays"] * 3),
    ], output


def test_no_node_is_drained_if_the_edge_refuses(play: Play) -> None:
    done, output = upgrade(play, {}, maintenance_edge_hosts=["m"], failing=("_edge_servers",))
    assert "m: no room" in output and not [line for line in done if "drain" in line], output


@pytest.mark.daily
def test_the_next_node_does_not_go_while_a_container_is_missing(play: Play) -> None:
    done, output = upgrade(play, {"steps_by_name": {"back": {"problems": ["container member is not healthy (starting)"]}}})
    assert done == [*OUT, "_upgrade", "daemon_config", *BACK[:-1], "host forget keep_note=true"], output
    assert "a: the node is in service again, but container member is not healthy (starting)." in output


def test_no_node_goes_while_another_operation_is_incomplete(play: Play) -> None:
    done, output = upgrade(play, {"refusals": ["ingress network: its replacement is not complete."]})
    assert done == [] and "ingress network: its replacement is not complete." in output


@pytest.mark.parametrize("returns", [True, False])
def test_failed_work_ends_the_run_and_the_operation_decides_if_the_node_returns(play: Play, returns: bool) -> None:
    done, output = upgrade(play, {}, failing=("daemon_config",), __maintenance_returns_after_failure=returns)
    assert done == [*OUT, "_upgrade", "daemon_config", *(BACK if returns else ())], output
    assert "a: no room" in output


@pytest.mark.parametrize("rolled_back", [True, False])
def test_a_node_returns_to_service_only_if_its_engine_runs(play: Play, rolled_back: bool) -> None:
    """After a rollback, the Engine runs with its previous settings."""
    roles = Path(__file__).resolve().parents[3] / "roles"
    driver = yaml.safe_load((roles / "engine" / "tasks" / "restart.yml").read_text())[-1]["vars"]
    configs = {
        name: {"engine_config": {"member": True, "_install": {}, "_restart_reason": "log-driver" if name == "a" else ""}} for name in "mab"
    }
    name = "__maintenance_returns_after_failure"
    done, output = operate(
        play, "engine_restarts", {"rolled_back": rolled_back}, configs, failing=("daemon_config",), **{name: driver[name]}
    )
    assert done == [*OUT, "daemon_config", *(BACK if rolled_back else ())], output
    assert "a: no room" in output


def test_the_bridge_is_recreated_on_a_drained_node(play: Play) -> None:
    done, output = operate(
        play, "gwbridge_replacements", {}, {"b": {"host_gwbridge_result": {"needs_drain": True}}}, host_gwbridge={"mtu": 1400}
    )
    assert done == [*OUT, "gwbridge", *BACK, "swarm services", *["host overlays"] * 3], output


def test_the_only_manager_is_not_drained_without_permission(play: Play) -> None:
    variables = {**VARIABLES, "maintenance_node_id": "m", "maintenance_allow_interruption": "false"}
    done, output = play([role("maintenance")], {"nodes": [MANAGER]}, **variables)
    assert done == ["swarm note"], output
    assert "one: Docker must restart for log-driver, but" in text(output)


def test_a_node_without_its_mesh_stays_drained(play: Play) -> None:
    answer = {"nodes": NODES, "steps_by_name": {"mesh": {"problems": ["it has no ingress sandbox"], "lacks_mesh": True}}}
    done, output = play([role("maintenance", "finish")], answer, **VARIABLES, maintenance_require_traffic=False)
    assert done == BACK[:2] and "so it does not return to service" in text(output), output
    assert "set the earlier values in engine_daemon" in text(output)


def test_a_lost_gwbridge_is_recreated_once_before_the_node_returns(play: Play) -> None:
    lost = {"problems": ["its network docker_gwbridge has no interface"], "lacks_mesh": True, "lacks_gwbridge": True}
    done, output = upgrade(play, {"steps_by_name": {"mesh": lost}})
    assert done == [*OUT, "_upgrade", "daemon_config", *BACK[:2], "gwbridge", *BACK[:2]], output
    assert "a: docker_gwbridge has no interface" in output and "so it does not return to service" in output
