# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of the playbook status."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_status import read_swarm
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, PASSED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import SCHEDULE_LABEL, JobRun, spec_with_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.status import Status, log_line, status_lines
from fakes.week import App

DAY = 86400
BACKUP = {"name": "db", "service": "app_db", "has_data": True, "last_success": 1.0, "age": 7200.0, "test_error": "no rows"}
ANSWERS = [
    Answer("check app_web:443/", "app_web", "node1", PASSED, valid_for=40.5 * DAY, lifetime=90 * DAY),
    Answer("check app_worker:80/", "app_worker", "node1", FAILED, "status 500\x1b[2J"),
]


@pytest.fixture
def status(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.deploy()
    swarm = read_swarm(app.engine)
    for service in swarm["services"]:
        service["changed"] = 3 * DAY if service["name"] == "app_web" else DAY
    return Status({"m1": {"clock": 6 * DAY, "swarm": swarm, "backups": [BACKUP]}}, "m1", ANSWERS)


def screen(status):
    return {" ".join(line.split()): color for line, color in status_lines(status)}


def test_each_object_has_one_line_and_a_failure_is_red(status):
    lines = screen(status)
    assert lines["app_web 1/1 3 days ago app:1"] == ""
    assert lines["check app_web:443/ passes; the certificate has 40 days left"] == ""
    assert [line for line, color in lines.items() if color] == [
        "check app_worker:80/ fails on node1: status 500\\x1b[2J",
        "db 2 h ago never; the last attempt failed",
    ]
    assert any(line.startswith("app_migrate complete ") for line in lines)


@pytest.mark.parametrize(("restore_only", "line", "color"), [(False, "db never never", "red"), (True, "db restore_only never", "")])
def test_a_backup_that_has_never_run_needs_attention(status, restore_only, line, color):
    backup = {"name": "db", "service": "app_db", "has_data": True, "restore_only": restore_only}
    assert screen(replace(status, hosts={"m1": {**status.hosts["m1"], "backups": [backup]}}))[line] == color


def test_a_job_with_a_schedule_shows_its_last_result(run_module, tmp_path):
    app = App(run_module, tmp_path)
    app.services["cleanup"] = {"image": "app:1", "deploy": {"mode": "replicated-job", "labels": {SCHEDULE_LABEL: "03:00"}}}
    app.deploy()
    job = app.engine.managed().services[app.service("cleanup")["ID"]]
    job["Spec"] = spec_with_run(job, JobRun("03:00", started=DAY, ended=DAY, error="exit code 1"))
    status = Status({"m1": {"clock": DAY + 7200, "swarm": read_swarm(app.engine)}}, "m1")
    assert screen(status)["app_cleanup (03:00) failed 2 h ago app:1"] == "red"


def test_a_service_limits_the_checks_and_backups(status):
    text = " ".join(screen(replace(status, names=["app_web"])))
    assert "check app_web" in text
    assert "app_worker" not in text
    assert "BACKUP" not in text


def test_the_last_line_follows_the_service_that_has_changed_last(status):
    line = log_line(status, {"host": "192.0.2.11", "remote_user": "admin"}, needs_sudo=True)
    assert line == "ssh -t -l admin 192.0.2.11 'sudo docker service logs --follow --tail 100 app_web'"
