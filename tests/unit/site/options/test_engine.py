# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which nodes the role engine restarts, from the results of daemon_config on all hosts."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.tasks import choose_backup_manager
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import find_waiting_engines, plan_engine_restarts
from fakes.site import report, run_of

NODE = {"state": "ready", "availability": "active", "manager_address": ""}
NODES = [
    {**NODE, "id": "n1", "hostname": "m1", "address": "10.0.0.1", "role": "manager", "leader": True, "reachability": "reachable"},
    {**NODE, "id": "n2", "hostname": "w1", "address": "10.0.0.2", "role": "worker", "leader": False, "reachability": ""},
]


def swarm(found: dict[str, str], **common: Any) -> Run:
    """One manager and one worker, with the same result of daemon_config."""
    config = {"member": True, "saved_availability": "", "saved_node_id": "", **found}
    hosts = {"m1": {"live_manager_info": {**report(1, "manager"), "nodes": NODES}}, "w1": {"live_manager_info": report(2, "worker")}}
    return run_of(hosts, common={"engine_config": config, **common})


def test_the_worker_restarts_first_and_the_only_manager_only_if_that_is_allowed() -> None:
    found = {"_restart_reason": "log-driver"}
    (problem,) = plan_engine_restarts(swarm(found))["problems"]
    assert problem.startswith("m1: ") and "the swarm would have no manager" in problem
    assert [each["hosts"] for each in plan_engine_restarts(swarm(found, engine_allow_interruption=True))["steps"]] == [["w1"], ["m1"]]


def test_a_repair_restarts_only_the_hosts_that_it_names() -> None:
    (restart,) = plan_engine_restarts(swarm({}, engine_repairs={"w1": "a lost routing mesh"}))["steps"]
    assert (restart["hosts"], restart["reason"], restart["manager"]) == (["w1"], "a lost routing mesh", "m1")


@pytest.mark.parametrize(
    ("found", "variables", "waits"),
    [
        ({"_restart_reason": ""}, {}, False),
        ({"_restart_reason": "log-driver"}, {}, True),
        ({}, {"engine_repairs": {"w1": "a repair"}, "engine_restart": "never"}, False),
        ({"saved_availability": "active"}, {"engine_restart": "never"}, True),
    ],
)
def test_the_swarm_is_read_only_if_a_node_has_work(found: dict[str, str], variables: dict[str, Any], waits: bool) -> None:
    assert find_waiting_engines(swarm(found, **variables)) == {"any": waits}


@pytest.mark.parametrize(("data", "chosen"), [([], "m2"), (["n2"], "m3"), (["n2", "n3"], "m1"), (["n1", "n2", "n3"], "m2")])
def test_a_backup_avoids_managers_with_data_and_then_the_leader(data: list[str], chosen: str) -> None:
    hosts = {f"m{at}": {"live_manager_info": {**report(at, "manager"), "nodes": NODES}} for at in (1, 2, 3)}
    note = {"services": {node: {"data": {node: ""}} for node in data}}
    assert choose_backup_manager(run_of(hosts, common={"backup_swarm": note})) == {"host": chosen}


def test_a_host_with_a_note_of_an_earlier_run_has_the_first_turn_except_in_a_repair() -> None:
    common = {"maintenance_found": {"noted": True}, "engine_allow_interruption": True}
    plan = plan_engine_restarts(swarm({"_restart_reason": ""}, **common))
    assert [step["hosts"] for step in plan["steps"]] == [[], []] and "wait for what ran there" in plan["summary"][0]
    assert not plan_engine_restarts(swarm({}, engine_repairs={}, **common))["steps"]


def test_a_node_that_an_earlier_release_has_left_drained_gets_its_availability() -> None:
    found = {"saved_availability": "pause", "saved_node_id": "n2"}
    (step,) = plan_engine_restarts(swarm({"_restart_reason": ""}, maintenance_found=found))["steps"]
    assert (step["nodes"], step["hosts"]) == ([{"host": "w1", "node_id": "n2", "availability": "pause"}], [])
