# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles have few tasks if nothing changes, and still reach their rare work."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
from bench import ROLE_TASKS

from .conftest import Node, Play, answers

ROLES = ("engine", "host", "firewall", "cluster", "networks", "services")
PAIR = {"m1": Node("manager"), "w1": Node()}
OBJECTS = {
    "swarm_networks": [{"name": "back"}],
    "swarm_secrets": [{"name": "key", "content": "planted-password"}],
    "swarm_configs": [{"name": "page", "content": "hello"}],
    "swarm_services": [{"name": "web", "image": "web:1", "networks": ["back"], "secrets": ["key"], "configs": ["page"]}],
}


def imported(*roles: str, **keywords: Any) -> list[dict[str, Any]]:
    return [{"import_role": {"name": f"meshwork.swarm.{role}"}, **keywords} for role in roles]


def playbook(folder: Path, tasks: list[dict[str, Any]]) -> str:
    (folder / "play.yml").write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "tasks": tasks}]))
    return "play.yml"


def test_six_roles_change_nothing_in_few_tasks(play: Play, tmp_path: Path) -> None:
    done = play(playbook(tmp_path, imported(*ROLES)), {**PAIR, "w2": Node()}, **OBJECTS)

    assert done.returncode == 0, done.output
    tasks = re.findall(r"^TASK \[(.*)\]", done.output, re.MULTILINE)
    assert len(tasks) <= ROLE_TASKS, "\n".join(tasks)
    of_each_host = ["daemon_config", "host", "cluster_info", "firewall"]
    of_swarm = ["cluster", "networks", "_answers", "_phases"]
    assert [module for host, module in done.runs if host == "w2"] == of_each_host
    assert [module for host, module in done.runs if host == "m1"] == of_each_host + of_swarm


def test_rare_work_runs_with_the_tag_of_the_import(play: Play, tmp_path: Path) -> None:
    """Only the second host has a bridge and local networks, and an earlier role has read the hosts."""
    local = [{"name": "new", "driver": "bridge"}, {"name": "old", "state": "absent"}]
    hosts = {**PAIR, "w1": Node(variables={"host_gwbridge": {"mtu": 1400}, "networks_local": local})}
    job = {"name": "tick", "image": "web:1", "mode": "replicated-job", "labels": {"meshwork.swarm.schedule": "03:00"}}
    objects = {"swarm_services": [job], "swarm_configs": [{"name": "page", "state": "absent"}]}

    done = play(playbook(tmp_path, imported(*ROLES, tags=["own"])), hosts, "--tags", "own", **objects)

    assert done.returncode == 0, done.output
    assert list(done.of("gwbridge")) == ["w1"]
    assert done.changes[-5:] == [("w1", "networks"), ("w1", "networks"), ("m1", "_job_timers"), ("m1", "services"), ("m1", "configs")]


def test_the_tag_firewall_reads_the_nodes_without_the_role_engine(play: Play, tmp_path: Path) -> None:
    hosts = {"m1": Node("manager", results={"stat": {"stat": {"exists": True}}})}

    done = play(playbook(tmp_path, imported(*ROLES)), hosts, "--tags", "firewall")

    assert (done.returncode, [module for _host, module in done.runs]) == (0, ["stat", "cluster_info", "firewall"]), done.output


def test_all_hosts_take_part_in_the_restart_of_one(play: Play, tmp_path: Path) -> None:
    engine = {**answers("w1", PAIR, {}, {})["daemon_config"], "_restart_reason": "its new settings"}

    done = play(playbook(tmp_path, imported("engine")), {**PAIR, "w1": Node(results={"daemon_config": engine})})

    assert done.returncode == 0, done.output
    assert [call.host for call in done.calls if call.options.get("restart")] == ["w1"]
    assert list(done.of("nodes")) == ["m1"]


def test_a_wrong_state_stops_the_role_cluster_after_another_role_has_read_it(play: Play, tmp_path: Path) -> None:
    done = play(playbook(tmp_path, imported("live_manager", "cluster")), {**PAIR, "w1": Node(variables={"swarm_address": "10.97.0.99"})})

    assert (done.returncode, done.changes) == (2, []), done.output
    assert "10.97.0.99" in done.text


def test_all_hosts_can_skip_the_roles(play: Play, tmp_path: Path) -> None:
    done = play(playbook(tmp_path, imported(*ROLES, when=False)), {"m1": Node("manager")}, **OBJECTS)

    assert (done.returncode, done.calls) == (0, []), done.output


@pytest.mark.parametrize("role", ["engine", "host", "firewall", "cluster"])
def test_a_role_stops_if_only_the_first_host_skips_it(play: Play, tmp_path: Path, role: str) -> None:
    done = play(playbook(tmp_path, imported(role, when="inventory_hostname == 'w1'")), PAIR)

    assert (done.returncode, done.calls) == (2, []), done.output
    assert f"meshwork.swarm.{role}: its condition is false for m1" in done.text


def test_a_later_host_can_skip_the_roles_of_hosts(play: Play, tmp_path: Path) -> None:
    done = play(playbook(tmp_path, imported("engine", "host", when="inventory_hostname == 'm1'")), PAIR)

    assert (done.returncode, done.changes) == (0, [("m1", "daemon_config"), ("m1", "host")]), done.output


def test_each_call_finds_its_own_hosts(play: Play, tmp_path: Path) -> None:
    call = {"include_role": {"name": "meshwork.swarm.networks"}}
    show = {"debug": {"msg": "without <{{ __live_manager_hosts.skipping | join }}>"}, "run_once": True}
    tasks = [call, show, {**call, "when": "inventory_hostname == 'm1'"}, show]
    tasks += [*imported("networks", when="inventory_hostname == 'w1'"), show]

    done = play(playbook(tmp_path, tasks), PAIR)

    assert re.findall(r"without <(\w*)>", done.text) == ["", "w1", "m1"], done.output


def test_the_hosts_move_their_containers_to_a_replaced_network(play: Play, tmp_path: Path) -> None:
    """The simulated manager asks for the same move again, which ends the run."""
    move = {"action": "connect", "source": "back", "target": "back-2", "containers": ["agent"], "cluster_info": {}}
    hosts = {**PAIR, "m1": Node("manager", results={"networks": {"_move": move}})}

    done = play(playbook(tmp_path, imported("networks")), hosts, **OBJECTS)

    assert sorted(done.of("attachments")) == ["m1", "w1"], done.output
    assert "the hosts did not connect these containers: agent" in done.text
