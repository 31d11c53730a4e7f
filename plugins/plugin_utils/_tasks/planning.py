# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides, reads and plans for an action plugin. A task does one of these, or all for a deploy."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ansible.errors import AnsibleError
from ansible.utils.display import Display

from ...module_utils._base.core.apply_lock import process_has_ended
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._site.model import PLAN, REPORT, UNLOCK
from .._model.run import Run
from .._plan.objects_alone import ALONE, inventory_needs_hosts, plan_needs_hosts, swarm_needs_hosts
from .._plan.on_each_host import explained, requested_plans
from .._results.common import LIVE_MANAGER_HOSTS, LIVE_MANAGER_VIEW
from .._results.objects import STACKS_SELECTION
from .._review.gates import compared_kinds
from .._roles.checks_role.early_checks import baseline_option, keep_baseline
from .._roles.live_manager_role.tasks import compare_reports, read_membership
from .._runtime.ansible_internals import without_log
from .._runtime.command_plays import has_own_plays
from .._runtime.output import warn_once
from .._runtime.this_run import describe_run, end_with_ansible, forget_locks, lock_marker
from .module_runs import send
from .task import current_run, refusal


def decide(action: Any, variables: Mapping[str, Any], decision: Callable[[Run], Mapping[str, Any]]) -> Json:
    """Make a decision before the plan, and show its warnings. Raises SwarmError with its problems."""
    result = dict(decision(current_run(action, variables)))
    warn_once(result.pop("warnings", ()))
    problems = result.pop("problems", ())
    if problems:
        raise SwarmError("\n".join(dict.fromkeys(problems)))
    return result


def read_host(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return what `cluster_info` returns on the host of the task, or the reason why it cannot."""
    options = {**read_membership(current_run(action, variables)), "offline": True}
    try:
        (result,) = send(action, variables, [(REPORT, options)])
    except AnsibleError as error:
        # an error of ssh or sudo, which another manager need not have
        result = {"msg": str(error)}
    if "membership" in result:
        return result
    message = str(result.get("module_stderr", "") + result.get("module_stdout", "") or result.get("msg"))
    become = action._connection.become
    return {"msg": message, "become_failed": bool(become and become.name in message)}


def plan_alone(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return what was `compared` and the `plan`, from the report of this manager alone. Empty if the plan must read more."""
    host = variables["inventory_hostname"]
    # the next task ends the play for the other hosts
    alone = {**variables, "ansible_play_batch": [host], "ansible_play_hosts": [host]}
    compared = decide(action, alone, compare_reports)
    if compared["before_plan"]:
        return {}
    alone.update({LIVE_MANAGER_HOSTS.name: compared, "live_manager_host": host, LIVE_MANAGER_VIEW.name: compared["view"]})
    return {"compared": compared, "plan": plan_host(action, alone)}


def leave_queue(action: Any, variables: Mapping[str, Any]) -> None:
    """Release the locks of a deploy that ends without a plan. After an error, they expire."""
    if not lock_marker(variables["inventory_hostname"]).exists():
        return
    forget_locks(variables["inventory_hostname"])
    with suppress(AnsibleError):
        send(action, variables, [(UNLOCK, {"_run": describe_run(variables)})])


def plan_host(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the plans of the host of the task, and on the manager those of the swarm."""
    run = current_run(action, variables, planning=True)
    requested = requested_plans(run)
    options: Json = {"plans": requested.entries, "_unlisted": compared_kinds(run)}
    is_deploy = bool(run.selection) and run.host == run.live_manager
    if not requested.entries:
        result: Json = {"plans": {}}
    elif is_deploy and not (action._task.check_mode or requested.problems):
        baseline = baseline_option(replace(run, check_mode=False))
        result = _plan_in_turn(action, run, {**options, "baseline": baseline}, variables)
    else:
        result = _plan(action, options, variables)
    if result.get("failed"):
        return refusal(action, [result["msg"]])
    if is_deploy:
        keep_baseline(result.get("baseline"))
    return {
        "plans": explained(run, requested, result["plans"]),
        "mistakes": requested.problems,
        "notes": requested.warnings,
        "_unlisted": result.get("_unlisted", []),
    }


def _plan_in_turn(action: Any, run: Run, options: Json, variables: Mapping[str, Any]) -> Json:
    """Plan a deploy after the earlier ones of the same objects have ended."""
    end_with_ansible()
    deploy = describe_run(variables)
    result = _plan(action, {**options, "_run": deploy}, variables)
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


def _plan(action: Any, options: Json, variables: Mapping[str, Any]) -> Json:
    with without_log(action):
        (result,) = send(action, variables, [(PLAN, options)])
    return result


def plan_objects(action: Any, variables: Json) -> Json:
    """Return the `report` and the `plan` of the host of the task, and what was `compared`. Empty if the run must read all hosts.

    The playbook site then reads and plans on one manager, as a deploy does.
    """
    # a later play of the user can need the reports of all hosts
    if has_own_plays(action._task.get_loader()):
        return {}
    # the plan of all hosts reports an error
    with suppress(SwarmError):
        return _plan_objects(action, {**variables, STACKS_SELECTION.name: {}})
    return {}


def _plan_objects(action: Any, variables: Json) -> Json:
    inventory = current_run(action, variables, planning=True)
    if inventory_needs_hosts(inventory):
        return {}

    # the volumes of one host would be a part of the truth
    variables["ansible_skip_tags"] = [*inventory.skipped_tags, "volumes"]
    report = read_host(action, variables)
    if not report.get("membership", {}).get("live_manager"):
        return {}
    variables.update(live_manager_info=report, live_manager_host=inventory.host)
    if swarm_needs_hosts(current_run(action, variables)):
        return {}

    planned = plan_alone(action, variables)
    plan = planned.get("plan")
    if not plan or plan.get("failed") or plan_needs_hosts(inventory, plan):
        return {}
    return {"report": report, "compared": planned["compared"], "plan": {**plan, ALONE: True}}
