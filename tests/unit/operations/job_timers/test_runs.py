# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of the timers, on several managers of one simulated swarm."""

import copy
import json
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.timers import read_calendar
from ansible_collections.meshwork.swarm.plugins.module_utils._base.timers.send_engine import EngineRefused
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers import apply, apply_run, apply_watch, read_results
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.apply_run import Runner
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.model import Timer
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.read_results import last_result
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import pin_of, with_auto_pin
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import STOPPED_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import SCHEDULE_LABEL

HOUR = 3600


class Swarm:
    """One job that is due at each full hour. It was deployed at second 10."""

    def __init__(self):
        self.now = HOUR
        self.tasks = []
        self.notices = []
        self.others = []
        self.configs = []
        self.node = {"ID": "n1", "Status": {"State": "ready"}, "Description": {"Hostname": "node1"}}
        self.loses_answer = False
        self.before_update = []
        spec = {
            "Name": "cleanup",
            "Labels": {SCHEDULE_LABEL: "hourly"},
            "Mode": {"ReplicatedJob": {"TotalCompletions": 0}},
            "TaskTemplate": {"RestartPolicy": {"Condition": "none"}},
        }
        self.service = {"ID": "s1", "Version": {"Index": 0}, "UpdatedAt": "1970-01-01T00:00:10.5Z", "Spec": spec}

    def clock(self):
        self.now += 0.001
        return self.now

    def call(self, method, path, body=None, seconds=0):
        if method == "GET":
            answers = {"services/": self.service, "services": [self.service, *self.others]}
            answers.update(tasks=self.tasks, nodes=[self.node], configs=self.configs)
            return copy.deepcopy(next(answer for name, answer in answers.items() if path.startswith(f"/{name}")))
        if self.before_update:
            self.before_update.pop()()
        if not path.endswith(f"version={self.service['Version']['Index']}"):
            raise EngineRefused(500, "update out of sequence")
        self.update(body)
        if self.loses_answer:
            raise TimeoutError
        return {}

    def update(self, spec):
        version = {"Index": self.service["Version"]["Index"] + 1}
        self.service.update(Spec=spec, Version=version, JobStatus={"JobIteration": version})
        if spec["Mode"]["ReplicatedJob"]["TotalCompletions"]:
            self.tasks.append({"JobIteration": version, "NodeID": "n1", "Status": {"State": "running"}})

    def end_task(self, state="complete", error=""):
        self.tasks[-1]["Status"] = {"State": state, "Err": error, "Timestamp": "1970-01-01T01:00:09Z"}

    @property
    def result(self):
        return last_result(self.service, self.now)


@pytest.fixture
def swarm(monkeypatch, tmp_path):
    simulated = Swarm()
    (tmp_path / "cleanup.json").write_text("{}")
    monkeypatch.setattr(apply_run, "SETTINGS", str(tmp_path))
    for module in (apply_run, apply_watch):
        monkeypatch.setattr(module, "call_engine", simulated.call)
        monkeypatch.setattr(module, "time", SimpleNamespace(time=simulated.clock))
    for module in (apply_run, apply_watch, read_results):
        monkeypatch.setattr(module, "next_run_after", lambda _schedule, base: (base // HOUR + 1) * HOUR)
    monkeypatch.setattr(apply_run, "notify", lambda _subject, error, *_urls: simulated.notices.append(error))
    return simulated


def fire(count=1, is_manual=False):
    """Start the units of some managers, and return those that have more to do."""
    return steps([Runner("cleanup", is_manual) for _manager in range(count)])


def steps(runners):
    for _round in range(3):
        runners = [runner for runner in runners if not runner._try_step()]
    return runners


def test_three_managers_start_one_task_and_send_one_notice_also_without_the_first(swarm):
    _lost, *others = fire(3)
    assert swarm.result.state == "running"
    swarm.end_task()
    assert steps(others) == []
    assert (len(swarm.tasks), swarm.notices, swarm.result.state) == (1, [""], "succeeded")
    assert swarm.service["Spec"]["Mode"]["ReplicatedJob"]["TotalCompletions"] == 0


def test_of_two_managers_that_read_at_the_same_time_one_starts_and_one_reports(swarm):
    first = Runner("cleanup", is_manual=False)
    swarm.before_update.append(first.step)
    (second,) = fire()
    swarm.end_task()
    swarm.before_update.append(first.step)
    assert steps([second]) == []
    assert (len(swarm.tasks), swarm.notices) == (1, [""])


@pytest.mark.parametrize("is_manual", [False, True])
def test_an_update_whose_answer_is_lost_is_not_repeated(swarm, is_manual):
    swarm.loses_answer = True
    runners = fire(is_manual=is_manual)
    swarm.end_task()
    assert steps(runners) == []
    assert (len(swarm.tasks), swarm.notices) == (1, [""])


def test_a_timer_that_fires_early_or_late_starts_nothing(swarm):
    swarm.now = HOUR - 1
    assert fire() == []
    swarm.now = HOUR
    runners = fire()
    swarm.end_task()
    steps(runners)
    swarm.now = 2 * HOUR - 1
    assert fire() == []
    assert len(swarm.tasks) == 1


def test_a_time_that_passes_during_a_run_is_skipped(swarm):
    runners = fire()
    swarm.now = 2 * HOUR
    runners += fire()
    swarm.end_task()
    assert steps(runners) + fire() == []
    assert (len(swarm.tasks), swarm.result.next_run) == (1, 3 * HOUR)


def test_after_a_long_outage_the_old_run_is_reported_and_one_new_one_starts(swarm):
    fire()
    swarm.end_task("failed", "exit 255")
    swarm.now = 9 * HOUR + 5
    assert swarm.result.is_overdue
    fire()
    assert (len(swarm.tasks), swarm.notices, swarm.result.next_run) == (2, ["node1: exit 255"], 10 * HOUR)


def test_a_manual_run_leaves_the_schedule_as_it_is(swarm):
    swarm.now = 20
    runners = fire(is_manual=True)
    swarm.end_task()
    steps(runners)
    assert (swarm.result.state, swarm.result.next_run) == ("succeeded", HOUR)


def test_a_run_fails_with_its_node(swarm):
    runners = fire()
    swarm.node["Status"]["State"] = "down"
    steps(runners)
    assert swarm.notices == ["its node node1 went down"]


@pytest.mark.parametrize("state", ["starting", "running"])
def test_a_run_is_stopped_at_its_timeout_and_the_next_one_waits_for_its_container(swarm, state):
    runners = fire()
    swarm.tasks[0]["Status"]["State"] = state
    swarm.now += HOUR + 1
    steps(runners)
    assert "stopped after 3600 s" in swarm.result.error
    waiting = fire(is_manual=True)
    assert len(swarm.tasks) == 1
    swarm.end_task("shutdown")
    steps(waiting)
    assert len(swarm.tasks) == 2


def test_a_restart_policy_gives_more_attempts(swarm):
    swarm.service["Spec"]["TaskTemplate"]["RestartPolicy"] = {"Condition": "on-failure", "MaxAttempts": 1}
    runners = fire()
    swarm.end_task("failed", "exit 3")
    assert steps(runners) == runners
    swarm.tasks.append(swarm.tasks[-1])
    steps(runners)
    assert swarm.notices == ["node1: exit 3"]


def test_a_timer_without_its_job_does_nothing_and_a_manual_run_fails(swarm):
    swarm.service["Spec"]["Labels"] = {}
    assert apply_run.main("due", "cleanup") is None
    assert "no job with this name" in apply_run.main("now", "cleanup")


def test_the_copy_of_the_program_has_all_that_it_imports(tmp_path):
    for path, text in apply.program_files().items():
        target = Path(f"{tmp_path}{path}")
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(text)
    program = (
        f"import sys; sys.path.append({json.dumps(f'{tmp_path}{apply.FOLDER}')}); import {apply.PACKAGE}._operations.job_timers.apply_watch"
    )
    done = subprocess.run([sys.executable, "-BIS", "-c", program], capture_output=True, text=True, check=False)
    assert done.stderr == ""


@pytest.mark.parametrize("has_docker", [True, False])
def test_a_job_that_cannot_start_sends_a_failure(swarm, monkeypatch, has_docker):
    def refuse(*_arguments, **_options):
        raise ConnectionRefusedError

    swarm.tasks.append({"NodeID": "n1", "Status": {"State": "running"}})
    for name in ("LATE_SECONDS", "RECORD_SECONDS"):
        monkeypatch.setattr(apply_run, name, 0)
    if not has_docker:
        monkeypatch.setattr(apply_run, "call_engine", refuse)
    assert "waiting for its start" in apply_run.main("due", "cleanup")
    assert len(swarm.notices) == 1
    assert "waiting for its start" in swarm.notices[0]
    assert swarm.result.state == ("failed" if has_docker else "never")


def test_a_missed_first_time_is_overdue_and_is_made_up_in_spite_of_an_election(swarm):
    swarm.now = 2 * HOUR - 60
    swarm.service.update(JobStatus={"LastExecution": swarm.service["UpdatedAt"]}, UpdatedAt="1970-01-01T01:58:00Z")
    assert swarm.result.is_overdue
    fire()
    assert len(swarm.tasks) == 1


def test_a_paused_job_does_not_run_and_makes_nothing_up(swarm):
    swarm.service["Spec"]["Mode"]["ReplicatedJob"]["MaxConcurrent"] = 0
    swarm.now = 2 * HOUR - 60
    assert not swarm.result.is_overdue
    assert fire(3) == []
    assert "it is paused" in apply_run.main("now", "cleanup")
    swarm.service["Spec"]["Mode"]["ReplicatedJob"]["MaxConcurrent"] = 1
    assert fire() + swarm.tasks + swarm.notices == []


def test_a_run_without_a_follower_shows_the_result_of_its_task(swarm):
    fire()
    swarm.end_task()
    result = last_result(swarm.service, 9 * HOUR, swarm.tasks, [swarm.node])
    assert (result.state, result.ended) == ("succeeded", HOUR + 9)


def test_a_job_waits_for_a_move_of_its_data_and_follows_it(swarm):
    job = swarm.service["Spec"]
    job["TaskTemplate"]["ContainerSpec"] = {"Mounts": [{"Type": "volume", "Source": "files"}]}
    swarm.service["Spec"] = with_auto_pin(job, "node.hostname == old")
    stopped = {"Name": "files", "Mode": {"Replicated": {"Replicas": 0}}, "Labels": {STOPPED_LABEL: "{}"}}
    server = with_auto_pin(job | stopped, "node.hostname == new")
    swarm.others.append({"Spec": server})
    waiting = fire()
    assert swarm.tasks == []
    server["Mode"]["Replicated"]["Replicas"] = 1
    steps(waiting)
    assert (len(swarm.tasks), pin_of(swarm.service["Spec"])) == (1, "node.hostname == new")


def test_the_watcher_corrects_the_timer_that_a_failed_deploy_has_left(swarm, monkeypatch, tmp_path):
    settings = tmp_path / "cleanup.json"
    settings.write_text(Timer("cleanup", "weekly", "https://hc.example.org/a").settings)
    monkeypatch.setattr(apply_watch, "active_timers", lambda _host, names: set(names))
    done = []
    swarm.configs.append({"Spec": {"Name": "meshwork.swarm.lock"}})
    assert apply_watch.watch(SimpleNamespace(do=done.append)) is None
    assert list(map(str, done)) == ["systemctl start --no-block meshwork-job-cleanup.service"]
    swarm.configs.clear()
    apply_watch.watch(SimpleNamespace(do=done.append))
    assert "systemctl restart meshwork-job-cleanup.timer" in str(done[-1])
    assert settings.read_text() == Timer("cleanup", "hourly", "https://hc.example.org/a").settings


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("Next elapse: Thu 1970-01-01 03:00:00 GMT", 3 * HOUR),
        ("Next elapse: Thu 1970-01-01 03:00:00 CET\n   (in UTC): Thu 1970-01-01 02:00:00 UTC", 2 * HOUR),
        ("Normalized form: 1970-01-01 03:00:00 UTC\nNext elapse: never", 0),
    ],
)
def test_the_next_time_in_any_time_zone(monkeypatch, lines, expected):
    monkeypatch.setattr(read_calendar.Host, "output", lambda *_argv: lines)
    assert read_calendar.next_run_after("03:00", 10) == expected
