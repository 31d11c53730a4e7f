# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a user reads when a task of a playbook fails."""

import json

import pytest

from . import conftest
from .conftest import Node, hostname

WEB = {"swarm_services": [{"name": "web", "image": "nginx"}]}
TIMEOUT = "service web: 0 of 1 tasks running, task 1 starting on m1"
FAILURE = {
    "failed": True,
    "msg": f"Timed out after 80 s: {TIMEOUT}.\nservice web: a second line.",
    "failures": {"web": ["Service web has failed.", "  Cause:   task 1 starting on m1"]},
    "_summaries": {TIMEOUT: "service web: 0 of 1 tasks running"},
    "_unread_health": [{"service": "web", "node_id": "id-w1", "container": "c1"}],
    "_release": {"updated": ["db", "web"], "failed": ["web"]},
}


@pytest.fixture
def failing_release(monkeypatch):
    """The module services fails. The simulated hosts log the private options, too."""
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "services": FAILURE})
    monkeypatch.setattr(conftest, "PYTHON", conftest.PYTHON.replace('"_run", "_progress", "_inventory", "_by_name"', '"_progress"'))


@pytest.mark.parametrize("result_format", ["json", "yaml"])
def test_a_failed_release_is_printed_once(play, failing_release, monkeypatch, result_format):
    monkeypatch.setenv("ANSIBLE_CALLBACK_RESULT_FORMAT", result_format)
    done = play("service", {"m1": Node("manager")}, service="web", swarm_wait_timeout=80, **WEB)
    assert done.returncode == 2, done.output
    assert done.output.count("task 1 starting on m1") == 1, done.output
    assert done.output.count("Timed out after 80 s: service web: 0 of 1 tasks running.") == 1, done.output
    assert "_unchecked" not in done.output
    requests = [call.options["request"] for call in done.calls if call.module == "_answers"]
    assert [request["only_services"] for request in requests if request["before"]] == [["db"]]
    options = done.of("services")["m1"]
    assert options["_run"]["timeout_name"] == "swarm_wait_timeout"
    assert options["_by_name"] is True
    assert options["_inventory"] == {"m1": ["id-m1", hostname("m1"), "10.97.0.11"]}


def test_a_refused_plan_does_not_point_below_its_problems(play):
    plans = {"m1": {"services": {"problems": ["service web: it cannot work."]}}}
    done = play("service", {"m1": Node("manager")}, service="web", plans=plans, **WEB)
    problems, error, rest = done.output.partition("[ERROR]: Task failed: Action failed.\n")
    assert error and "it cannot work" in problems and "below" not in rest, done.output


def test_the_play_of_a_user_can_rescue_with_the_message(play, failing_release, tmp_path):
    block = [{"ansible.builtin.import_role": {"name": "meshwork.swarm.services"}}]
    rescue = [{"ansible.builtin.assert": {"that": "'task 1 starting on m1' in ansible_failed_result.msg"}}]
    (tmp_path / "own.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": [{"block": block, "rescue": rescue}]}]))
    done = play("own.yml", {"m1": Node("manager")}, services_wait_timeout=9, swarm_wait_timeout=80, **WEB)
    assert done.returncode == 0, done.output
    assert done.of("services")["m1"]["_run"]["timeout_name"] == "services_wait_timeout"


def test_a_failed_release_names_the_checks_that_fail_at_its_end(play, failing_release, monkeypatch):
    check = '{{"name": "check web:80/", "service": "web", "state": "failed", "detail": "status 503"}}'
    monkeypatch.setattr(conftest, "PYTHON", conftest.PYTHON.replace('["ports"] else []', f'["ports"] else [{check}]'))
    checks = [{"service": "web", "port": 80}]
    done = play("service", {"m1": Node("manager")}, service="web", swarm_checks=checks, swarm_compare_timeout=4, **WEB)
    assert "Waiting for up to 1 s: check web:80/" in done.output, done.output
    assert "At the end of this run, check web:80/" in done.output, done.output


def test_the_output_of_a_health_check_comes_from_the_node_of_the_task(play, failing_release):
    done = play("service", {"m1": Node("manager"), "w1": Node()}, service="web", **WEB)
    assert done.of("_answers")["w1"]["request"] == {"health_of": "c1"}, done.output
    assert done.output.count("Service web on w1: health check `true` has not passed: exit code 1") == 1


def test_the_plan_for_a_new_server_says_what_it_cannot_test(play):
    create = {"steps": [{"action": "create", "item": "service web", "description": "create service web"}]}
    nodes = {"m1": Node("manager", swarm="")}
    done = play("site", nodes, "--check", "--skip-tags", "preflight", plans={"*": {"services": create}}, **WEB)
    assert "Not tested yet: whether the registries have the images" in done.text, done.output


def test_the_warnings_of_the_plan_and_of_the_module_are_printed_once(play, monkeypatch):
    answers = conftest.answers
    warned = {"changed": True, "warnings": ["service web: it has start-first, but no health check."]}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), "services": warned})
    plans = {"m1": {"services": {**conftest.CHANGED, "warnings": ["service web: its tasks wait for a node."]}}}
    done = play("service", {"m1": Node("manager")}, service="web", plans=plans, services_wait_timeout=9, **WEB)
    assert done.text.count("service web: its tasks wait for a node.") == 1, done.output
    assert done.text.count("service web: it has start-first") == 1, done.output
    assert done.of("services")["m1"]["_timeout_name"] == "services_wait_timeout"
