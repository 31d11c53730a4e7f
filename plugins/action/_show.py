# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prints a plan or a result, or fails with a message. Runs on the controller only."""

from dataclasses import replace
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.tasks import LastLines, Outcome
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.host_results import without_rescued
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.objects_alone import is_alone
from ansible_collections.meshwork.swarm.plugins.plugin_utils._playbooks.site import site_outcome
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import SITE_PHASE, SITE_PLAN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.applied import APPLIED, take_applied
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import (
    FAULTS,
    has_later_report,
    leave_out,
    readable,
    recall,
    show_notes,
    show_result,
    take,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import LAST_LINES
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.project_layout import for_this_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Unlike ansible.builtin.debug, it prints plain lines, also with `display_ok_hosts = false`.

    Unlike ansible.builtin.fail, it prints an error once, and without the source of the task.
    """

    _requires_connection = False
    _VALID_ARGS = frozenset(("msg", "error", "result", "omitted", "next", "outcome", "faults"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Print the lines, and return them for callbacks. A result, or the option `faults`, fails for the faults of earlier tasks."""
        super().run(tmp, task_vars)
        options = self._task.args
        if "error" in options:
            error = options["error"]
            return refusal(self, [error] if isinstance(error, str) else error)
        changed = False
        if "outcome" in options:
            run = current_run(self, task_vars or {})
            # the recap does not count the changes of a task that has failed
            changed = not run.active and bool(recall(APPLIED))
            outcome = outcome_of(LAST_LINES[options["outcome"]], run)
            options = {"result": outcome.done, "omitted": outcome.omitted, "next": outcome.following}
        lines = _lines(options.get("msg"))
        done = _lines(options.get("result"))
        omitted = _lines(options.get("omitted"))
        following = for_this_project(_lines(options.get("next")), self._task, task_vars or {})
        if lines:
            Display().display("\n".join(lines))
        if "faults" in options and not has_later_report(task_vars or {}):
            show_notes()
        # a phase of site can have a result of its own
        is_last = (options.get("faults") and not has_later_report(task_vars or {})) or (done and SITE_PHASE.name not in (task_vars or {}))
        if is_last and recall(FAULTS):
            following = ["Correct the faults below, and run again."]
        if done:
            show_result(done, omitted, following)
        else:
            leave_out(omitted)
        if is_last and (faults := take(FAULTS)):
            return refusal(self, faults)
        return {"changed": changed, "msg": [*lines, *done, *omitted, *following], "_ansible_verbose_override": True}


def _lines(value: Any) -> list[str]:
    if isinstance(value, str):
        return value.splitlines()
    return [str(line) for line in value or ()]


def outcome_of(last: LastLines, run: Run) -> Outcome:
    """Return the outcome of a playbook. Ansible also reaches its last task if only some hosts have failed."""
    if last is site_outcome:
        run = without_rescued(run)
    gone = [host for host in run.targeted if host not in run.active]
    planned = run.result(SITE_PLAN)["_planned"] if last is site_outcome else ()
    if not run.own.is_whole or (last is site_outcome and is_alone(run)):
        # these runs leave out the hosts that they do not need
        gone = [host for host in gone if host in planned]
    failed = [host for host in gone if host in planned or "membership" in run.info_of(host)]
    unread = [host for host in gone if host not in failed]
    applied = take_applied()
    if failed:
        # a task that runs once fails all hosts
        where = f" on {', '.join(failed)}" if run.active else ""
        outcome = Outcome([f"Not complete: the run has failed{where}.", *applied], (), ["Correct the error above, and run again."])
    elif run.check_mode and not last.only_reads:
        outcome = Outcome(["Nothing was changed, because of --check."], (), ["To apply the plan, run again without --check."])
    else:
        outcome = last(run)
        if last is site_outcome and recall(FAULTS):
            outcome = replace(outcome, done=[*outcome.done, *applied])
    if unread:
        return replace(outcome, omitted=[*outcome.omitted, f"{', '.join(unread)}, which Ansible could not read."])
    return outcome
