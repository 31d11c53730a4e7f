# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No run publishes a limited port while a node can lack its limit. Other changes go on, and name what is left to do."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.action._show import outcome_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role import limit_verdict, moved_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import after_firewall
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import LAST_LINES
from fakes.site import report, run_of

from .test_limits import DEPLOY, DOWN, HAS, INVENTORY, LIMIT, OLD, OPEN, ROLE, plans_of_a_move

MANAGER = {"id": "n1", "address": "10.0.0.1", "hostname": "m1", "role": "manager", "state": "ready"}
WORKER = {"id": "n2", "address": "10.0.0.2", "hostname": "w1", "role": "worker", "state": "down"}
READY = {**WORKER, "state": "ready"}
OTHER = {**READY, "id": "n9", "address": "10.0.0.9", "hostname": "other"}
WAYS = {"site": {}, "tags": {"tags": ["services"]}, "limit": {"targeted": ["m1"]}, "service": DEPLOY, "role": ROLE}
PLAN = {"site_plan": {"_planned": ["m1"], "_unplanned": [], "_done": ["Applied."]}}


def without_worker(nodes: Any, swarm: Any = (), variables: Any = (), worker: Any = (), **options: Any) -> Any:
    """The run after it has asked for the limits. The manager has them, and w1 does not answer."""
    manager = {**report(1, "manager", live_manager=True), "nodes": [MANAGER, *nodes], "_published": {}, "_limits": [LIMIT], **dict(swarm)}
    hosts = {"m1": {"live_manager_info": manager}, "w1": dict(worker)}
    common, options = {**INVENTORY, **dict(variables)}, {"active": ["m1"], **options}
    requests = run_of(hosts, common=common, **options).hosts.limits
    results = [{**(HAS if request["host"] == "m1" else DOWN), "firewall_request": request} for request in requests]
    return run_of(hosts, common={"__firewall_limits": {"results": results}, **common}, **options)


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("node", [WORKER, {**OTHER, "state": "down"}], ids=["same name", "other name and address"])
def test_no_way_publishes_a_limited_port_while_a_node_is_down(way: str, node: Any) -> None:
    (problem,) = limit_verdict.judge_limits(without_worker([node], **WAYS[way]))["problems"]
    assert problem.startswith("w1: swarm_published limits 9000/tcp")
    assert "remove_node" in problem and "--skip-tags firewall" in problem


@pytest.mark.parametrize("way", ["site", "tags"])
def test_site_stops_for_a_node_that_only_the_swarm_reaches(way: str) -> None:
    assert limit_verdict.judge_limits(without_worker([READY], **WAYS[way]))["problems"]


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    "case",
    [
        {"nodes": [WORKER], "swarm": OPEN},
        {"nodes": [WORKER], "variables": {"swarm_published": [OLD]}},
        {"nodes": [WORKER], "skipped_tags": ["firewall"]},
        {"nodes": []},
        {"nodes": [{**MANAGER, "id": "old", "state": "down"}]},
    ],
    ids=["published port", "port without a limit", "consent", "removed node", "stale node"],
)
def test_other_deploys_go_on(way: str, case: Any) -> None:
    found = limit_verdict.judge_limits(without_worker(**case, **WAYS[way]))
    assert (found["problems"], found["warnings"]) == ([], [])


@pytest.mark.parametrize(("in_force", "state"), [([], "ready"), ([LIMIT], "down"), ([LIMIT], "ready")])
def test_a_node_outside_of_the_inventory_counts(in_force: Any, state: str) -> None:
    run = without_worker([READY, {**OTHER, "state": state}], {"_limits": in_force}, active=["m1", "w1"])
    (message,) = limit_verdict.judge_limits(run)["problems"]
    assert message.startswith("other: ") and "not in the inventory" in message


def test_a_rollback_to_a_limited_port_waits_for_the_node() -> None:
    run = without_worker([WORKER], variables={"swarm_services": []}, selection={"action": "rollback"})
    (problem,) = moved_ports.plan_limits(run, {"m1": plans_of_a_move()})["problems"]
    assert problem.startswith("w1: swarm_published limits 9000/tcp")


@pytest.mark.parametrize("task", ["services", "stacks"])
@pytest.mark.parametrize(("result", "stops"), [({}, True), ({"failed": True}, True), ({"unreachable": True}, True), ({"rules": []}, False)])
def test_a_node_that_fails_before_it_has_the_limit_stops_the_deploy(task: str, result: Any, stops: bool) -> None:
    worker = {"live_manager_info": report(2, "worker"), "firewall_result": result}
    run = without_worker([READY], variables={**PLAN, "site_phase": {}, "__firewall_limits": {}}, worker=worker)
    assert ("w1: swarm_published limits 9000/tcp" in str(BY_NAME[task].options.problems(run))) == stops


@pytest.mark.parametrize("change", ["limit 9000/tcp to peers", "remove peer 10.0.0.7", "allow ESP between the hosts of the swarm"])
def test_the_last_lines_of_site_name_what_a_node_has_missed(change: str) -> None:
    plans = {"site_host_plan": {"plans": {"firewall": {"summary": [["update", change]]}}}}
    outcome = outcome_of(LAST_LINES["site_outcome"], without_worker([WORKER], OPEN, {**PLAN, **plans}))
    assert outcome.omitted[0] == f"The firewall of w1 keeps its old rules, and can lack this: {change}."
    assert outcome.following[0] == "Update w1 as soon as possible: ansible-playbook meshwork.swarm.site"


@pytest.mark.parametrize(
    ("swarm", "options", "missed"),
    [
        ({**OPEN, "_limits": []}, {}, ["limit 9000/tcp."]),
        ({}, {"skipped_tags": ["firewall"]}, ["limit 9000/tcp."]),
        ({**OPEN, "overlays": {"encrypted": []}}, {}, ["allow ESP for network back."]),
        (OPEN, {}, []),
    ],
)
def test_the_last_lines_of_a_deploy_do_the_same(swarm: Any, options: Any, missed: list[str]) -> None:
    variables = {**PLAN, "swarm_networks": [{"name": "back", "encrypted": True}]}
    outcome = outcome_of(LAST_LINES["site_outcome"], without_worker([WORKER], swarm, variables, **DEPLOY, **options))
    assert [line.partition(": ")[2] for line in outcome.omitted] == missed
    assert len(outcome.following) == len(missed)


def test_the_role_names_a_host_that_has_missed_its_change() -> None:
    (note,) = after_firewall(without_worker([WORKER]), {"changed": True})["notes"]
    assert note.startswith("The firewall of w1 keeps its old limits")
