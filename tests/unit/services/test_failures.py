# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failed deploys: when the wait gives up, what it reports, and which tasks have completed."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.health import Health
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.convergence import progress
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.failures import (
    DELETED,
    failure_report,
    restart_warnings,
    with_repeats,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.service_progress import Progress
from ansible_collections.meshwork.swarm.plugins.module_utils._services.progress.stuck import is_stuck
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.completion import completed_tasks
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.tasks import created
from fakes.engine import FakeEngine

NODES = {"n1": "node1"}
CHECK = {"Healthcheck": {"Test": ["CMD-SHELL", "pg_isready"]}}
EXIT_3 = {"Err": "task: non-zero exit (3)", "ContainerStatus": {"ExitCode": 3}}


def service(condition="any", container=None, **fields):
    template = {"ContainerSpec": {"Image": "app:2", **(container or {})}, "RestartPolicy": {"Condition": condition}}
    return {"Spec": {"Name": "app", "Mode": {"Replicated": {}}, "TaskTemplate": template}, "ServiceStatus": {"DesiredTasks": 1}, **fields}


def task(document, number, state, **status):
    time = f"2026-01-01T00:{number:02}:00Z"
    desired = state if state in ("ready", "running") else "shutdown"
    found = {"ID": f"t{number}", "Slot": 1, "NodeID": "n1", "CreatedAt": time, "Spec": document["Spec"]["TaskTemplate"]}
    return {**found, "DesiredState": desired, "Status": {"State": state, "Timestamp": time, **status}}


def given_up(history_limit=5, timeout=40, database_at=None, state="failed", status=EXIT_3):
    """The second at which the wait gives up on a program that exits every 6 s, and its progress."""
    app, history = service(), {}
    for attempt in range(1, 50):
        now = attempt * 6
        tasks = [*(task(app, each, state, **status) for each in range(attempt)), task(app, attempt, "ready")][-history_limit:]
        database = [] if database_at is None else [Progress("db", int(now >= database_at), 1)]
        found = with_repeats([progress(app, tasks, NODES), *database], history, {"app": timeout}, now)
        history = json.loads(json.dumps(history))
        if all(each.stopped or each.done for each in found):
            return now - 6, found[0]
    return None, None


def test_program_that_exits_at_its_start_fails_soon_with_its_cause():
    seconds, found = given_up()
    assert seconds == 42
    assert failure_report(found, None, None) == [
        "Service app has failed.",
        "  Cause:   node1: task: non-zero exit (3); 8 attempts without progress for 40 s (failure_timeout)",
        "  Serving: no task",
        "  Next:    docker service logs --tail 20 app   (or run again with -e swarm_task_logs=true)",
    ]


def test_program_gets_its_time_again_when_its_database_runs():
    assert given_up(database_at=96)[0] == 132


def test_user_sets_the_time():
    assert (given_up(timeout=10)[0], given_up(timeout=0)[0]) == (12, None)


def test_failures_count_although_docker_deletes_their_tasks():
    seconds, found = given_up(history_limit=1)
    assert (seconds, found.failure) == (42, DELETED)


def test_program_that_exits_with_0_and_is_restarted_fails_too():
    seconds, found = given_up(state="complete", status={})
    assert (seconds, found.failure) == (42, "node1: exit code 0") and "replicated-job" in failure_report(found, None, None)[-1]


def test_newest_task_is_quoted_with_its_health_check():
    app = service(container=CHECK)
    older = task(app, 1, "failed", **EXIT_3, Timestamp="2026-01-01T09:00:00Z")
    old_version = task(service(), 0, "running")
    report = failure_report(
        progress(app, [old_version, older, task(app, 2, "complete")], NODES),
        Health("pg_isready", "exit code 2: no response"),
        None,
        rollback_subject="service=app",
    )
    assert report[1:5] == [
        "  Cause:   node1: exit code 0, or stopped as unhealthy",
        "  Check:   pg_isready",
        "  Output:  exit code 2: no response",
        "  Serving: 1 old and 0 new of 1 tasks",
    ]
    assert report[-1].endswith("meshwork.swarm.rollback -e service=app")


def test_failure_of_an_earlier_update_is_not_quoted():
    app = service(UpdateStatus={"State": "updating", "StartedAt": "2026-01-01T00:05:00Z"})
    assert progress(app, [task(app, 1, "failed", **EXIT_3), task(app, 5, "ready")], NODES).failure == ""


@pytest.mark.parametrize("condition", ["none", "on-failure"])
def test_one_shot_service_has_completed(condition):
    once = service(condition)
    found = progress(once, [task(once, 1, "failed", **EXIT_3), task(once, 2, "complete")], NODES)
    assert (found.done, found.line) == (True, "app 1/1 completed")


@pytest.mark.parametrize(
    ("document", "status"),
    [(service("any"), {}), (service("on-failure", CHECK), {}), (service("on-failure"), {"Timestamp": "2026-01-01T00:01:30Z"})],
    ids=["restarted", "can be unhealthy", "stopped with SIGTERM"],
)
def test_server_that_exits_with_0_has_not_completed(document, status):
    tasks = [task(document, 0, "failed", Err="No such container"), task(document, 1, "complete", **status)]
    assert completed_tasks(document, tasks) == [] and progress(document, tasks, NODES).failure.startswith("node1: exit code 0")


def test_task_of_an_earlier_version_has_not_completed():
    assert completed_tasks(service("none", {"Image": "app:3"}), [task(service("none"), 1, "complete")]) == []


@pytest.fixture
def paused(run_module):
    """An Engine on which the update of web is paused."""
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    run_module("services", engine, {"services": [{"name": "web", "image": "web:1"}]})
    engine.managed().failing["web:2"], engine.managed().update_outcome = 3, "paused"
    result = run_module("services", engine, {"services": [{"name": "web", "image": "web:2"}]})
    assert "non-zero exit (3)" in result["msg"] and "non-zero exit (3)" in result["failures"]["web"][1]
    engine.managed().update_outcome = ""
    return engine


def test_paused_update_of_an_earlier_run_is_rolled_back(run_module, paused):
    options = {"services": [{"name": "web", "image": "web:2", "on_failure": "rollback"}]}
    planned, result = run_module("services", paused, options, check=True), run_module("services", paused, options)
    assert [step["action"] for step in result["steps"]] == ["rollback"] and planned["steps"] == result["steps"]
    assert result["failed"] and result["msg"].endswith("non-zero exit (3)). Service web is rolled back to its previous version.")
    (web,) = paused.managed().services.values()
    assert web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "web:1"


def test_broken_service_does_not_stop_the_changes_of_a_playbook(run_module, paused):
    options = {"services": [{"name": "web", "image": "web:2"}, {"name": "api", "image": "api:1"}]}
    result = run_module("services", paused, {**options, "_only_changed": True})
    assert (result["failed"], result["changed"]) == (False, True)
    assert run_module("services", paused, options)["failed"]


def test_without_a_failure_timeout_the_wait_continues_and_names_the_option() -> None:
    history: dict[str, object] = {}
    for second in (0, 30, 60):
        crashed = Progress("app", 0, 1, tasks={str(second): "1"}, failures=frozenset({str(second)}))
        (found,) = with_repeats([crashed], history, {"app": None}, second)
    assert not found.ended and "set failure_timeout" in found.line


def test_service_that_runs_after_failures_during_the_wait_is_a_warning() -> None:
    history: dict[str, object] = {}

    def look(running: int, *failed: str) -> list[str]:
        error = "" if running else "node1: exit 3"
        app = Progress("app", running, 1, failure=error, tasks=dict.fromkeys(failed, "1"), failures=frozenset(failed))
        return restart_warnings(with_repeats([app], history, {"app": None}, 0), history)

    assert look(0, "before") == look(1, "before") == look(0, "before", "a", "b") == []
    assert "2 tasks failed during this run (node1: exit 3)" in look(1, "before", "a", "b")[0]


@pytest.mark.parametrize(
    ("delay", "container", "state", "done"),
    [(3600, None, "complete", True), (3600, None, "failed", False), (5, None, "complete", False), (3600, CHECK, "complete", False)],
)
def test_a_periodic_job_is_deployed_while_its_next_task_waits(delay, container, state, done):
    app = service(container=container, UpdateStatus={"State": "paused"})
    app["Spec"]["TaskTemplate"]["RestartPolicy"]["Delay"] = delay * 10**9
    assert progress(app, [task(app, 1, "complete"), task(app, 2, state), task(app, 3, "ready")], NODES).done == done


@pytest.mark.parametrize(
    ("seconds", "delay", "old_state", "stuck"),
    [(24, 0, "shutdown", False), (25, 0, "shutdown", True), (60, 60, "shutdown", False), (30, 0, "running", False)],
)
def test_an_update_is_stuck_if_no_task_starts_after_its_own_pauses(seconds, delay, old_state, stuck):
    app = service(UpdateStatus={"State": "updating", "StartedAt": "2026-01-01T00:01:00Z"})
    app["Spec"]["UpdateConfig"] = {"Delay": delay * 10**9}
    old = {**task(service(container={"Image": "app:1"}), 0, old_state), "DesiredState": "shutdown"}
    started = task(app, 5, "running")
    assert is_stuck(app, [old, started, task(app, 5, "ready")], created(started) + seconds) == stuck


def test_a_report_does_not_offer_logs_that_are_shown():
    assert "swarm_task_logs" not in str(failure_report(given_up()[1], None, None, shows_logs=True))


def test_a_periodic_job_whose_start_docker_has_canceled_is_deployed_with_a_warning():
    app = service(UpdateStatus={"State": "paused"})
    app["Spec"]["TaskTemplate"]["RestartPolicy"]["Delay"] = 3600 * 10**9
    found = progress(app, [task(app, 1, "rejected", Err="Canceled: context canceled"), task(app, 2, "ready")], NODES)
    assert found.done and "only after restart_policy.delay" in restart_warnings([found], {})[0]


@pytest.mark.parametrize(("delay", "stopped"), [(3600, True), (30, False)])
def test_a_run_does_not_wait_an_hour_for_the_next_attempt_of_a_periodic_job(delay, stopped):
    app = service()
    app["Spec"]["TaskTemplate"]["RestartPolicy"]["Delay"] = delay * 10**9
    found = progress(app, [task(app, 1, "failed", **EXIT_3), task(app, 2, "ready")], NODES)
    assert found.stopped == stopped and "update --force" in failure_report(found, None, None)[-1]


def test_the_pauses_of_an_update_do_not_count_before_its_first_task_runs():
    app = service(UpdateStatus={"State": "updating", "StartedAt": "2026-01-01T00:01:00Z"})
    app["Spec"]["UpdateConfig"] = {"Delay": 600 * 10**9, "Monitor": 360 * 10**9}
    starting = task(app, 1, "starting")
    assert [is_stuck(app, [starting], created(starting) + seconds) for seconds in (10, 30)] == [False, True]


@pytest.mark.parametrize(("minute", "done"), [(2, True), (0, False)])
def test_the_rollback_of_a_global_service_is_complete_with_its_new_tasks(minute, done):
    app = service(UpdateStatus={"State": "rollback_started", "StartedAt": "2026-01-01T00:01:00Z"})
    app["Spec"]["Mode"] = {"Global": {}}
    assert progress(app, [task(app, minute, "running")], NODES).done == done


def test_one_longer_task_of_a_crash_loop_does_not_count_as_running():
    app, history = service(), {}
    crashed = [task(app, number, "failed", **EXIT_3) for number in range(1, 6)]
    for second in range(len(crashed) + 1):
        with_repeats([progress(app, crashed[:second], NODES)], history, {}, second)
    running = progress(app, [*crashed, task(app, 6, "running")], NODES)
    assert [with_repeats([running], history, {}, second)[0].done for second in (12, 36)] == [False, True]
