# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The progress of services. The documents and tasks are from Engine 20.10.24 in the lab, without irrelevant keys."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import NotReady
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import instant
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.convergence import progress
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.failures import failure_report
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.service_progress import Progress, unfinished, with_attempts

NODES = {"n1": "node1", "n2": "node2"}
STARTED, NOW = "2026-11-28T19:01:33.789448635Z", instant("2026-11-28T19:01:36.844174267Z")
TEMPLATE = {"ContainerSpec": {"Image": "meshwork-lab:1"}, "ForceUpdate": 0}


def service(mode: dict[str, Any] | None = None, desired: int = 2, **fields: Any) -> dict[str, Any]:
    spec = {"Name": "web", "Mode": mode or {"Replicated": {"Replicas": 2}}, "TaskTemplate": {**TEMPLATE, "Runtime": "container"}}
    return {"Spec": spec, "ServiceStatus": {"RunningTasks": 0, "DesiredTasks": desired}, **fields}


def task(
    state: str, slot: int = 0, node: str = "n1", requested: str = "running", error: str = "", code: int = 0, **fields: Any
) -> dict[str, Any]:
    status = {"State": state, "Timestamp": STARTED, "ContainerStatus": {"ExitCode": code}, **({"Err": error} if error else {})}
    place = {**({"Slot": slot} if slot else {}), **({"NodeID": node} if node else {})}
    return {"Spec": TEMPLATE, "DesiredState": requested, "Status": status, "UpdatedAt": STARTED, **place, **fields}


FAILED = {"state": "failed", "requested": "shutdown", "error": "task: non-zero exit (3)", "code": 3}


@pytest.mark.parametrize(
    ("tasks", "line"),
    [
        ([], "web 0/2 running"),
        ([task("running", 1), task("running", 2)], "web 2/2 running"),
        ([task("starting", 1), task("ready", 2, "n2")], "web 0/2 running, 2 starting (node1, node2)"),
        ([task("pending", 1, ""), task("preparing", 2, "n2")], "web 0/2 running, 1 pending, 1 preparing (node2)"),
        (
            [task("running", 1), task("starting", 2, "n2"), task(slot=2, **FAILED)],
            "web 1/2 running, 1 starting (node2), 1 failed (node1: task: non-zero exit (3))",
        ),
        (
            [task("running", 1), task("rejected", 2, "n2", "ready", "No such image: x"), task("rejected", 2, "n2", "shutdown", "old")],
            "web 1/2 running, 1 failed (node2: No such image: x)",
        ),
        ([task("running", 1), task("running", 2), task("running", 3, requested="shutdown")], "web 2/2 running"),
    ],
)
def test_progress_line_shows_running_starting_and_failed_tasks(tasks: list[dict[str, Any]], line: str) -> None:
    assert progress(service(), tasks, NODES).line == line


def test_the_progress_of_an_update_counts_the_old_tasks() -> None:
    old = [task("running", slot, Spec={**TEMPLATE, "ContainerSpec": {"Image": "meshwork-lab:0"}}) for slot in (1, 2)]
    found = progress(service(), [*old, task("starting", 1, "n2")], NODES)
    assert found.line == "web 0/2 running, 1 starting (node2), 2 old tasks still run"
    assert progress(service(), [old[1], task("running", 1)], NODES).summary == "service web: 1 of 2 tasks running, 1 old task still runs"


def test_task_counts_after_the_monitor_time() -> None:
    tasks = [task("running", 1), task("running", 2)]
    started = progress(service(), tasks, NODES, clock=NOW)
    assert (started.done, started.line) == (False, "web 0/2 running, 2 started (node1)")
    assert str(started) == "service web: 0 of 2 tasks running, 2 started and monitored for another 2 s (update_config.monitor)"
    starting = progress(service(), [task("starting", 1), task("ready", 2)], NODES, clock=NOW)
    assert str(starting) == "service web: 0 of 2 tasks running, task 1 starting on node1, task 2 ready on node1"
    assert progress(service(), tasks, NODES, clock=(NOW or 0) + 3).done
    assert progress(service(), tasks, NODES, clock=(NOW or 0) - 60).done, "a clock that is behind does not delay the run"
    monitored = service()
    monitored["Spec"]["UpdateConfig"] = {"Monitor": 2 * 10**9}
    assert progress(monitored, tasks, NODES, clock=NOW).done


@pytest.mark.parametrize(
    ("test", "spec", "fields", "done"),
    [
        (["CMD", "true"], {}, {}, True),
        (["CMD", "true"], {"UpdateConfig": {"Monitor": 5 * 10**9}}, {}, True),
        (["CMD", "true"], {"UpdateConfig": {"Monitor": 30 * 10**9}}, {}, False),
        (["CMD", "true"], {}, {"PreviousSpec": {}}, False),
        (["NONE"], {}, {}, False),
    ],
)
def test_a_new_service_is_not_monitored_after_its_health_check(test, spec, fields, done) -> None:
    template = {**TEMPLATE, "ContainerSpec": {**TEMPLATE["ContainerSpec"], "Healthcheck": {"Test": test}}}
    checked = service(desired=1, **fields)
    checked["Spec"].update(spec, TaskTemplate=template)
    found = progress(checked, [task("running", 1, Spec=template)], NODES, clock=NOW)
    assert (found.done, found.monitored) == (done, 0 if done else 1)
    assert not progress(checked, [task("starting", 1, Spec=template)], NODES, clock=NOW).done


def test_service_that_fails_again_and_again_never_counts_as_running() -> None:
    tasks = [task("running", 1), *(task(slot=1, **FAILED) for _time in range(3))]
    found = progress(service(desired=1), tasks, NODES, clock=NOW)
    text = "1 started and monitored for another 2 s (update_config.monitor)"
    assert str(found) == f"service web: 0 of 1 tasks running, {text} (node1: task: non-zero exit (3))"


def test_global_service_is_not_done_before_it_has_tasks() -> None:
    """Right after its creation it has no tasks, and the swarm reports none as desired."""
    found = service({"Global": {}}, desired=0)
    assert not progress(found, [], NODES, eligible_nodes=2).done
    assert progress(found, [], NODES).done
    running = [task("running", node=node) for node in NODES]
    assert progress(service({"Global": {}}), running, NODES, eligible_nodes=2).done


def test_old_task_of_a_global_service_on_a_paused_node_is_not_waited_for() -> None:
    """Docker does not replace it, but counts it as desired."""
    old = {**task("running", node="n2"), "Spec": {"ContainerSpec": {"Image": "old"}}}
    found = service({"Global": {}})
    paused = progress(found, [task("running"), old], NODES, eligible_nodes=1, paused={"n2"})
    assert (paused.done, paused.line) == (True, "web 1/1 running")
    assert not progress(found, [task("starting"), old], NODES, eligible_nodes=1, paused={"n2"}).done
    assert not progress(found, [task("running"), old], NODES, eligible_nodes=2).done, "Docker replaces it on an active node"
    replicated = [task("running", 1), {**old, "Slot": 2}]
    assert not progress(service(), replicated, NODES, paused={"n2"}).done, "replicas move to other nodes"
    both = [task("running"), task("running", node="n2")]
    assert progress(found, both, NODES, eligible_nodes=1, paused={"n2"}).line == "web 2/2 running"


@pytest.mark.parametrize(
    ("networks", "done"),
    [
        ([{"Target": "back", "Aliases": ["b", "a"], "DriverOpts": None}, {"Target": "front"}], True),
        ([{"Target": "back", "Aliases": ["a"]}, {"Target": "front"}], False),
        (
            [{"Target": "back", "Aliases": ["a", "b"]}, {"Target": "front", "DriverOpts": {"com.docker.network.endpoint.ifname": "e1"}}],
            False,
        ),
        ([{"Target": "back", "Aliases": ["a", "b"]}], False),
    ],
)
def test_task_on_other_networks_does_not_count(networks: list[dict[str, Any]], done: bool) -> None:
    found = service(desired=1)
    found["Spec"]["TaskTemplate"]["Networks"] = [{"Target": "front"}, {"Target": "back", "Aliases": ["a", "b"]}]
    assert progress(found, [{**task("running", 1), "Spec": {**TEMPLATE, "Networks": networks}}], NODES).done is done


def test_failures_of_old_tasks_are_shown_only_after_a_rollback() -> None:
    old = {**task(slot=1, **FAILED), "Spec": {"ContainerSpec": {"Image": "old"}}}
    assert progress(service(), [old], NODES).failure == ""
    assert "non-zero exit (3)" in progress(service(UpdateStatus={"State": "rollback_started"}), [old], NODES).failure


JOB = {"ReplicatedJob": {"MaxConcurrent": 1, "TotalCompletions": 2}}
SECOND_ITERATION = {"JobIteration": {"Index": 1}}


def job(mode: dict[str, Any] | None = None, **fields: Any) -> dict[str, Any]:
    return service(mode or JOB, 1, **{"JobStatus": {"JobIteration": {}}, **fields})


def test_job_counts_completed_tasks_of_its_newest_iteration() -> None:
    first = [task("complete", 0, requested="complete", JobIteration={}), task("complete", 1, requested="complete", JobIteration={})]
    assert progress(job(), first, NODES).done
    again = progress(job(JobStatus=SECOND_ITERATION), [*first, task("starting", 0, requested="complete", **SECOND_ITERATION)], NODES)
    assert (again.done, again.line) == (False, "web 0/2 completed, 1 starting (node1)")


def test_job_without_numbers_runs_once_and_global_job_on_each_node() -> None:
    complete = [task("complete", node=node, requested="complete", JobIteration={}) for node in NODES]
    assert progress(job({"ReplicatedJob": {}}), complete[:1], NODES).done
    assert not progress(job({"GlobalJob": {}}), complete[:1], NODES, eligible_nodes=2).done
    assert progress(job({"GlobalJob": {}}), complete, NODES, eligible_nodes=2).done


def test_job_has_ended_if_no_task_is_active_and_none_was_a_moment_ago() -> None:
    """Docker does not replace a permanently failed task while no other task ends. So the second task will never complete."""
    failed = task(**FAILED, JobIteration={})
    later = (NOW or 0) + 3
    assert not progress(job(), [failed], NODES, clock=NOW).ended
    ended = progress(job(), [failed], NODES, clock=later)
    assert ended.ended
    assert not progress(job(), [failed, task("ready", requested="ready", JobIteration={})], NODES, clock=later).ended
    with pytest.raises(NotReady, match=r"^The job failed: service web: 0 of 2 tasks completed \(node1: task: non-zero exit \(3\)\)\.$"):
        unfinished([ended])
    # a failed task that was replaced on another node is no failure
    replaced = [failed, task("complete", 0, "n2", "complete", JobIteration={}), task("complete", 1, "n2", "complete", JobIteration={})]
    assert progress(job(), replaced, NODES).done


def test_stopped_update_ends_the_wait_unless_all_tasks_run() -> None:
    assert unfinished([Progress("web", 2, 2, "paused"), Progress("web", 2, 2, "rollback_completed")], updated=[]) == []
    with pytest.raises(NotReady, match=r"^The update failed: service web: 1 of 2 tasks running, update paused\.$"):
        unfinished([Progress("web", 1, 2, "paused")])
    with pytest.raises(NotReady, match="update rollback_completed"):
        unfinished([Progress("web", 2, 2, "rollback_completed")], updated=["web"])
    assert unfinished([Progress("web", 2, 2, "rollback_started")]) == ["service web: 2 of 2 tasks running, update rollback_started"]


@pytest.mark.parametrize(
    ("policy", "failures", "ended"),
    [
        ({"Condition": "none"}, 1, False),
        ({"Condition": "none"}, 2, True),
        ({"Condition": "on-failure", "MaxAttempts": 1}, 2, False),
        ({"Condition": "on-failure", "MaxAttempts": 1}, 3, True),
        ({"Condition": "on-failure", "MaxAttempts": 1, "Window": 60 * 10**9}, 3, False),
        ({"Condition": "on-failure"}, 5, False),
    ],
)
def test_job_has_ended_if_it_fails_more_often_than_its_policy_allows(policy: dict[str, Any], failures: int, ended: bool) -> None:
    """If two tasks of a job fail permanently, the end of each makes Docker restart the other one, without end and without a pause."""
    found = job({"ReplicatedJob": {"MaxConcurrent": 2, "TotalCompletions": 2}})
    found["Spec"]["TaskTemplate"]["RestartPolicy"] = policy
    tasks = [task(**FAILED, JobIteration={}) for _time in range(failures)]
    tasks += [task(slot=1, **FAILED, JobIteration={}), task("starting", requested="complete", JobIteration={})]
    found_progress = progress(found, tasks, NODES, clock=(NOW or 0) + 3)
    assert found_progress.ended is ended
    assert ("Docker restarts the job without end, in spite of its restart_policy" in found_progress.failure) is ended
    assert (" starting " in str(found_progress)) is not ended
    complete = task("complete", 0, requested="complete", JobIteration={})
    assert not progress(found, [*tasks, complete], NODES, clock=(NOW or 0) + 3).ended, "this slot has completed in the end"


def refusals(*nodes: str, error: str = "No such image: shop:2") -> list[dict[str, Any]]:
    return [task("rejected", 1, node, "shutdown", error, ID=f"t{number}") for number, node in enumerate(nodes)]


def after_polls(found: dict[str, Any], *polls: list[dict[str, Any]], nodes: int = 2) -> Progress:
    attempts: dict[str, dict[str, str]] = {}
    return [with_attempts(progress(found, tasks, NODES, eligible_nodes=nodes), attempts) for tasks in polls][-1]


NO_ANSWER = 'failed to resolve reference "r.test/shop:2": failed to do request: Head "https://r.test/v2/shop/manifests/2": i/o timeout'
STUCK = task("preparing", 1, requested="ready", error=NO_ANSWER, CreatedAt=STARTED)


@pytest.mark.parametrize("error", [NO_ANSWER, 'Get "https://r.test/v2/": dial tcp: lookup r.test: i/o timeout'])
@pytest.mark.parametrize("mode", [None, {"Global": {}}, {"ReplicatedJob": {}}])
def test_wait_ends_when_engine_29_does_not_repeat_a_failed_pull(mode: dict[str, Any] | None, error: str) -> None:
    found = service(mode, UpdateStatus={"State": "updating"})
    tasks = [task("preparing", 1, error=error, CreatedAt=STARTED, UpdatedAt="2026-11-28T19:01:56Z")]
    assert not progress(found, tasks, NODES, clock=NOW).stopped
    stuck = progress(found, tasks, NODES, clock=(NOW or 0) + 20)
    with pytest.raises(NotReady, match=r"^The (tasks cannot run|job failed): service web: .*i/o timeout"):
        unfinished([stuck])
    assert "When the node reaches the registry: docker service update --force web" in failure_report(stuck, None, None)[-1]


@pytest.mark.parametrize(
    "tasks",
    [
        [task("preparing", 1)],
        [STUCK, task("preparing", 2)],
        [{**STUCK, "DesiredState": "shutdown"}],
        [task("preparing", 1, error="network front not found")],
        [task("rejected", 1, requested="ready", error=NO_ANSWER)],
    ],
    ids=["a slow pull", "another task of the node pulls", "replaced", "another error", "Docker tries again"],
)
def test_wait_continues_while_the_image_can_arrive(tasks: list[dict[str, Any]]) -> None:
    assert not progress(service(), tasks, NODES, clock=(NOW or 0) + 200).stopped


def test_wait_ends_when_no_node_can_start_the_task() -> None:
    with pytest.raises(NotReady) as raised:
        unfinished([after_polls(service(desired=1), [], refusals("n1", "n2", "n1"))])
    assert str(raised.value) == "The tasks cannot run: service web: 0 of 1 tasks running (node1: No such image: shop:2)."
    tasks = refusals("n2", "n1", "n1")
    assert after_polls(service(desired=1), [], tasks[:1], tasks[1:]).ended, "Docker keeps only some old tasks"
    assert after_polls(service({"Global": {}}), [], [task("running", node="n2"), *refusals("n1", "n1", "n1")]).ended


@pytest.mark.parametrize(
    "polls",
    [
        [[], refusals("n1", "n1", "n1", "n1")],
        [[], refusals("n1", "n2")],
        [refusals("n1", "n2", "n1")] * 2,
        [[], refusals("n1", "n2", "n1", error="context canceled")],
        [[], [*refusals("n1", "n2", "n1"), task("running", 2)]],
    ],
    ids=["a node was not tried", "a short outage", "before the wait", "canceled by Docker", "one task runs"],
)
def test_wait_continues_while_the_task_can_start(polls: list[list[dict[str, Any]]]) -> None:
    assert not after_polls(service(), *polls).ended


SYSCTL = 'starting container failed: OCI runtime create failed: sysctl "vm.max_map_count" is not in a separate kernel namespace'


def failures(error: str) -> list[dict[str, Any]]:
    return [task("failed", 1, "n1", "shutdown", error, ID=f"t{number}") for number in range(3)]


@pytest.mark.parametrize(
    "tasks",
    [failures(SYSCTL), [*failures(SYSCTL), task("running", 2)], refusals("n1", "n2", "n1", error="an error of a later Engine")],
    ids=["on one node", "another task runs", "rejected"],
)
def test_wait_ends_when_the_engine_repeats_that_it_cannot_start_a_task(tasks: list[dict[str, Any]]) -> None:
    found = after_polls(service(), [], tasks)
    report = "\n".join(failure_report(found, None, None))
    assert found.ended and tasks[0]["Status"]["Err"] in report and "docker service logs" not in report
    assert ("host_sysctls" in report) == (SYSCTL in report)


def test_wait_continues_for_a_program_that_has_run() -> None:
    assert not after_polls(service(), [], failures("task: non-zero exit (1)")).ended


def test_wait_ends_when_the_restart_policy_starts_no_more_tasks() -> None:
    policy = {"RestartPolicy": {"Condition": "none"}}
    found = service(UpdatedAt=STARTED)
    found["Spec"]["TaskTemplate"].update(policy)
    running, failed, next_one = (
        {**each, "Spec": {**TEMPLATE, **policy}} for each in (task("running", 1), task(slot=2, **FAILED), task("new", 2))
    )
    later = (NOW or 0) + 10
    assert progress(found, [running, failed], NODES, clock=later).ended
    assert not progress(found, [running, failed, next_one], NODES, clock=later).ended
    assert not progress(found, [failed], NODES, clock=NOW).ended, "after an update, Docker tries again"


def test_each_waiting_task_is_named_with_its_state_and_node() -> None:
    found = progress(service(), [task("preparing", 2, "n2"), task("pending", 1, "", error="no suitable node")], NODES)
    assert str(found) == "service web: 0 of 2 tasks running, task 1 pending without a node, task 2 preparing on node2 (no suitable node)"
