# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start before stop: the plan of a drain, the spec of a move, and the rebalance."""

from collections.abc import Sequence
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item, parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import NODE, read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.plan import RequestedNodes, plan_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.drain import (
    downtimes,
    effects,
    newly_drained,
    with_moves,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.move import (
    LABEL,
    interrupted,
    keeps_running_tasks,
    marking_spec,
    moves_by_scaling,
    moving_spec,
    only_running_have_nodes,
    original_spec,
    scaled_spec,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.rebalance import plan_rebalance
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.workload import Service, read_services

Json = dict[str, Any]
HOST_PORT = {"Ports": [{"Protocol": "tcp", "PublishedPort": 9100, "PublishMode": "host"}]}
NFS = {"VolumeOptions": {"DriverConfig": {"Options": {"type": "nfs", "device": ":/data"}}}}


def node(name: str, availability: str = "active", **labels: str) -> Item:
    spec = {"Role": "worker", "Availability": availability, "Labels": labels}
    description = {"Hostname": name, "Resources": {"MemoryBytes": 100}}
    return read_node({"ID": name, "Version": {"Index": 1}, "Spec": spec, "Description": description, "Status": {"State": "ready"}})


NODES = tuple(map(node, "abc"))


def service(
    places: str, name: str = "web", order: str = "start-first", spec: Json | None = None, update: str = "", **template: Any
) -> Service:
    """A service with one task on each node in `places`. Each has needed 7 s to start."""
    own = {"Name": name, "Labels": {}, "Mode": {"Replicated": {"Replicas": len(places)}}, "UpdateConfig": {"Order": order}}
    document = {"ID": name, "Spec": {**own, "TaskTemplate": template, **(spec or {})}, "UpdateStatus": {"State": update}}
    times = {"CreatedAt": "2026-01-01T00:00:00Z", "Status": {"State": "running", "Timestamp": "2026-01-01T00:00:07Z"}}
    return read_services(
        [document], [{"ServiceID": name, "NodeID": each, "DesiredState": "running", "Spec": template, **times} for each in places]
    )[0]


@pytest.mark.parametrize(("reported", "seconds"), [("00:00:20", 32), ("00:02:40", 17)])
def test_the_downtime_ignores_the_time_of_a_state_that_was_reported_again(reported: str, seconds: int) -> None:
    found = service("a", order="stop-first", ContainerSpec={"Healthcheck": {"Interval": 5 * 10**9, "StartPeriod": 60 * 10**9}})
    found.tasks[0]["Status"]["Timestamp"] = f"2026-01-01T{reported}Z"
    assert f"is down for about {seconds} s" in effects(NODES, [found], {"a": "restart"})[0].notice


def volume(**more: Any) -> Json:
    return {"Mounts": [{"Type": "volume", "Source": "data", **more}]}


@pytest.mark.parametrize(
    ("found", "moved", "notice"),
    [
        (service("a"), 1, ""),
        (service("aab"), 2, ""),
        (service("a", ContainerSpec=volume(**NFS)), 1, ""),
        (service("a", order="stop-first"), 0, "is down for about 19 s, because its update order is stop-first"),
        (service("ab", order="stop-first"), 0, "runs 1 of 2 tasks for about 19 s, because its update order is stop-first"),
        (service("a", ContainerSpec=volume()), 0, "is down until the node is back, because it waits for its volume data there"),
        (service("a", update="paused"), 0, "is down for about 19 s, because its last update is not complete"),
        (
            service("a", Placement={"Constraints": ["node.hostname==a"]}),
            0,
            "until the node is back, because no other node meets its constraints",
        ),
        (
            service("abc", Placement={"MaxReplicas": 1}),
            0,
            "runs 2 of 3 tasks until the node is back, because no other node has room within",
        ),
        (service("aab", Resources={"Reservations": {"MemoryBytes": 60}}), 1, "because no other node has room for its reservations"),
        (service("a", spec={"EndpointSpec": HOST_PORT}), 1, "does not answer on the host port 9100/tcp of this node"),
        (service("abc", spec={"EndpointSpec": HOST_PORT}), 0, "because no other node has its host port 9100/tcp free"),
        (service("abc", spec={"Mode": {"Global": {}}}), 0, ""),
        (service("a", spec={"Mode": {"Global": {}}}), 0, "is down until the node is back, because it is a global service"),
        (service("a", order="stop-first", RestartPolicy={"Condition": "none"}), 0, "is down until its next update"),
    ],
)
def test_a_service_moves_first_or_is_named_with_its_downtime(found: Service, moved: int, notice: str) -> None:
    (effect,) = effects(NODES, [found], {"a": "restart"})
    assert effect.moved == moved
    assert notice in effect.notice and bool(notice) == bool(effect.notice)


def test_the_plan_names_each_node_on_which_a_service_stops() -> None:
    lines = downtimes(NODES, [service("a"), service("bc", "api", "stop-first")], [["a"], ["b", "c"]])
    assert lines[0] == "Drain of b, c: service api is down for about 19 s, because its update order is stop-first."


def steps(nodes: Sequence[Item], services: Sequence[Service], *entries: Json) -> Sequence[Any]:
    plan = plan_nodes(RequestedNodes(parse_items(NODE, entries, "nodes", key="id")), tuple(nodes))
    return with_moves(plan, newly_drained(plan, ["a"]), services, {"a": "drain"}).steps


def test_a_node_is_paused_with_its_labels_before_tasks_move() -> None:
    """Another node becomes active first, since only it has room."""
    entries = ({"id": "a", "availability": "drain", "labels": {"record": "x"}}, {"id": "b", "availability": "active"})
    _active, pause, move, drain = steps([node("a"), node("b", "drain")], [service("a"), service("a", "db", "stop-first")], *entries)
    assert pause.call.body == {"Role": "worker", "Availability": "pause", "Labels": {"record": "x"}}
    assert move.description == "move 1 task of service web from a, start-first"
    assert drain.call.body["Availability"] == "drain" and "service db is down for about 19 s" in drain.impact


def test_without_a_move_a_node_is_drained_at_once() -> None:
    assert [step.description for step in steps(NODES, [service("b")], {"id": "a", "availability": "drain"})] == ["drain node a"]


@pytest.mark.parametrize("placement", [None, {}, {"Constraints": ["node.id!=a"], "Platforms": [{"OS": "linux"}]}])
def test_a_move_leaves_the_spec_as_it_was(placement: Json | None) -> None:
    """An empty placement stays: Engine 26.1 panics if a task has a placement, and its service has none."""
    spec = service("ab", **({} if placement is None else {"Placement": placement})).spec
    for moving in (moving_spec(spec, ["a", "b"], 2, 60), marking_spec(spec, ["a", "b"], 2, 60)):
        assert {"node.id!=a", "node.id!=b"} <= set(moving["TaskTemplate"]["Placement"]["Constraints"])
        assert original_spec(moving) == {**spec, "TaskTemplate": {"Placement": {}, **spec["TaskTemplate"]}}
        assert len(interrupted([{"ID": "1", "Spec": moving}, {"ID": "2", "Spec": spec}])) == 1


def test_the_new_tasks_of_a_move_have_the_placement_of_their_service() -> None:
    one, two = (service(places, Placement={"Constraints": ["node.role==worker"]}).spec for places in ("a", "ab"))
    assert moves_by_scaling(two) and scaled_spec(two, 1)["TaskTemplate"] == two["TaskTemplate"]
    assert scaled_spec(two, 1)["Mode"] == {"Replicated": {"Replicas": 3}} and original_spec(scaled_spec(two, 1)) == two
    assert not moves_by_scaling(one) and moving_spec(one, ["a"], 1, 60)["TaskTemplate"] == {**one["TaskTemplate"], "ForceUpdate": 1}


def test_moved_tasks_of_a_service_without_a_placement_get_the_empty_one_that_stays() -> None:
    scaled = scaled_spec(service("ab").spec, 1)
    assert scaled["TaskTemplate"] == original_spec(marking_spec(original_spec(scaled), ["a"], 1, 60))["TaskTemplate"] == {"Placement": {}}


def test_tasks_that_use_their_slot_number_keep_it() -> None:
    assert not moves_by_scaling(service("ab", ContainerSpec={"Hostname": "zk-{{.Task.Slot}}"}).spec)


def test_replicas_that_the_user_has_set_after_an_interrupted_move_stay() -> None:
    five = {"Replicated": {"Replicas": 5}}
    assert original_spec({**scaled_spec(service("ab").spec, 1), "Mode": five})["Mode"] == five


@pytest.mark.parametrize(("state", "counter"), [("running", 1), ("starting", 0)])
def test_a_forced_move_ends_with_the_counter_of_the_task_that_runs(state: str, counter: int) -> None:
    old = {"DesiredState": "running", "Status": {"State": "running"}, "Spec": {}}
    new = {**old, "Status": {"State": state}, "Spec": {"ForceUpdate": 1}}
    assert original_spec(moving_spec(service("a").spec, ["a"], 1, 60), [old, new])["TaskTemplate"]["ForceUpdate"] == counter


@pytest.mark.parametrize(("place", "safe"), [("b", False), ("", True)])
def test_a_failed_move_scales_down_only_when_docker_would_remove_the_failed_task(place: str, safe: bool) -> None:
    old = {"NodeID": "a", "DesiredState": "running", "Status": {"State": "running"}}
    assert only_running_have_nodes([old, {**old, "NodeID": place, "Status": {"State": "pending"}}]) == safe


def test_a_move_in_the_format_of_its_first_release_is_completed() -> None:
    label = '{"constraints": ["node.id!=a"], "format_version": 1, "update_config": {"Order": "start-first"}}'
    found = service("a", spec={"Labels": {LABEL: label}}, update="updating", Placement={"Constraints": ["node.id!=a"]})
    assert found.spec == service("a", Placement={}).spec and not found.obstacle
    with pytest.raises(SwarmError, match="its value is not valid"):
        original_spec({"Name": "web", "Labels": {LABEL: "x"}})


@pytest.mark.parametrize(
    ("new", "safe"),
    [
        ({"ID": "1"}, False),
        ({"ID": "9"}, True),
        ({"ID": "1", "NodeID": ""}, True),
        ({"ID": "1", "DesiredState": "ready"}, True),
        ({"ID": "1", "Status": {"State": "running"}}, True),
    ],
)
def test_a_failed_move_ends_only_if_docker_keeps_the_running_task(new: Json, safe: bool) -> None:
    old = {"ID": "5", "Slot": 1, "NodeID": "a", "DesiredState": "running", "Status": {"State": "running"}}
    assert keeps_running_tasks([old, {**old, "NodeID": "b", "Status": {"State": "starting"}, **new}]) == safe


@pytest.mark.parametrize(
    ("services", "moves"),
    [
        ([service("aaaaccc")], [("web", "a", 2)]),
        ([service("aaaaaa")], [("web", "a", 4)]),
        ([service("aabc")], []),
        ([service("ab")], []),
        ([service("aab", Placement={"Constraints": ["node.hostname!=c"]})], []),
        ([service("ac"), service("ac", "api", "stop-first"), service("a", "db", "stop-first")], [("web", "a", 1)]),
    ],
)
def test_the_rebalance_moves_as_few_tasks_as_it_can(services: list[Service], moves: list[tuple[str, str, int]]) -> None:
    planned, _staying = plan_rebalance(NODES, services)
    assert [(step.call.service_id, *step.call.nodes, step.call.count) for step in planned] == moves
    assert len({step.stage for step in planned}) == len(planned), "a service has one move at a time"


def test_tasks_that_are_spread_over_zones_stay() -> None:
    nodes = [node("a", zone="1"), node("b", zone="2"), node("c", zone="2"), node("d", zone="2")]
    placement = {"Preferences": [{"Spread": {"SpreadDescriptor": "node.labels.zone"}}]}
    assert plan_rebalance(nodes, [service("aaabcd", Placement=placement)]) == ([], [])
    assert plan_rebalance(nodes, [service("bbccdd", Placement=placement)])[0]


@pytest.mark.parametrize(
    ("found", "unchecked", "reason"),
    [
        (service("aaa", order="stop-first"), [], "its update order is stop-first"),
        (
            service("aaa", ContainerSpec={"Mounts": [{"Type": "bind", "Source": "/srv/db"}]}),
            [],
            "the data of its folder /srv/db does not move",
        ),
        (service("aaa"), ["web"], "it has no health check"),
        (service("aaa", spec={"Mode": {"Replicated": {"Replicas": 4}}}), [], "it does not run all its tasks"),
    ],
)
def test_a_move_that_could_cost_a_request_is_only_reported(found: Service, unchecked: list[str], reason: str) -> None:
    planned, (line,) = plan_rebalance(NODES, [found], unchecked)
    assert planned == [] and line.startswith(f"service web stays where it is, because {reason}")
