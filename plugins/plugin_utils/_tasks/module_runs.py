# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the modules of the tasks `services` and `stacks`, and shows the progress of services.

A module has no output before it ends. So it ends when a service has made progress, and runs again to continue the wait.
After a plan, all modules of a task run inside of the module `_deploy`.
"""

import json
import sys
from collections.abc import Mapping, Sequence
from typing import Any

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.utils.display import Display

from ...module_utils._base.core.table import Json
from ...module_utils._site.model import DeployReport, DeployRequest
from .._results.common import SITE_PHASE
from .._roles.checks_role.failed_checks import SERVICES, STACKS
from .._runtime.messages import without_causes
from .._runtime.output import UNREAD_HEALTH, is_ours, remember
from .._runtime.results import merge_results
from .._runtime.this_run import COLLECTION, forget_locks, this_run
from .._stacks.request import ModuleRun

DEPLOY = f"{COLLECTION}_deploy"
RELEASE_FILES = (SERVICES, STACKS, {**SERVICES, "tasks": "await"}, {**STACKS, "tasks": "await"})
"""Each of these files of tasks has one task that runs modules."""
OF_PROCESS = ("warnings", "deprecations", "ansible_facts")
"""Ansible returns these once for all modules of a run."""
ON_TERMINAL = sys.stdout.isatty()
"""Read when Ansible loads this file. The worker processes, which run the tasks, have no terminal."""
PAUSE = 10
"""Seconds between two updates of the progress. Each costs the manager a second or two of CPU time."""
TERMINAL_PAUSE = 1
"""Seconds until the first update on a terminal."""


def together(runs: Sequence[ModuleRun], unlocks: bool) -> DeployRequest:
    """Return the options of the module `_deploy` that run these modules."""
    return {"modules": [{"name": name, "options": options} for name, options in runs], "unlock": unlocks}


def outcomes_of(result: DeployReport, host: str) -> list[Json]:
    """Return the result of each module that ran inside of another one on a host, or the failure of the outer one."""
    if "outcomes" not in result:
        return [{**result, "failed": True}]
    if result.get("unlocked"):
        forget_locks(host)
    first, *later = result["outcomes"]
    common = {name: value for name, value in result.items() if name in OF_PROCESS}
    return [{**first, **common}, *later]


class ModuleRuns:
    """The module runs of one task."""

    def __init__(self, action: Any, variables: Mapping[str, Any], in_background: bool = False) -> None:
        self._action = action
        self._variables = variables
        self._in_background = in_background
        self._follows_plan = variables.get(SITE_PHASE.name) in RELEASE_FILES
        self._pause = TERMINAL_PAUSE if ON_TERMINAL else PAUSE
        self._lines: dict[str, str] = {}
        self._logs: dict[str, list[str]] = {}

    def run(self, name: str, options: Json) -> Json:
        """Run one module after a failure, and return its result."""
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

    def _execute(self, runs: Sequence[ModuleRun], progress: Json) -> list[Json]:
        """Start one module run, and return the results of the first few `runs`. The first one continues the wait in `progress`."""
        locking = this_run(self._action, self._variables)
        complete: list[ModuleRun] = []
        for name, options in runs:
            if name == "services":
                options = self._with_output(options, {} if complete else progress)
            complete.append((name, {**options, **locking}))
        if not self._follows_plan:
            name, options = complete[0]
            return [self._action._execute_module(COLLECTION + name, options, task_vars=self._variables, wrap_async=self._in_background)]
        result = self._action._execute_module(DEPLOY, {**together(complete, unlocks=False), **locking}, task_vars=self._variables)
        return outcomes_of(result, self._action._task.delegate_to or self._variables["inventory_hostname"])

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
