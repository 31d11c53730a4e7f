# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role firewall restarts Docker on a node of a swarm, with modules that only record their options."""

from collections.abc import Callable, Sequence
from pathlib import Path

import pytest

Play = Callable[..., tuple[list[str], str]]
MAIN = Path(__file__).resolve().parents[3] / "roles" / "firewall" / "tasks" / "main.yml"
TASKS = [{"ansible.builtin.import_tasks": str(MAIN.with_name("docker.yml"))}]
DRAINED = ["host read", "swarm note", "swarm note", "host save", "nodes drain", "swarm services"]
BACK = [
    *("swarm ready", "host mesh", "nodes active", "host back", "swarm services", "host forget keep_note=false"),
    *("swarm services", "host overlays"),
]
RESTART = ["reset-failed docker", "restart docker"]


def node(number: int = 1, role: str = "manager", reachability: str = "reachable") -> dict[str, str]:
    found = {"id": f"n{number}", "role": role, "state": "ready", "availability": "active", "leader": False}
    return {**found, "reachability": reachability if role == "manager" else ""}


def restart(
    play: Play, nodes: Sequence[dict[str, str]], state: str = "active", manager: str = "one", then: Sequence[dict] = ()
) -> tuple[list[str], str]:
    """Restart Docker on the host of the node n1. `manager` is the live manager."""
    info = {"membership": {"state": state, "node_id": "n1", "live_manager": True}, "nodes": list(nodes)}
    variables = {"live_manager_host": manager, "live_manager_view": {"managers": [manager] if manager else []}}
    answer = {"nodes": list(nodes), "unlock_key": ""}
    return play(
        [*TASKS, *then],
        answer,
        {"one": {"live_manager_info": info}},
        firewall_docker={"lost": ["8080/tcp"]},
        firewall_result={"left": {}},
        **variables,
    )


def test_a_restart_never_costs_the_majority(play: Play) -> None:
    done, output = restart(play, [node(1), node(2), node(3, reachability="unreachable")])
    assert "restart docker" not in done, output
    assert "one: Docker must restart for rules that a reload or flush removed: 8080/tcp, but the swarm would lose" in " ".join(
        output.split()
    )


def test_the_baseline_of_a_node_outlasts_the_restart(play: Play) -> None:
    """readdress calls the role between its baseline and its comparison."""
    shown = {"ansible.builtin.debug": {"msg": "baseline: {{ maintenance_found.containers is defined }}"}}
    done, output = restart(play, [node(1), node(2), node(3)], then=[shown])
    assert "restart docker" in done and "baseline: True" in output, output


@pytest.mark.parametrize(("state", "manager"), [("inactive", "one"), ("active", "")], ids=["not in a swarm", "no live manager"])
def test_docker_is_restarted_without_a_swarm(play: Play, state: str, manager: str) -> None:
    done, output = restart(play, [], state, manager)
    assert done == ["host read", *RESTART], output


def test_firewalld_starts_on_one_host_at_a_time(play: Play) -> None:
    """Docker runs again on the first host before the published ports of the next one are unavailable."""
    managers = [node(1), node(2), node(3)]
    hosts = {}
    for number in (1, 2):
        info = {
            "membership": {"state": "active", "role": "manager", "node_id": f"n{number}", "live_manager": True},
            "nodes": [],
            "overlays": {},
        }
        hosts[f"node{number}"] = {"ansible_host": f"10.0.0.{number}", "live_manager_info": info}
    answer = {"starts_firewalld": True, "_restarts_docker": True, "nodes": managers}
    swarm = {"live_manager_host": "node1", "live_manager_view": {"managers": ["node1", "node2"]}, "firewall_backend": "firewalld"}
    role = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.firewall"}}]
    done, output = play(role, answer, hosts, failing=("firewall",), **swarm)
    one_host = [*DRAINED, "cluster_info unlock_key", "firewall", *RESTART, *BACK]
    assert ["firewall" if line.startswith("firewall") else line for line in done] == ["firewall", "firewall", *one_host, *one_host], output
    planned, output = play(role, answer, hosts, failing=("firewall",), check=True, **swarm)
    assert "node1, node2: firewalld starts, and Docker restarts." in output
    assert output.count("firewalld starts, and Docker restarts.") == 1
    assert [line.split()[0] for line in planned[len(done) :]] == ["firewall", "firewall"]


LOSS = {"backend": "firewalld", "docker_rules": ["8081/tcp"], "lost_docker_rules": ["8081/tcp"], "msg": "removed rules of Docker"}
APPLY = [
    {"ansible.builtin.include_role": {"name": "meshwork.swarm.firewall", "tasks_from": "apply"}},
    {"ansible.builtin.debug": {"msg": "the run deploys"}},
]


@pytest.mark.parametrize("answer", [LOSS, {"backend": "firewalld", "missing_docker_rules": ["8081/tcp"]}], ids=["now", "long ago"])
def test_rules_that_do_not_return_are_repaired_without_a_wait(play: Play, answer: dict) -> None:
    done, output = play(APPLY, answer, {"one": {"ansible_host": "10.0.0.1"}})
    assert [line.split()[0] for line in done] == ["firewall", "firewall", "host", "reset-failed", "restart"], output
    assert "the run deploys" in output


def test_a_loss_without_a_repair_stops_the_run(play: Play) -> None:
    done, output = play(APPLY, LOSS, {"one": {"ansible_host": "10.0.0.1"}}, firewall_restart_docker=False)
    assert "restart docker" not in done
    assert "removed rules of Docker" in output and "the run deploys" not in output
