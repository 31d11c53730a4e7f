# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action plugin of the module services, with prepared results of the module."""

import json
import subprocess
import sys
from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.action import services
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks import module_runs

LINES = [{"web": "web 0/2 running, 2 starting (node1)"}, {"web": "web 1/2 running, 1 starting (node1)"}, {"web": "web 2/2 running"}]
DONE = {"changed": False, "steps": [], "diff": [], "services": ["as they are"], "ports": {}}


class Runs:
    """The action plugin with a task. The module returns the given results in their order. `options` has the options of each run."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, results: list[Mapping[str, Any]], **task: Any) -> None:
        values = {
            "args": {"services": []},
            "async_val": 0,
            "check_mode": False,
            "no_log": False,
            "diff": False,
            "action": "services",
            "delegate_to": None,
            **task,
        }
        shell = SimpleNamespace(tmpdir=None)
        connection = SimpleNamespace(has_native_async=False, _shell=shell, _play_context=SimpleNamespace(no_log=False))
        templar = SimpleNamespace(template=lambda value: value)
        self.action = services.ActionModule(SimpleNamespace(**values), connection, None, None, templar, None)
        self.options: list[tuple[dict[str, Any], bool]] = []
        self.shown: list[str] = []
        self._results = [dict(each) for each in results]
        monkeypatch.setattr(self.action, "_execute_module", self._run)
        monkeypatch.setattr(module_runs.Display, "display", lambda _display, line: self.shown.append(line))

    def _run(self, name: str, arguments: dict[str, Any], task_vars: Any, wrap_async: bool) -> dict[str, Any]:
        assert name == "meshwork.swarm.services"
        arguments.update(arguments.pop("_context"))
        assert not (arguments.pop("_returns_effects", False) and wrap_async)
        assert arguments["_run"]["id"]
        options = {option: value for option, value in arguments.items() if option != "_run"}
        self.options.append((json.loads(json.dumps(options)), wrap_async))
        return self._results.pop(0)

    def __call__(self, **task_vars: Any) -> dict[str, Any]:
        result: dict[str, Any] = self.action.run(None, task_vars)
        assert not self._results, "the plugin used all results"
        return result


def unfinished(number: int, **values: Any) -> dict[str, Any]:
    return {**DONE, "progress": {"lines": LINES[number], "until": 77.5, "kept": {"updated": ["web"]}}, **values}


STEP = {"action": "update", "description": "update service web: image from 'a' to 'b'"}


def test_module_runs_until_it_has_finished_and_returns_one_result(monkeypatch: pytest.MonkeyPatch) -> None:
    first = unfinished(
        0, changed=True, steps=[STEP], diff=[{"before": {"web": {"replicas": 1}}}], services=["as planned"], warnings=["one"]
    )
    last = {**DONE, "progress": {"lines": LINES[2]}, "ports": {"web": [30000]}, "warnings": ["one", "two"]}
    runs = Runs(monkeypatch, [first, unfinished(1), last])
    assert runs(swarm_progress=True) == {
        "changed": True,
        "steps": [STEP],
        "diff": [{"before": {"web": {"replicas": 1}}}],
        "services": ["as they are"],
        "ports": {"web": [30000]},
        "warnings": ["one", "two"],
    }
    assert runs.shown == [each["web"] for each in LINES]
    assert [arguments["_progress"].get("lines") for arguments, _async in runs.options] == [None, LINES[0], LINES[1]]
    assert runs.options[1][0]["_progress"] == {"lines": LINES[0], "until": 77.5, "kept": {"updated": ["web"]}, "pause": module_runs.PAUSE}


def test_failure_keeps_the_steps_of_the_first_run(monkeypatch: pytest.MonkeyPatch) -> None:
    last = {**DONE, "failed": True, "msg": "Timed out after 5 s", "progress": {"lines": LINES[1]}, "steps": [{"action": "rollback"}]}
    result = Runs(monkeypatch, [unfinished(0, changed=True, steps=[STEP]), last])(swarm_progress=True)
    assert (result["failed"], result["changed"], result["msg"]) == (True, True, "Timed out after 5 s")
    assert result["steps"] == [STEP, {"action": "rollback"}] and "progress" not in result


def test_unchanged_services_need_one_run_and_show_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [{**DONE, "progress": {"lines": {}}}])
    assert runs(swarm_progress="yes") == DONE
    assert (len(runs.options), runs.shown) == (1, [])


@pytest.mark.parametrize(
    ("task", "variables"),
    [
        ({}, {"swarm_progress": False}),
        ({"check_mode": True}, {"swarm_progress": True}),
        ({"no_log": True}, {"swarm_progress": True}),
        ({"async_val": 60}, {"swarm_progress": True}),
    ],
)
def test_progress_is_hidden(task: dict[str, Any], variables: dict[str, Any], monkeypatch: pytest.MonkeyPatch) -> None:
    runs = Runs(monkeypatch, [DONE], **task)
    assert runs(**variables) == DONE
    assert runs.options == [({"services": []}, bool(task.get("async_val")))] and not runs.shown


@pytest.mark.parametrize(("terminal", "pause"), [(True, 1), (False, 10)])
def test_progress_begins_earlier_on_a_terminal(terminal: bool, pause: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module_runs, "ON_TERMINAL", terminal)
    runs = Runs(monkeypatch, [unfinished(0), {**DONE, "progress": {"lines": LINES[2]}}])
    runs()
    assert runs.shown == [LINES[0]["web"], LINES[2]["web"]]
    assert [arguments["_progress"]["pause"] for arguments, _async in runs.options] == [pause, 10]


def test_pipe_is_not_a_terminal() -> None:
    program = "from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks import module_runs; print(module_runs.ON_TERMINAL)"
    paths = [path for path in sys.path if path]
    done = subprocess.run(
        [sys.executable, "-c", f"import sys; sys.path[:0] = {paths!r}; {program}"], capture_output=True, text=True, check=True, timeout=60
    )
    assert done.stdout.strip() == "False"


@pytest.mark.parametrize(
    ("verbosity", "variables", "requested"),
    [(0, {}, False), (1, {}, True), (0, {"swarm_task_logs": "yes"}, True), (3, {"swarm_task_logs": False}, False)],
)
def test_logs_are_requested_with_verbosity_or_the_variable(
    monkeypatch: pytest.MonkeyPatch, verbosity: int, variables: dict[str, Any], requested: bool
) -> None:
    monkeypatch.setattr(module_runs.Display(), "verbosity", verbosity)
    runs = Runs(monkeypatch, [DONE])
    runs(**variables)
    assert runs.options[0][0].get("logs", False) == requested


def test_the_same_log_is_shown_once(monkeypatch: pytest.MonkeyPatch) -> None:
    logs = {"web": ["no database"]}
    runs = Runs(monkeypatch, [unfinished(0, logs=logs), {**DONE, "failed": True, "logs": logs}])
    runs(swarm_task_logs=True)
    assert runs.shown == ["web: a task has exited, or fails its check. Its log ends with:\n  | no database", LINES[0]["web"]]


@pytest.mark.parametrize(("names", "python"), [(["host", "gwbridge"], "/opt/venv/bin/python"), (["_host_plan"], "/usr/bin/python3")])
def test_only_the_plan_uses_the_python_that_has_read_a_host_before_its_own_existed(names: list[str], python: str) -> None:
    used = []

    def execute(_module: str, _options: Any, task_vars: Any, **_more: Any) -> dict[str, Any]:
        used.append(task_vars["ansible_python_interpreter"])
        return {"outcomes": [{} for _name in names]}

    action = SimpleNamespace(_execute_module=execute, _task=SimpleNamespace(delegate_to=None))
    variables = {"ansible_python_interpreter": "/opt/venv/bin/python", "live_manager_info": {"_python": "/usr/bin/python3"}}
    module_runs.send(action, variables, [(name, {}) for name in names])
    assert used == [python]
