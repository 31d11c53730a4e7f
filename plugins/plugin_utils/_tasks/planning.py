# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides, reads and plans for an action plugin. A task does one of these, or all for a deploy."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.utils.display import Display

from ...module_utils._base.core.apply_lock import process_has_ended
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._site.model import PLANNED, DeployReport, DeployRequest
from .._runtime.ansible_internals import without_log
from .._runtime.interpreter import execute_module
from .._runtime.repeated_warnings import warn_once
from .._runtime.this_run import describe_run, end_with_ansible, forget_locks, lock_marker
from .._site.deploy.assumed_report import assumed_results, blanks_of
from .._site.deploy.selection import SELECTION
from .._site.model.node_names import identities
from .._site.model.run import HOSTS_RESULT, Run
from .._site.plan.compare import read_options
from .._site.plan.early_checks import baseline_option, keep_baseline
from .._site.plan.on_each_host import HostPlans, explained, requested_plans
from .._site.review.gates import compared_kinds
from .module_runs import DEPLOY
from .task import current_run, refusal

HOST_PLAN = "meshwork.swarm.host_plan"
OF_DEPLOY = ("images", "volumes", "networks", "secrets", "configs", "services", "_job_timers")
"""The module `_deploy` can plan these, with much less source than `host_plan`."""
CRASHED = "The plan has ended with an internal error. Please report this, with the versions of the collection and of Docker."
"""Without a log, Ansible hides the error of a module, which could quote a secret."""
RESULTS_IN_LOG = 3
"""From this verbosity on, a plan hides all output of the connection. A separate read still shows its errors."""


@dataclass(frozen=True)
class FirstPlan:
    """The `result` that a manager returned with its report, and the `entries` that it planned. Both are empty if it only read."""

    entries: Sequence[Json] = ()
    result: DeployReport = field(default_factory=DeployReport)

    @property
    def is_queued(self) -> bool:
        """Whether the deploy has the locks, or a place in their queue."""
        return bool(self.result.get("locked") or self.result.get("waits_for"))


def decide(action: Any, variables: Mapping[str, Any], decision: Callable[[Run], Json]) -> Json:
    """Make a decision before the plan, and show its warnings. Raises SwarmError with its problems."""
    result = decision(current_run(action, variables))
    warn_once(result.pop("warnings", ()))
    problems = result.pop("problems", ())
    if problems:
        raise SwarmError("\n".join(dict.fromkeys(problems)))
    return result


def read_host(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return what `cluster_info` returns on the host of the task, or the reason why it cannot."""
    try:
        result: Json = execute_module(action, DEPLOY, DeployRequest(read=_read_options(action, variables)), variables)
    except AnsibleError as error:
        # an error of ssh or sudo, which another manager need not have
        result = {"msg": str(error)}
    return result if "membership" in result else _unread(action, result)


def _read_options(action: Any, variables: Mapping[str, Any]) -> Json:
    return {**read_options(current_run(action, variables)), "offline": True}


def _unread(action: Any, result: Json) -> Json:
    message = str(result.get("module_stderr", "") + result.get("module_stdout", "") or result.get("msg"))
    become = action._connection.become
    return {"msg": message, "become_failed": bool(become and become.name in message)}


def read_and_plan(action: Any, variables: Mapping[str, Any]) -> tuple[Json, FirstPlan]:
    """Return what `read_host` returns. If the host can plan the deploy alone, the same run of the module does so."""
    assumed = {**variables, **assumed_results(variables["inventory_hostname"], variables[SELECTION])}
    run = current_run(action, assumed, planning=True)
    blanks = blanks_of(run)
    is_logged = max(Display().verbosity, constants.LOG_VERBOSITY or 0) >= RESULTS_IN_LOG
    if not blanks or is_logged:
        return read_host(action, variables), FirstPlan()
    requested = requested_plans(run)
    if requested.problems or not requested.entries or not _is_small(requested.entries):
        return read_host(action, variables), FirstPlan()

    options = _plan_options(action, run, requested)
    options["read"] = _read_options(action, variables)
    options["blanks"] = asdict(blanks)
    if run.selection and not action._task.check_mode:
        options["_run"] = describe_run(variables)
    assumed[HOSTS_RESULT] = {"hosts": {"identities": identities(run)}}
    end_with_ansible()
    try:
        with without_log(action):
            report: Json = action._execute_module(DEPLOY, options, task_vars=assumed)
    except AnsibleError as error:
        return _unread(action, {"msg": str(error)}), FirstPlan()
    if "membership" not in report:
        # this one shows the error, or finds another Python
        return read_host(action, variables), FirstPlan()
    if PLANNED not in report:
        return report, FirstPlan()
    first = FirstPlan(blanks.filled(requested.entries, report), report.pop(PLANNED))
    if first.is_queued:
        lock_marker(run.host).touch()
    return report, first


def leave_queue(action: Any, variables: Mapping[str, Any]) -> None:
    """Release the locks of a first plan that the run does not use. After an error, they expire."""
    forget_locks(variables["inventory_hostname"])
    with suppress(AnsibleError):
        execute_module(action, DEPLOY, DeployRequest(unlock=True, _run=describe_run(variables)), variables)


def plan_host(action: Any, variables: Mapping[str, Any], first: FirstPlan | None = None) -> Json:
    """Return the plans of the host of the task, and on the manager those of the swarm. The `first` plan counts if it has their options."""
    run = current_run(action, variables, planning=True)
    requested = requested_plans(run)
    options = _plan_options(action, run, requested)
    is_deploy = bool(run.selection) and run.host == run.live_manager
    result = first.result if first and first.entries == requested.entries else DeployReport()
    if not requested.entries:
        result = {"plans": {}}
    elif is_deploy and not (action._task.check_mode or requested.problems):
        result = _plan_in_turn(action, run, options, variables, result)
    elif "plans" not in result:
        result = _plan(action, options, variables)
    if result.get("failed"):
        return refusal(action, [result.get("msg") or CRASHED])
    if is_deploy:
        keep_baseline(result.get("baseline"))
    return {
        "plans": explained(run, requested, result["plans"]),
        "mistakes": requested.problems,
        "notes": requested.warnings,
        "_unlisted": result.get("_unlisted", []),
    }


def _plan_options(action: Any, run: Run, requested: HostPlans) -> DeployRequest:
    options: DeployRequest = {"plans": requested.entries, "_unlisted": compared_kinds(run)}
    if run.selection and run.host == run.live_manager and _is_small(requested.entries) and not requested.problems:
        options["baseline"] = baseline_option(replace(run, check_mode=bool(action._task.check_mode)))
    return options


def _plan_in_turn(action: Any, run: Run, options: DeployRequest, variables: Mapping[str, Any], first_result: DeployReport) -> DeployReport:
    """Plan a deploy after the earlier ones of the same objects have ended."""
    end_with_ansible()
    deploy = describe_run(variables)
    result = first_result or _plan(action, {**options, "_run": deploy}, variables)
    if "waits_for" in result:
        lock_marker(run.host).touch()
        Display().display(f"Waiting for another run: {result['waits_for']}")
        # after Ctrl-C, the next attempt need not wait until the old ticket expires
        deploy["ended"] = [name for name, process in result["neighbors"].items() if process_has_ended(process)]
        deploy["queue_timeout"] = run.selection["queue_timeout"]
        return _plan(action, {**options, "_run": deploy}, variables)
    if result.get("locked"):
        lock_marker(run.host).touch()
    return result


def _is_small(entries: Sequence[Json]) -> bool:
    return all(entry["module"] in OF_DEPLOY for entry in entries)


def _plan(action: Any, options: DeployRequest, variables: Mapping[str, Any]) -> DeployReport:
    with without_log(action):
        result: DeployReport = execute_module(action, DEPLOY if _is_small(options["plans"]) else HOST_PLAN, options, variables)
    return result
