# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy does to a job with a schedule and to its timers, and what doctor reports."""

from dataclasses import asdict, replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.model import Timer, timer_text
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.plan import RequestedTimers, Timers, plan_timers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import (
    SCHEDULE_LABEL,
    TIMEOUT_LABEL,
    JobResult,
    JobRun,
    last_run,
    spec_with_run,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_jobs import check_jobs, job_notes
from fakes.engine import FakeEngine

JOB = {"name": "cleanup", "image": "shop:1", "mode": "replicated-job", "labels": {SCHEDULE_LABEL: "03:00"}}
RUNNING = JobRun("03:00", 90000, started=3600)


@pytest.fixture
def engine():
    manager = FakeEngine()
    manager.do(Call("POST", "/swarm/init", body={}))
    return manager


@pytest.fixture(params=[False, True], ids=["entry", "stack"])
def deploy(request, run_module, engine):
    def run(check=False, options=None, **changes):
        return run_module("services", engine, {"services": [{**JOB, "exact": request.param, **changes}], **(options or {})}, check)

    return run


def service(engine):
    return engine.get("/services")[0]


def record(engine, run):
    current = service(engine)
    engine.do(Call("POST", f"/services/{current['ID']}/update", {"version": current["Version"]["Index"]}, spec_with_run(current, run)))


def test_a_deploy_starts_no_task_and_keeps_the_last_result(deploy, engine):
    assert "job with the schedule 03:00" in deploy()["steps"][0]["description"]
    ended = replace(RUNNING, ended=3700, error="exit 3")
    record(engine, ended)
    assert not deploy()["changed"]
    updated = deploy(image="shop:2")
    assert not updated["failed"]
    assert not updated["steps"][0]["impact"]
    assert engine.get("/tasks") == []
    assert last_run(service(engine)) == ended
    assert service(engine)["Spec"]["TaskTemplate"]["RestartPolicy"]["Condition"] == "none"


def test_a_run_is_no_drift_and_a_change_waits_for_its_end(deploy, engine):
    deploy()
    record(engine, RUNNING)
    unchanged = deploy()
    assert (unchanged["changed"], unchanged["failed"]) == (False, False)
    refused = deploy(image="shop:2")
    assert "the current run of job cleanup" in refused["msg"]
    assert service(engine)["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "shop:1"


def test_an_update_that_supersedes_a_run_does_not_repeat_it(deploy, engine):
    deploy()
    record(engine, RUNNING)
    assert not deploy(image="shop:2", options={"supersede_updates": True})["failed"]
    assert service(engine)["Spec"]["Mode"]["ReplicatedJob"]["TotalCompletions"] == 0


def test_without_its_label_it_is_an_ordinary_job_again(deploy):
    deploy()
    assert deploy(check=True, labels={})["steps"][0]["impact"] == "runs the job again"


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"mode": "replicated"}, "mode: replicated-job"),
        ({"mode": "global-job"}, "mode: replicated-job"),
        ({"total_completions": 2}, "runs one task"),
        ({"labels": {SCHEDULE_LABEL: "0 3 * * *"}}, "calendar event"),
        ({"labels": {SCHEDULE_LABEL: 180}}, "in quotes"),
        ({"labels": {SCHEDULE_LABEL: ""}}, "calendar event"),
        ({"labels": {SCHEDULE_LABEL: "daily\nUnit=other.service"}}, "calendar event"),
        ({"labels": {SCHEDULE_LABEL: "daily", TIMEOUT_LABEL: "2h"}}, "number of seconds"),
    ],
)
def test_a_mistake_changes_nothing(deploy, engine, changes, message):
    assert message in deploy(**changes)["msg"]
    assert engine.get("/services") == []


def listed(name, schedule="daily"):
    labels = {SCHEDULE_LABEL: schedule, "com.docker.stack.namespace": name.partition("_")[0]}
    return {"Spec": {"Name": name, "Labels": labels, "Mode": {"ReplicatedJob": {}}}}


INSTALLED = Timers({"shop_old": Timer("shop_old", "daily")}, frozenset({"shop_old"}), [listed("shop_old")])


@pytest.mark.parametrize(
    ("requested", "current", "expected"),
    [
        ({}, INSTALLED, []),
        ({}, replace(INSTALLED, jobs=None), []),
        ({}, replace(INSTALLED, jobs=[]), ["remove timer shop_old"]),
        ({}, replace(INSTALLED, complete=frozenset()), ["update timer shop_old"]),
        ({}, Timers(jobs=[listed("ci_report")]), ["create timer ci_report"]),
        ({"is_manager": False}, INSTALLED, ["remove timer shop_old"]),
        ({"unscheduled": ["shop_old"]}, INSTALLED, ["remove timer shop_old"]),
        ({"pruned": ["shop"], "schedules": {"shop_new": "daily"}}, INSTALLED, ["create timer shop_new", "remove timer shop_old"]),
        ({"only_listed": True, "schedules": {"blog_new": "daily"}}, replace(INSTALLED, jobs=None), ["create timer blog_new"]),
        ({"urls": {"shop_old": {"ntfy_url": "https://ntfy.example.org/hunter24"}}}, INSTALLED, ["update timer shop_old"]),
    ],
)
def test_a_manager_has_the_timers_of_the_swarm_as_it_will_be(requested, current, expected):
    plan = plan_timers(RequestedTimers(**requested), current)
    assert [f"{step.action} {step.item}" for step in plan.steps] == expected
    assert plan_timers(RequestedTimers(**requested), plan.after).steps == ()
    assert "hunter24" not in str(plan)


def test_a_bad_schedule_is_a_problem_only_in_the_inventory():
    current = Timers(jobs=[listed("ci_report", "daily\nUnit=other.service")], bad_schedules={"25:00": "Invalid argument"})
    plan = plan_timers(RequestedTimers(schedules={"cleanup": "25:00"}, urls={"typo": {}}), current)
    assert plan.steps == ()
    assert [str(problem).split(":")[0] for problem in plan.problems] == ["service cleanup"]
    assert ([fault.item for fault in plan.faults], plan.warnings) == (["swarm_job_notifications"], ())


def test_a_schedule_of_cron_is_one_problem(deploy):
    (problem,) = deploy(labels={SCHEDULE_LABEL: "*/2 * * * *"})["msg"].splitlines()
    assert problem.endswith("'*:0/2'.")
    plan = plan_timers(RequestedTimers(schedules={"cleanup": "*/2 * * * *"}), Timers(bad_schedules={"*/2 * * * *": "Invalid argument"}))
    assert (plan.steps, plan.problems) == ((), ())


@pytest.mark.parametrize(("jobs", "is_refused"), [([], True), ([listed("once", "2020-01-01")], False)])
def test_a_time_in_the_past_is_refused_only_for_a_new_schedule(jobs, is_refused):
    plan = plan_timers(RequestedTimers(schedules={"once": "2020-01-01"}), Timers(jobs=jobs, past_schedules=["2020-01-01"]))
    assert bool(plan.problems) == is_refused


@pytest.mark.parametrize(("installed", "is_refused"), [(None, True), ("04:00", True), ("03:00", False)])
def test_a_user_without_root_deploys_only_a_job_that_has_its_timer(monkeypatch, installed, is_refused):
    monkeypatch.setattr(apply, "_can_install", lambda: False)
    monkeypatch.setattr(apply, "active_timers", lambda _host, names: set(names if installed else ()))
    monkeypatch.setattr(apply.Host, "read", lambda _host, _path: timer_text(Timer("cleanup", installed)))
    params = {name: option.get("default") for name, option in apply.options().items()}
    work = apply.TimersWork(SimpleNamespace(params={**params, "schedules": {"cleanup": "03:00"}}))
    plan = work.plan(Timers(jobs=[listed("ci_report")]))
    assert (plan.steps, [problem.fix for problem in plan.problems]) == ((), ["Set `become: true`"] * is_refused)


@pytest.mark.parametrize(
    ("changes", "timers", "tasks", "ids", "text"),
    [
        ({}, {"cleanup": "daily"}, 9, [], "its last run succeeded"),
        ({"state": "never"}, {"cleanup": "daily"}, 0, [], "it has not run yet"),
        ({"state": "failed", "error": "node2: exit 3"}, {"cleanup": "daily"}, 9, ["F200"], "node2: exit 3"),
        ({"is_overdue": True}, {"cleanup": "daily"}, 9, ["F201"], "it is overdue"),
        ({"is_overdue": True}, {"cleanup": "weekly"}, 9, ["F201"], "runs on node1"),
        ({}, {"cleanup": "daily"}, 1000, ["F202"], "docker service rm cleanup"),
    ],
)
def test_what_doctor_reports(changes, timers, tasks, ids, text):
    result = replace(JobResult("cleanup", "daily", "succeeded", now=900, started=50, ended=60), **changes)
    manager = SimpleNamespace(name="node1", membership={"role": "manager"}, evidence={"job_timers": timers})
    cluster = SimpleNamespace(active=[manager], swarm={"jobs": [{"result": asdict(result), "tasks": tasks}]})
    findings = [case.finding for case in check_jobs(cluster)]
    assert [finding.id for finding in findings] == ids
    assert text in str([*findings, *job_notes(cluster)])
