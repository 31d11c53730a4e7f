# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One plan from the plans of all hosts: merged changes, problems and warnings, and the roles that have something to do."""

import json
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import planned
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.across_hosts import plan_listed_nodes, whole_plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import Change, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.node_names import entries_by_name
from fakes.site import report, run_of

NOTHING = planned([])


def changes(name: str, **plan: Any) -> list[tuple[str, str, str]]:
    """The role, the action and the description of the changes of a single plan."""
    return [(change.role, change.action, change.description) for change in plan_site({"n1": {name: {**NOTHING, **plan}}}).changes]


def test_the_same_change_on_several_hosts_is_listed_once() -> None:
    load, other = planned([("delete", "delete vx-1")]), planned([("delete", "delete vx-2")])
    plan = plan_site({"n1": {"host": load}, "n2": {"host": other}, "n3": {"host": load}})
    assert plan.changes == (
        Change("host", ("n1", "n3"), "delete", "delete vx-1"),
        Change("host", ("n2",), "delete", "delete vx-2"),
    )


def test_changes_are_in_the_order_in_which_the_roles_apply_them() -> None:
    manager = {name: planned([("update", name)]) for name in ("services", "networks", "cluster", "engine")}
    worker = {name: planned([("update", name)]) for name in ("attachments", "local_networks", "membership", "engine")}
    plan = plan_site({"w1": worker, "m1": manager})
    assert [change.description for change in plan.changes] == [
        "engine",
        "cluster",
        "membership",
        "local_networks",
        "networks",
        "services",
        "attachments",
    ]
    assert plan.roles == ["engine", "cluster", "networks", "services", "attachments"]


def test_swarm_changes_have_no_host_but_a_swarm_begins_on_one() -> None:
    plan = plan_site({"m1": {"cluster": planned([("init", "create a swarm")]), "networks": planned([("create", "create network back")])}})
    assert [(change.where, change.action) for change in plan.changes] == [(("m1",), "init"), (("swarm",), "create")]


@pytest.mark.parametrize("name", ["absent_secrets", "absent_configs", "secrets", "configs", "services"])
def test_the_role_services_applies_all_plans_about_services(name: str) -> None:
    assert changes(name, steps=[{"action": "remove", "description": "remove"}]) == [("services", "remove", "remove")]


@pytest.mark.parametrize(
    ("results", "expected"),
    [
        ({"_restart_reason": "", "saved_availability": ""}, []),
        ({"_restart_reason": "ipv6"}, [("restart", "restart Docker: ipv6")]),
        ({"saved_availability": "active"}, [("update", "set the availability to active again, after an interrupted run")]),
    ],
)
def test_the_plan_has_what_the_role_engine_does_around_its_module(results: dict[str, Any], expected: list[tuple[str, str]]) -> None:
    assert changes("engine", results=results) == [("engine", *each) for each in expected]


def test_the_ingress_network_of_a_new_swarm_is_created_once() -> None:
    ingress = {"ingress": planned([("create", "create overlay network ingress")])}
    new, old = (plan_site({"m1": {"cluster": planned([(action, action)]), **ingress}}) for action in ("init", "update"))
    assert ([each["role"] for each in new.includes], [each["role"] for each in old.includes]) == (["cluster"], ["cluster", "ingress"])


def test_unfinished_work_is_a_change_so_that_its_role_waits_for_it() -> None:
    pending = ["service web: 1 of 2 tasks running"]
    assert changes("services", pending=pending) == [("services", "wait", "wait: service web: 1 of 2 tasks running")]


def test_messages_are_listed_once_with_their_hosts() -> None:
    clock = {**NOTHING, "warnings": ["the clock is wrong"], "problems": ["no room"]}
    plan = plan_site(
        {"n1": {"host": clock, "firewall": clock}, "n2": {"host": clock}, "n3": {"networks": {**NOTHING, "problems": ["networks[0]: no"]}}},
        problems=["invalid inventory", "invalid inventory"],
        warnings=["one manager"],
    )
    assert plan.problems == ("invalid inventory", "n1, n2: no room", "networks[0]: no")
    assert plan.warnings == ("one manager", "n1, n2: the clock is wrong")


def test_the_plan_can_be_written_as_json() -> None:
    plan = plan_site({"n1": {"cluster": planned([("init", "create a swarm")])}, "n2": {"engine": {**NOTHING, "problems": ["too old"]}}})
    assert json.loads(json.dumps(plan.shown())) == {
        "format_version": 1,
        "status": "error",
        "outcome": "not_applied",
        "changes": [{"role": "cluster", "where": ["n1"], "action": "init", "description": "create a swarm"}],
        "problems": ["n2: too old"],
        "faults": [],
        "warnings": [],
        "roles": ["cluster"],
        "unplanned": [],
        "unlisted": [],
    }


def plan_of(**reports: dict[str, Any]) -> list[tuple[str, str]]:
    """The hosts and the actions of the changes that only the controller plans."""
    planned_by_host = {"plans": {}, "mistakes": [], "notes": []}
    hosts = {name: {"live_manager_info": info, "site_host_plan": planned_by_host} for name, info in reports.items()}
    plan = whole_plan(run_of(hosts, planning=True, skipped_tags=["preflight"]))
    return [(" ".join(change.where), change.action) for change in plan.changes]


@pytest.mark.parametrize(
    ("worker", "actions"),
    [
        (report(2, "worker", True), []),
        (report(2), ["join"]),
        (report(2, "worker", False), ["repair"]),
        (report(2, "worker", True, restart_needed=True), ["repair"]),
    ],
    ids=["member", "new host", "no routing mesh", "no new networks"],
)
def test_membership_of_a_host(worker: dict[str, Any], actions: list[str]) -> None:
    assert plan_of(m1=report(1, "manager", True), w1=worker) == [("w1", action) for action in actions]


def test_the_first_manager_does_not_join() -> None:
    assert plan_of(m1=report(1), m2=report(2)) == [("m2", "join")]


def test_the_role_nodes_demotes_the_manager_of_the_run() -> None:
    assert plan_of(w1=report(1, "manager", True), m1=report(2, "worker", True)) == [("w1", "demote")]


LISTED: dict[str, Any] = {"labels": {}, "availability": "active", "state": "ready", "leader": False, "reachability": ""}
NODES = [
    {**LISTED, "id": "id-m1", "hostname": "m1", "role": "manager", "leader": True, "reachability": "reachable"},
    {**LISTED, "id": "id-w1", "hostname": "w1", "role": "worker"},
]


@pytest.mark.parametrize(
    ("requested", "steps", "problems"),
    [
        ({"id": "id-w1", "role": "worker"}, [], []),
        ({"id": "id-w1", "availability": "drain"}, ["drain node w1"], []),
        ({"id": "", "labels": {"zone": "a"}}, ["update node w1: labels (zone added)"], []),
        ({"id": "id-m1", "role": "worker"}, ["demote node m1"], ["node m1: it is the last manager. Promote another node first."]),
        ({"id": "id-w1", "role": "boss"}, [], ["node w1.role: 'boss' is not valid. Use one of worker, manager."]),
    ],
    ids=["unchanged", "drained", "new host", "last manager", "invalid value"],
)
def test_nodes_are_planned_from_the_list_of_a_manager_outside_of_the_run(
    requested: dict[str, Any], steps: list[str], problems: list[str]
) -> None:
    with entries_by_name():
        plan = plan_listed_nodes([{"name": "w1", **requested}], NODES)
    assert ([step["description"] for step in plan["steps"]], plan["problems"]) == (steps, problems)


@pytest.mark.parametrize(("labels", "merges"), [({}, False), ({"old": None}, True)], ids=["without merge", "without a value"])
def test_the_plan_without_the_manager_shows_that_a_label_is_removed(labels: dict[str, Any], merges: bool) -> None:
    listed = [NODES[0], {**NODES[1], "labels": {"old": "1"}}]
    (step,) = plan_listed_nodes([{"id": "id-w1", "name": "w1", "labels": labels}], listed, merges)["steps"]
    assert "old" in step["description"]
