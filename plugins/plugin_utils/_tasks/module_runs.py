# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a list of modules on the host of a task, and shows the progress of services.

A module has no output before it ends. So it ends when a service has made progress, and runs again to continue the wait.
"""

import json
import sys
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.utils.display import Display

from ...module_utils._base.core.table import Json
from ...module_utils._site.model import CHECKS, FIRST_ANSWERS, PLAN, REPORT, UNLOCK
from .._runtime.ansible_internals import COLLECTION
from .._runtime.interpreter import execute_module
from .._runtime.messages import without_causes
from .._runtime.output import UNREAD_HEALTH, is_ours, remember
from .._runtime.results import merge_results
from .._runtime.this_run import this_run
from .._stacks.failed_release import end_failed_release, end_restart_or_rollback, listed_group, read_release
from .._stacks.request import ModuleRun
from .confirmation import confirmed, with_own_process

OF_PROCESS = ("warnings", "deprecations", "ansible_facts")
"""Ansible returns these once for all modules of a run."""
CRASHED = "The module has ended with an internal error. Please report this, with the versions of the collection and of Docker."
"""Without a log, Ansible hides the error of a module, which could quote a secret."""
ON_TERMINAL = sys.stdout.isatty()
"""Read when Ansible loads this file. The worker processes, which run the tasks, have no terminal."""
PAUSE = 10
"""Seconds between two updates of the progress. Each costs the manager a second or two of CPU time."""
TERMINAL_PAUSE = 1
"""Seconds until the first update on a terminal."""


def send(action: Any, variables: Mapping[str, Any], runs: Sequence[ModuleRun], in_background: bool = False) -> list[Json]:
    """Start one module run, and return the results of the first few `runs`.

    The module `_phases` has the source of all others, which is up to ten times as much to send. So a single module runs as itself.
    """

    def execute(module: str, options: Json, background: bool = False) -> Any:
        if all(name in (PLAN, REPORT, CHECKS, UNLOCK) for name, _options in runs):
            return execute_module(action, COLLECTION + module, options, variables, background)
        # the Python that has read the host before the role engine lacks the libraries of the other modules
        return action._execute_module(COLLECTION + module, dict(options), task_vars=variables, wrap_async=background)

    name, options = runs[0]
    if len(runs) == 1 and name not in (PLAN, FIRST_ANSWERS, UNLOCK):
        return [execute(name, options, in_background)]
    result = execute("_phases", {"modules": [{"name": name, "options": options} for name, options in runs]})
    if "outcomes" not in result:
        return [{**result, "failed": True, "msg": result.get("msg") or CRASHED}]
    first, *later = result["outcomes"]
    common = {name: value for name, value in result.items() if name in OF_PROCESS}
    return [{**first, **common}, *later]


class ModuleRuns:
    """The module runs of one task."""

    def __init__(self, action: Any, variables: Json, in_background: bool = False) -> None:
        self._action = action
        self._variables = variables
        self._in_background = in_background
        self._pause = TERMINAL_PAUSE if ON_TERMINAL else PAUSE
        self._lines: dict[str, str] = {}
        self._logs: dict[str, list[str]] = {}

    def run(self, name: str, options: Json) -> Json:
        """Run one module, and return its result."""
        (result,) = self.run_all([(name, options)])
        return result

    def run_all(self, runs: Sequence[ModuleRun]) -> list[Json]:
        """Run all modules of the task in their order. Returns their results, up to the first failure."""
        results: list[Json] = []
        unfinished: Json = {}
        progress: Json = {}
        while len(results) < len(runs):
            for outcome in self._execute(runs[len(results) :], progress):
                self._show_logs(outcome)
                progress = outcome.pop("progress", None) or {}
                unfinished.pop("failures", None)
                unfinished = merge_results(unfinished, outcome) if unfinished else outcome
                self._show_progress(progress)
                if "until" in progress:
                    break
                results.append(self._reported(unfinished))
                if outcome.get("failed") or outcome.get("unreachable"):
                    return results
                unfinished, progress = {}, {}
        return results

    def run_release(self, runs: Sequence[ModuleRun]) -> list[Json]:
        """Run all modules. If the services among them fail, apply `rollback_all`, and name those that stay on the new release."""
        *earlier, last = self.run_all(runs)
        # only the module services has a release, so no other failure rolls one back
        if not (last.get("failed") and "_release" in last):
            return [*earlier, last]
        _name, options = runs[len(earlier)]

        def roll_back(rollback: Json) -> Json:
            return self.run("services", {**options, **rollback, "exclusive": False, "_returns_effects": None})

        ended = end_restart_or_rollback(last, options["services"])
        return [*earlier, ended or end_failed_release(last, listed_group(options["services"], read_release(last)), roll_back)]

    def _execute(self, runs: Sequence[ModuleRun], progress: Json) -> list[Json]:
        """Start one module run, and return the results of the first few `runs`. The first one continues the wait in `progress`."""
        locking = this_run(self._action, self._variables)["_run"]
        complete: list[ModuleRun] = []
        for name, options in runs:
            if name == "services":
                options = self._with_output(options, {} if complete else progress)
            complete.append((name, {**options, "_run": {**locking, **options.get("_run", {})}}))
        if complete[-1][0] != "firewall":
            return send(self._action, self._variables, complete, self._in_background)
        outcomes = send(self._action, with_own_process(self._action, self._variables), complete)
        return [*outcomes[:-1], confirmed(self._action, self._variables, outcomes[-1])]

    def _with_output(self, options: Json, progress: Json) -> Json:
        """Return the options of the module `services` with those for its logs and its progress."""
        if self._switch("swarm_task_logs", Display().verbosity > 0):
            options = {"logs": True, **options}
        if self._in_background or self._action._task.check_mode or not self._switch("swarm_progress", True):
            return options
        return {**options, "_progress": {**progress, "pause": self._pause}}

    def _switch(self, variable: str, default: bool) -> bool:
        """Return the value of a variable that turns some output on or off."""
        requested = self._action._templar.template(self._variables.get(variable))
        if self._action._task.no_log:
            return False
        return default if requested is None else bool(boolean(requested))

    def _show_progress(self, progress: Json) -> None:
        """Print a line for each service with new progress. A service that was ready at the first update gets none."""
        is_waiting = "until" in progress
        if is_waiting:
            self._pause = PAUSE
        for name, line in sorted(progress.get("lines", {}).items()):
            if (is_waiting or name in self._lines) and self._lines.get(name) != line:
                Display().display(line)
                self._lines[name] = line

    def _show_logs(self, result: Json) -> None:
        for name, lines in (result.get("logs") or {}).items():
            if lines and lines != self._logs.get(name) and not self._action._task.no_log:
                quoted = [f"  | {line}" for line in lines]
                Display().display("\n".join([f"{name}: a task has exited, or fails its check. Its log ends with:", *quoted]))
                self._logs[name] = lines

    def _reported(self, result: Json) -> Json:
        """Return the result of a module, after the reports about its failed services are printed or part of its message."""
        summaries = result.pop("_summaries", {})
        unread_health = result.pop("_unread_health", ())
        if not result.get("failed"):
            result.pop("failures", None)
            return result
        if unread_health:
            remember(UNREAD_HEALTH, map(json.dumps, unread_health))
        reports = "\n".join(line for lines in result.get("failures", {}).values() for line in lines)
        if reports and is_ours(dict(self._variables)):
            result["msg"] = f"{reports}\n{without_causes(result['msg'], summaries)}"
        elif reports and not self._action._task.no_log:
            Display().display(f"\n{reports}", color=constants.COLOR_ERROR)
        return result
