# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Data stays with its service: holds, refused losses, notes of what ran, and operations that are not complete."""

from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.baseline import (
    missing_services,
    remaining_baselines,
    service_baselines,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.data import (
    data_problems,
    hold_steps,
    needed_hold,
    release_steps,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.drain import downtimes
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.hold import LABEL, held_spec, released_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.incomplete import incomplete
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.standalone import (
    container_baseline,
    container_notice,
    missing_containers,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.workload import Service, read_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import Storage
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.suspended_ports import suspend_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import EngineHost, plan_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.maintenance_role.tasks import refusals, returning
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.maintenance_role.turns import group

VOLUME = {"Type": "volume", "Source": "db", "Target": "/data"}
FOLDER = {"Type": "bind", "Source": "/srv/db", "Target": "/data"}
BOUND = {"Constraints": ["node.hostname==a"]}
RESTART = {"a": "restart"}


def node(name: str, availability: str = "active", hostname: str = "", labels: Any = None) -> Any:
    spec = {"Role": "worker", "Availability": availability, "Labels": labels or {}}
    return read_node(
        {"ID": name, "Version": {"Index": 1}, "Spec": spec, "Description": {"Hostname": hostname or name}, "Status": {"State": "ready"}}
    )


NODES = tuple(map(node, "abc"))
DRAINED = (node("a", "drain"), *NODES[1:])


def db(places: str, mount: Any = VOLUME, spec: Any = None, **template: Any) -> Service:
    template = {"ContainerSpec": {"Mounts": [mount] if mount else []}, **template}
    own = {"Name": "db", "Labels": {}, "Mode": {"Replicated": {"Replicas": len(places)}}, "TaskTemplate": template, **(spec or {})}
    return running(own, places)


def running(spec: Any, places: str, storage: Any = None) -> Service:
    task = {"ServiceID": "db", "DesiredState": "running", "Status": {"State": "running"}, "Spec": spec["TaskTemplate"]}
    return read_services([{"ID": "db", "Spec": spec}], [{**task, "NodeID": each} for each in places], storage)[0]


def held(service: Service, places: str) -> Service:
    """The service with the hold for a restart of the node a, and with tasks in these places."""
    return running(held_spec(service.spec, needed_hold(service, NODES, RESTART)), places)


@pytest.mark.parametrize(
    ("service", "kind", "placement"),
    [
        (db("a"), "restart", {"Constraints": ["node.id==a"]}),
        (db("a", FOLDER), "restart", {"Constraints": ["node.id==a"]}),
        (db("aa"), "restart", {"Constraints": ["node.id==a"]}),
        (db("a"), "rejoin", {"Constraints": ["node.id!=b", "node.id!=c"]}),
        (db("ab"), "restart", {"Constraints": ["node.id!=c"], "MaxReplicas": 1}),
        (db("abc", Placement={"MaxReplicas": 2}), "restart", {"MaxReplicas": 1}),
    ],
)
def test_a_task_with_data_has_no_other_node_while_its_own_is_away(service: Service, kind: str, placement: Any) -> None:
    (step,) = hold_steps(NODES, [service], {"a": kind})
    spec = held_spec(service.spec, step.call)
    assert spec["TaskTemplate"]["Placement"] == placement
    # without a placement, the service would make Engine 26.1 panic
    assert released_spec(spec) == {**service.spec, "TaskTemplate": {"Placement": {}, **service.spec["TaskTemplate"]}}
    assert not [*hold_steps(NODES, [running(spec, "".join(task["NodeID"] for task in service.tasks))], {"a": kind})]


@pytest.mark.parametrize(
    "service",
    [
        db("b"),
        db("a", None),
        db("a", {**VOLUME, "ReadOnly": True}),
        db("a", spec={"Labels": {"meshwork.swarm.disposable": "db"}}),
        db("a", Placement=BOUND),
        db("abc", Placement={"MaxReplicas": 1}),
        db("abc", spec={"Mode": {"Global": {}}}),
        running(db("a", FOLDER).spec, "a", {"a": Storage(filesystems={"/srv": "nfs4"})}),
    ],
)
def test_other_services_keep_their_spec_and_can_be_drained(service: Service) -> None:
    assert not [*hold_steps(NODES, [service], RESTART), *data_problems(NODES, [service], {"a": "drain"})]


@pytest.mark.parametrize(
    ("places", "away", "released"), [("", {}, False), ("a", RESTART, False), ("a", {}, True), ("", {"a": "removal"}, True)]
)
def test_a_hold_ends_only_when_the_task_runs_again(places: str, away: Any, released: bool) -> None:
    assert bool([*release_steps([held(db("a"), places)], away)]) == released


def test_more_tasks_on_another_node_do_not_end_a_hold() -> None:
    assert not [*release_steps([held(db("abb"), "bb")], {})] and [*release_steps([held(db("abb"), "abb")], {})]


def test_a_hold_in_its_stored_format_is_released() -> None:
    label = (
        '{"constraints": ["node.id!=c"], "format_version": 1, "has_placement": false, "max_replicas": [0, 1], "tasks": {"a": 1, "b": 1}}'
    )
    stored = db("ab", spec={"Labels": {LABEL: label}}, Placement={"Constraints": ["node.id!=c"], "MaxReplicas": 1})
    assert stored.spec == db("ab", Placement={}).spec


@pytest.mark.parametrize(
    ("service", "kind"),
    [
        (db("a"), "drain"),
        (db("abc"), "drain"),
        (db("a"), "removal"),
        (db("a", Placement=BOUND), "removal"),
        (running(db("a", Placement=BOUND).spec, ""), "removal"),
        (held(db("a"), ""), "removal"),
        (db("abc", spec={"Mode": {"Global": {}}}), "removal"),
    ],
)
def test_a_lasting_loss_needs_the_name_of_the_service(service: Service, kind: str) -> None:
    (problem,) = data_problems(NODES, [service], {"a": kind}, ["other"])
    assert str(problem).startswith("service db: its volume db is on a") and "add db to accept_data_loss" in str(problem)
    assert not [*data_problems(NODES, [service], {"a": kind}, ["db"])]


@pytest.mark.parametrize(
    ("service", "kind", "reason"),
    [
        (db("aab"), "restart", "it has 2 tasks on a and 1 on another node"),
        (db("aabc", {**VOLUME, "Source": "db-{{.Task.Slot}}"}), "restart", "it has 2 tasks on a and 1 on another node"),
        (db("a", Placement={"Constraints": ["node.id == a"]}), "rejoin", "binds it to the ID of a"),
        (replace(db("a"), document={**db("a", ForceUpdate=1).document, "UpdateStatus": {"State": "paused"}}), "restart", "last update"),
    ],
)
def test_a_node_stays_if_its_tasks_could_not_return_to_their_data(service: Service, kind: str, reason: str) -> None:
    (problem,) = data_problems(NODES, [service], {"a": kind})
    assert reason in problem.reason


@pytest.mark.parametrize(
    ("service", "kind", "line"),
    [
        (db("a"), "restart", "is down until the node is back, because it waits for its volume db there."),
        (db("abc"), "restart", "runs 2 of 3 tasks until the node is back, because it waits for its volume db there."),
        (db("aabc"), "restart", "; 1 of its tasks can then start on another node that has a copy of its own."),
        (db("a"), "removal", "and starts with an empty or old volume db on another node."),
        (db("a", Placement=BOUND), "removal", "is down from then on, because no other node meets its constraints."),
    ],
)
def test_the_plan_says_what_happens_to_the_data(service: Service, kind: str, line: str) -> None:
    (found,) = downtimes(NODES, [service], [["a"]], kind)
    assert found.startswith("Drain of a: service db ") and found.endswith(line)


def test_the_plan_names_a_service_behind_traefik() -> None:
    web = db("a", None, {"Labels": {"traefik.enable": "true"}, "UpdateConfig": {"Order": "start-first"}})
    (line,) = downtimes(NODES, [web], [["a"]])
    assert "lbswarm=true" in line and not downtimes(NODES, [web], [["b"]])


@pytest.mark.parametrize(
    ("before", "now", "nodes", "back", "missing"),
    [
        (db("a"), "", DRAINED, "", ""),
        (db("a"), "", DRAINED, "a", "runs 0 of 1 tasks"),
        (db("a"), "a", NODES, "a", ""),
        (db("a"), "b", NODES, "a", "does not run on a, which has the data of its volume db"),
        (db("a"), "n", (node("n", hostname="a"), *NODES[1:]), "n", ""),
        (db("ab", None), "b", DRAINED, "", "runs 1 of 2 tasks"),
        (db("ab", None), "bc", DRAINED, "", ""),
        (db("a", Placement=BOUND), "", (node("a", "pause"), *NODES[1:]), "a", "runs 0 of 1 tasks"),
        (db("abc", None, {"Mode": {"Global": {}}}), "bc", DRAINED, "", ""),
        (db("abc", None, {"Mode": {"Global": {}}}), "bc", NODES, "a", "runs 2 of 3 tasks"),
        (db("a", None, RestartPolicy={"Condition": "none"}), "", NODES, "a", ""),
    ],
)
def test_what_ran_must_be_back_unless_it_waits_for_a_node(before: Service, now: str, nodes: Any, back: str, missing: str) -> None:
    found = missing_services([service_baselines(NODES, [before], RESTART)], nodes, [running(before.spec, now)], [*back], None)
    assert found == ({"db": f"service db {missing}"} if missing else {})


def test_a_service_that_the_user_has_scaled_down_or_removed_is_not_missing() -> None:
    notes = [service_baselines(NODES, [db("ab")], RESTART)]
    assert not missing_services(notes, NODES, [db("b")], ["a"], None) and not missing_services(notes, NODES, [], ["a"], None)


def test_a_held_task_is_missing_without_a_note() -> None:
    assert missing_services([], NODES, [held(db("a"), "")], [], None) and not missing_services([], DRAINED, [held(db("a"), "")], [], None)


@pytest.mark.parametrize(("service", "missing"), [(db("a"), True), (db("a", Placement=BOUND), False)])
def test_after_a_removal_only_what_the_plan_has_named_can_stay_down(service: Service, missing: bool) -> None:
    assert (
        bool(missing_services([remaining_baselines(NODES, [service], ["a"])], NODES[1:], [running(service.spec, "")], [], None)) == missing
    )


def container(status: str = "running", health: str = "healthy", policy: str = "unless-stopped") -> dict[str, Any]:
    state = {"Status": status, "Health": {"Status": health}, "ExitCode": 128}
    return {
        "Name": "/member",
        "State": state,
        "HostConfig": {"RestartPolicy": {"Name": policy}},
        "NetworkSettings": {"Networks": {"front": {}}},
    }


@pytest.mark.parametrize(
    ("before", "now", "availability", "missing", "notice"),
    [
        (container(), container(), "active", "", "waits until it is healthy again"),
        (container(), container(health="starting"), "active", "is not healthy (starting)", "waits"),
        (container(), container("exited"), "pause", "is exited (exit code 128)", "waits"),
        (container(health="unhealthy"), container(health="unhealthy"), "active", "", "waits until it runs again"),
        (container(health="starting"), container(health="unhealthy"), "active", "", "waits until it runs again"),
        (container(), container("exited"), "drain", "", "stays stopped, because a drained node cannot attach it to the network front"),
        (container(policy="no"), container("exited"), "active", "", "does not start it again, because its restart policy is no"),
    ],
)
def test_a_container_must_be_back_or_in_the_plan(before: Any, now: Any, availability: str, missing: str, notice: str) -> None:
    noted = container_baseline(before, ["front", "back"])
    assert [*missing_containers([noted], {"member": now}, availability)] == ([f"container member {missing}"] if missing else [])
    assert notice in container_notice(noted, availability)


SUSPENDED = running(suspend_ports({**db("a").spec, "EndpointSpec": {"Ports": [{"PublishedPort": 80}]}}), "a")
READDRESSED = (node("a", labels={"io.meshwork.swarm.readdress": "a worker active - -"}), *NODES[1:])


@pytest.mark.parametrize(
    ("nodes", "services", "labels", "fix"),
    [
        (NODES, [], {"io.meshwork.swarm.journal.ingress-bypass": "x"}, "site --tags ingress"),
        (NODES, [SUSPENDED], {}, "site --tags ingress"),
        (NODES, [], {"io.meshwork.swarm.journal.parallel-to": "back"}, "site --tags networks"),
        (READDRESSED, [], {}, "the playbook readdress"),
        (DRAINED, [held(db("a"), "")], {}, "Run the interrupted playbook again"),
    ],
)
def test_an_incomplete_operation_is_named_with_its_fix(nodes: Any, services: Any, labels: Any, fix: str) -> None:
    (problem,) = incomplete(nodes, services, [{"Labels": labels}], "restart", ["b"])
    assert fix in problem.fix


def test_a_run_can_complete_its_own_interrupted_work() -> None:
    assert not [*incomplete(DRAINED, [held(db("a"), "")], [], "restart", ["a"]), *incomplete(READDRESSED, [], [], "rejoin", ["a"])]


def test_nodes_that_hold_the_data_of_one_service_never_share_a_batch() -> None:
    nodes = [{"id": name, "role": "worker", "state": "ready", "availability": "active", "leader": False} for name in "abcd"]
    restarts = plan_restarts([EngineHost(name, "active", name, False, "the reboot") for name in "abc"], nodes).restarts
    assert [[each.host for each in batch] for batch in group(restarts, nodes, 3, [["a", "b"]])] == [["a"], ["b", "c"]]


@pytest.mark.parametrize(
    ("availability", "waits", "result"), [("pause", True, "active"), ("pause", False, "pause"), ("drain", True, "drain")]
)
def test_a_paused_node_is_active_only_for_what_waits_for_it(availability: str, waits: bool, result: str) -> None:
    nodes = [{"host": "a", "node_id": "a", "availability": availability}]
    assert (returning(nodes, [{"waits": waits}])[0]["availability"], returning(nodes)[0]["availability"]) == (result, availability)


@pytest.mark.parametrize(
    ("managers", "reachable", "allowed", "goes"),
    [
        (1, 1, None, True),
        (2, 2, None, True),
        (3, 3, None, True),
        (3, 2, None, False),
        (3, 2, "true", True),
        (5, 4, None, True),
        (1, 1, "false", False),
    ],
)
def test_a_restart_never_costs_the_majority(managers: int, reachable: int, allowed: Any, goes: bool) -> None:
    """One or two managers cannot keep a majority, so only the caller can refuse that. With `-e`, the option is text."""
    nodes = [{"id": at, "role": "manager", "reachability": "reachable" if at < reachable else "unreachable"} for at in range(managers)]
    found = refusals({"nodes": nodes, "problems": []}, [{"host": "one", "node_id": 0}], "log-driver", allowed)
    assert [f"{reachable - 1} of {managers} managers are reachable" in each for each in found] == ([] if goes else [True])


def test_logs_keep_no_task_on_a_node_that_is_away() -> None:
    assert not [*hold_steps(NODES, [db("a", {**VOLUME, "Target": "/var/log/nginx"})], RESTART)]
