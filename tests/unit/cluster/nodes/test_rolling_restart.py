# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which the Engines of a swarm are restarted."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import (
    DRAINED,
    plan_restarts,
    read_hosts,
    show_restarts,
)
from hypothesis import given
from hypothesis import strategies as st


def restart_plan(hosts, nodes, method=DRAINED, allow_interruption=False, managers=()):
    plan = plan_restarts(read_hosts(hosts), nodes, method, allow_interruption, managers)
    return show_restarts(plan)


def node(name: str, role: str = "manager", leader: bool = False, **other: str) -> dict[str, Any]:
    reachability = "reachable" if role == "manager" else ""
    common = {"state": "ready", "availability": "active", "reachability": reachability}
    return {"id": f"id-{name}", "hostname": name, "role": role, "leader": leader, **common, **other}


def host(name: str, reason: str = "log-driver", saved: str = "", live: bool = True, state: str = "active") -> dict[str, Any]:
    membership = {"state": state, "node_id": f"id-{name}", "live_manager": live}
    return {"host": name, "membership": membership, "reason": reason, "saved_availability": saved}


THREE = [node("m1", leader=True), node("m2"), node("m3"), node("w1", "worker")]
ALL = [host("m1"), host("m2"), host("m3"), host("w1", live=False)]


def test_workers_restart_first_and_the_leader_last() -> None:
    plan = restart_plan(ALL, THREE)
    assert [restart["host"] for restart in plan["restarts"]] == ["w1", "m2", "m3", "m1"]
    assert [restart["manager"] for restart in plan["restarts"]] == ["m1", "m1", "m1", "m2"]
    assert all(restart["drain"] and restart["restart"] and restart["availability"] == "active" for restart in plan["restarts"])
    assert plan["summary"][0] == "1. w1 (worker, active): restart the Engine for log-driver (its tasks move to other nodes)"


def test_an_interrupted_restart_is_completed_first() -> None:
    nodes = [THREE[0], THREE[1], node("m3", availability="drain"), THREE[3]]
    plan = restart_plan([host("m1"), host("m2", ""), host("m3", "", "pause"), host("w1", "", live=False)], nodes)
    first, second = plan["restarts"]
    assert (first["host"], first["restart"], first["drain"], first["availability"]) == ("m3", False, False, "pause")
    assert first["description"] == "m3 (manager, pause): restore the availability pause after an interrupted run"
    assert second["host"] == "m1"


@pytest.mark.parametrize(
    ("saved_node", "member", "outdated"),
    [("id-w1", True, []), ("", True, []), ("id-before", True, ["w1"]), ("id-w1", False, ["w1"]), ("", False, ["w1"])],
)
def test_the_saved_availability_of_an_earlier_node_is_outdated(saved_node: str, member: bool, outdated: list[str]) -> None:
    left = {**host("w1", "", "active", live=False), "saved_node_id": saved_node, "member": member}
    if not member:
        left["membership"] = {"state": "inactive", "node_id": "", "live_manager": False}
    plan = restart_plan([*(host(each["hostname"], "") for each in THREE[:3]), left], THREE)
    assert plan["outdated"] == outdated
    assert [restart["host"] for restart in plan["restarts"]] == ([] if outdated else ["w1"])
    assert not outdated or plan["summary"] == ["w1: discard the saved availability active, which belongs to an earlier node of this host"]


def test_the_saved_availability_of_a_locked_manager_is_kept() -> None:
    locked = {**host("m1", "", "active", live=False, state="locked"), "saved_node_id": "id-m1", "member": True}
    locked["membership"]["node_id"] = ""
    assert restart_plan([locked], THREE)["outdated"] == []


@pytest.mark.parametrize("reason", ["", "log-driver"])
def test_an_interrupted_restart_of_a_locked_manager_is_completed(reason: str) -> None:
    """With autolock, a manager is locked between its restart and the next task of the run."""
    (restart,) = restart_plan([host("m2", ""), host("m1", reason, "active", live=False, state="locked")], THREE)["restarts"]
    assert (restart["host"], restart["restart"], restart["availability"], restart["manager"]) == ("m1", bool(reason), "active", "m2")


def test_a_drained_node_stays_drained() -> None:
    nodes = [*THREE[:3], node("w1", "worker", availability="drain")]
    (restart,) = restart_plan([*(host(each["hostname"], "") for each in THREE[:3]), host("w1", live=False)], nodes)["restarts"]
    assert (restart["drain"], restart["availability"]) == (False, "drain")


def test_a_node_is_not_drained_if_that_is_not_requested_or_not_possible() -> None:
    assert not any(restart["drain"] for restart in restart_plan(ALL, THREE, "direct")["restarts"])
    (restart,) = restart_plan([host("m1")], [THREE[0]], "drained", True)["restarts"]
    assert (restart["drain"], restart["manager"]) == (False, "m1")
    assert "without draining, since no other node accepts tasks" in restart["description"]


@pytest.mark.parametrize(
    ("hosts", "nodes", "loss"),
    [
        ([host("m1")], [THREE[0]], "would have no manager"),
        (
            ALL,
            [*THREE[:2], node("m3", reachability="unreachable", state="down"), THREE[3]],
            "would lose its majority: 1 of 3 managers reachable, a majority is 2",
        ),
    ],
)
def test_a_restart_that_costs_the_majority_is_refused(hosts: list[dict[str, Any]], nodes: list[dict[str, Any]], loss: str) -> None:
    plan = restart_plan(hosts, nodes)
    (problem,) = plan["problems"]
    assert plan["restarts"] == [] and problem.startswith("m1: ") and loss in problem and "restart for log-driver" in problem
    assert "Start all managers" in problem and "`engine_allow_interruption: true`" in problem


@pytest.mark.parametrize(
    ("hosts", "nodes", "message"),
    [
        (
            [host("w1", live=False)],
            [],
            "w1: its Engine must be restarted, but the inventory has no live manager. Start the managers first, or set "
            "engine_restart: never "
            "and restart Docker yourself.",
        ),
        (
            [host("w1", "", "active", live=False)],
            [],
            "w1: an interrupted run must restore its availability (active), but the inventory has no live manager. "
            "Start the managers first.",
        ),
        (
            [host("m1", state="pending", live=False)],
            THREE,
            "m1: its Engine must be restarted, but its state in the swarm is pending. Make it an active node of the swarm first, or set "
            "engine_restart: never and restart Docker yourself.",
        ),
        (
            [host("x")],
            THREE,
            "x: the managers do not list its node id-x. It is in another swarm, or was removed from this one. Make it leave its swarm "
            "(meshwork.swarm.membership, state: left).",
        ),
    ],
)
def test_a_restart_that_cannot_be_verified_is_refused(hosts: list[dict[str, Any]], nodes: list[dict[str, Any]], message: str) -> None:
    plan = restart_plan(hosts, nodes)
    assert plan["restarts"] == [] and plan["problems"] == [message]


@given(
    reachable=st.lists(st.booleans(), min_size=1, max_size=7),
    waiting=st.lists(st.booleans(), min_size=7, max_size=7),
    method=st.sampled_from(["drained", "direct"]),
)
def test_no_restart_costs_the_majority(reachable: list[bool], waiting: list[bool], method: str) -> None:
    nodes = [node(f"m{at}", reachability="reachable" if up else "unreachable") for at, up in enumerate(reachable)]
    hosts = [host(f"m{at}", "x" if waiting[at] else "") for at in range(len(reachable))]
    for restart in restart_plan(hosts, nodes, method)["restarts"]:
        left = [each for each in nodes if each["reachability"] == "reachable" and each["id"] != restart["node_id"]]
        was_lost = [each for each in nodes if each["reachability"] == "reachable"] == left
        assert len(left) > len(nodes) // 2 or was_lost


def test_hosts_outside_a_swarm_are_ignored() -> None:
    plan = restart_plan([host("x", state="inactive", live=False)], [])
    assert plan["restarts"] == [] and plan["problems"] == []
