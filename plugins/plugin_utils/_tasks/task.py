# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Connects a task of Ansible with the functions that decide: it builds their `Run`, and hands their options to the module."""

import functools
import gc
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ansible.utils.display import Display

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._inventory.module_options import long_forms
from .._inventory.templates import UNKNOWN
from .._model.call_variables import with_own_entries, with_those_of_play
from .._model.run import SWARM_ROLES, Run
from .._model.site import Site
from .._model.tasks import ModuleTask
from .._model.variables import Variables, role_variables
from .._plan.scope import selecting_tags, with_play_tags
from .._results.common import SITE_DRAINS
from .._review.gates import GUARDS
from .._roles.engine_role.restarts import planned_drains
from .._roles.prune_role.calls import record_module
from .._roles.services_role.jobs import missing_timers
from .._roles.stacks_role.last_deploy import with_last_deploy
from .._roles.stacks_role.selection import limited
from .._runtime.ansible_internals import (
    COLLECTION,
    call_of,
    host_variables,
    inventory_alone,
    revise_warnings,
    variables_below_extra,
    warning_text,
    with_replacements,
    without_origin,
)
from .._runtime.applied import SWARM, note_applied, note_restored
from .._runtime.command_plays import has_own_plays
from .._runtime.interpreter import execute_module
from .._runtime.messages import with_variables
from .._runtime.output import (
    FAULTS,
    UNCHECKED,
    ActionRun,
    in_site_of_user,
    is_ours,
    is_printed,
    keep_notes,
    our_roles,
    readable,
    remember,
    warn_once,
)
from .._runtime.skipped_calls import can_call_prune, skipped_calls
from .before_install import run_or_plan
from .by_name import MODULE_TASKS
from .own_entries import with_only_own_entries
from .own_play import call_problems, play_warnings, read_own_play, skipping_hosts, step_lines
from .role_gate import RoleGate, read_gate, read_module_gate
from .unknown_names import meant_for_us
from .whole_inventory import module_refusal, role_refusal, without_removals

PHASE = "_phase"
WITH_SERIAL = (
    "attachments",
    "containers",
    "edge",
    "firewall",
    "host",
    "ingress",
    "live_manager",
    "maintenance",
    "services",
    "stacks",
)
"""These roles treat the hosts of other batches like those outside of --limit."""
WITH_FREE = ("edge", "firewall", "host")
"""These roles need no other host, until they look for a live manager."""
NOTHING_TO_DO = {"changed": False, "nothing_to_do": True}
"""The result of a task whose module did not need to run."""
OF_FAILURE = ("failed", "unreachable", "changed", "msg", "exception", "warnings", "module_stderr", "module_stdout")

type Execute = Callable[[Sequence[Json | None]], list[Json]]

# Ansible imports this file before it forks, so no task reads the files again
role_variables()


def collect_less_garbage() -> None:
    """Tune the garbage collector for a worker of Ansible, which ends with its task and parses each file that a module imports.

    A full collection in between would copy all memory that the worker shares with the main process, and double the time.
    """
    gc.freeze()
    gc.set_threshold(200_000)


def targeted_hosts(variables: Mapping[str, Any]) -> list[str]:
    """Return the hosts for which the play was started, without other batches and those that skip the role."""
    other_batches = set(variables["ansible_play_hosts"]).difference(variables["ansible_play_batch"])
    left_out = other_batches | skipping_hosts(variables)
    return [host for host in variables["ansible_play_hosts_all"] if host not in left_out]


def current_run(action: Any, variables: Mapping[str, Any], planning: bool = False) -> Run:
    """Return the run of an action plugin."""
    collect_less_garbage()
    caller = str(variables["inventory_hostname"])
    play = read_own_play(action._task, variables)
    targeted = targeted_hosts(variables)
    skipping = skipping_hosts(variables)
    active = [host for host in variables["ansible_play_batch"] if host not in skipping]

    def variables_of(host: str) -> Variables:
        raw = variables if host == caller else host_variables(action._task, host, variables)
        if play:
            if play.role in SWARM_ROLES and host not in targeted:
                raw = with_those_of_play(raw, variables)
            raw = with_own_entries(raw, call_of(action._task))
        return Variables(raw, lambda value: templar(host, raw).template(value), strict=planning)

    templars: dict[str, Any] = {caller: action._templar}

    def templar(host: str, raw: Mapping[str, Any]) -> Any:
        if host not in templars:
            templars[host] = action._templar.copy_with_new_env(available_variables=raw)
        return templars[host]

    @functools.cache
    def below_extra(host: str) -> Variables:
        raw = variables_below_extra(action._task, host)
        return Variables(raw, with_replacements(action._templar.copy_with_new_env(available_variables=raw), lambda _part: UNKNOWN))

    is_role = in_site_of_user(variables)
    # a task has the tags of its play, and those of the roles, blocks and imports around it
    play_tags = action._task.tags if is_role else action._task.get_play().tags
    run = Run(
        site=Site(variables["groups"], variables_of, caller, functools.partial(meant_for_us, action._task) if is_role else None),
        host=action._task.delegate_to or caller,
        targeted=targeted,
        active=active,
        check_mode=planning or bool(action._task.check_mode),
        limited=bool(variables.get("ansible_limit")) or len(active) < len(variables["ansible_play_hosts"]),
        tags=selecting_tags(variables.get("ansible_run_tags") or ("all",), play_tags),
        skipped_tags=with_play_tags(variables.get("ansible_skip_tags") or (), play_tags),
        roles=our_roles(variables),
        planning=planning,
        caller=caller,
        own_play=play,
        skipped_calls=lambda: skipped_calls(action._task.get_loader()),
        can_call_prune=functools.cache(lambda: can_call_prune(action._task.get_loader())),
        has_own_plays=functools.cache(lambda: has_own_plays(action._task.get_loader())),
        inventory=functools.cache(functools.partial(inventory_alone, action._task)),
    )
    run = limited(with_last_deploy(run, below_extra))
    if play and play.role != "stacks" and not run.with_plan:
        return with_only_own_entries(action._task, run)
    return run


def planning_run(action: Any, variables: Mapping[str, Any]) -> Run:
    """Return the run for the plan of the site, with what its drains would do to the services.

    The task is delegated to the live manager, and reads there only if the plan drains a node. So a converged site needs no task for it.
    """
    run = current_run(action, variables, planning=True)
    options = planned_drains(replace(run, host=run.caller))
    if options:
        drains = execute_module(action, f"{COLLECTION}_drain_impact", options, variables)
        action._remove_tmp_path(action._connection._shell.tmpdir)
        unread = {"downtimes": [f"The plan does not show which services the restarts of Docker interrupt: {drains.get('msg')}"]}
        run = current_run(action, {**variables, SITE_DRAINS.name: unread if drains.get("failed") else drains}, planning=True)
    return replace(run, host=run.caller)


def play_problems(run: Run, strategy: str, serial: bool, compares: bool) -> list[str]:
    """Return why a role cannot run in this play. A task that `compares` the hosts needs all of them at the same task."""
    role = run.roles[-1] if run.roles else "live_manager"
    if strategy.endswith(("free", "host_pinned")) and (compares or role not in WITH_FREE):
        reason = f"the strategy {strategy}, because it compares the hosts with each other"
        return [f"The role {role} does not support {reason}. Set `strategy: linear` in the play."]
    if serial and role not in WITH_SERIAL:
        return [f"The role {role} does not support `serial`, because it must see all hosts at once. Remove `serial` from the play."]
    return []


def refusal(action: Any, problems: Iterable[str]) -> Json:
    """Return the result of a task that does not run. The place of the task in our roles would not help, so Ansible does not show it."""
    without_origin(action._task)
    return {"failed": True, "changed": False, "msg": "\n".join(dict.fromkeys(problems))}


def with_phase(run_module: ActionRun) -> ActionRun:
    """Wrap the method `run` of an action plugin: the private option `_phase` names the function that returns the options."""

    @functools.wraps(run_module)
    def run_phase(action: Any, tmp: str | None = None, task_vars: Json | None = None) -> Json:
        variables, given = task_vars or {}, action._task.args
        module = action._task.action.rpartition(".")[2]

        def with_options(options: Json) -> Json:
            action._task.args = options
            try:
                return run_module(action, tmp, task_vars)
            finally:
                # a task with `until` runs again
                action._task.args = given

        def execute(options: Json) -> Json:
            return run_or_plan(action, variables, (module, options), with_options)

        def execute_phase(options: Sequence[Json | None]) -> list[Json]:
            # module_defaults can add options, such as docker_host
            own = {name: value for name, value in given.items() if name != PHASE}
            return [execute({**own, **(options[0] or {})})]

        def execute_with_long_forms() -> Json:
            try:
                options = long_forms(module, action._task.args)
            except SwarmError as error:
                return {"failed": True, "changed": False, "msg": str(error)}
            return execute(options)

        if incomplete := role_refusal(variables):
            return refusal(action, [incomplete])
        if PHASE in given:
            return run_phases(action, current_run(action, variables), [MODULE_TASKS[given[PHASE]]], execute_phase)[0]
        return _run_with_options(action, variables, execute_with_long_forms)

    return readable(run_phase)


def _run_with_options(action: Any, variables: Json, execute: Callable[[], Json]) -> Json:
    """Run the module of a task that has its own options."""
    gate = RoleGate(refusal=module_refusal(variables, action._task.action))
    if not gate.refusal and not is_ours(variables) and any(name in variables for name in GUARDS):
        run = current_run(action, variables)
        gate = read_module_gate(replace(run, host=run.caller), action._task.action)
    if gate.problem:
        return refusal(action, [gate.problem])
    if gate.refusal:
        action._task.check_mode = True
    if not is_ours(variables):
        record_module(action._task.action.rpartition(".")[2], action._task.args)
        execute = functools.partial(without_removals, action, variables, execute)
    result = gate.judge(execute())
    note_restored(variables.get("inventory_hostname", ""), result.get("_restored", ()))
    if gate.warning and result.get("changed"):
        Display().warning(gate.warning)
    warn_once(missing_timers(result))
    return result


def run_phases(action: Any, run: Run, tasks: Sequence[ModuleTask[Any]], execute: Execute) -> list[Json]:
    """Compute the options of all phases, run them, and return their results up to the first failure. Each way in passes here.

    `execute` gets the options of each phase, None if it has no work. It returns the results of the modules that it has run.
    """
    changing = [task for task in tasks if not task.only_reads]
    gate = read_gate(run) if changing else RoleGate()
    if gate.problem:
        return [refusal(action, [gate.problem])]
    if gate.refusal:
        action._task.check_mode = True
        run = replace(run, check_mode=True)
    options, problems = _options_of(tasks, run)
    if changing:
        problems += [*run.site.problems, *call_problems(action._task, run, [run.caller, run.host])]
        warn_once(filter(None, [gate.warning, *(warning for task in changing for warning in play_warnings(run, task))]))
    if problems:
        return [refusal(action, [with_variables(problem, run.own.source) for problem in problems])]

    outcomes = iter(execute(options) if any(own is not None for own in options) else ())
    results = []
    for task, own in zip(tasks, options, strict=True):
        outcome = dict(NOTHING_TO_DO) if own is None else next(outcomes, None)
        if outcome is None:
            # an earlier module has failed, and has left its work to the tasks of its role
            break
        if not run.in_site:
            outcome = task.without_plan(run, outcome)
        results.append(_finish(action, run, task, gate.judge(task.after(run, outcome))))
        if results[-1].get("failed"):
            break
    return results


def _options_of(tasks: Sequence[ModuleTask[Any]], run: Run) -> tuple[list[Json | None], list[str]]:
    """Return the options of each module, None if it has nothing to do, and why they must not run."""
    options: list[Json | None] = []
    problems: list[str] = []
    for task in tasks:
        if task.on_manager and not run.changes_swarm:
            options.append(None)
            continue
        options.append(task(run))
        problems += run.site.differences(run.host, run.active, task.variables)
        problems += task.problems(run)
    return options, problems


def _finish(action: Any, run: Run, task: ModuleTask[Any], result: Json) -> Json:
    """Record and show what the module of a phase has done, and return the result for Ansible."""
    if run.in_site and not (run.check_mode or task.only_reads or action._task.no_log):
        note_applied(SWARM if task.on_manager else run.host, result)
    result = _for_output(action, run, result)
    for line in step_lines(action._task, run, result):
        Display().display(f"{run.host}: {line}")
    keep_notes(run.host, result)
    return result


def _is_in_plan(run: Run, warning: Any) -> bool:
    return is_printed(with_variables(warning_text(warning), run.own.source))


def _for_output(action: Any, run: Run, result: Json) -> Json:
    """Return the result of a task without the parts that Ansible must not print."""
    if run.in_site:
        revise_warnings(lambda text: "" if _is_in_plan(run, text) else text)
    if run.in_site and result.get("warnings"):
        result["warnings"] = [warning for warning in result["warnings"] if not _is_in_plan(run, warning)]
    if result.get(FAULTS):
        result[FAULTS] = [with_variables(fault, run.own.source) for fault in result[FAULTS]]
    if not result.get("failed"):
        # `after` has accepted a failure, which Ansible would still print
        result.pop("exception", None)
        if run.in_site and result.get("diff"):
            # the plan has shown each diff once for all hosts
            result["diff"] = []
        return result
    if isinstance(result.get("msg"), str):
        result["msg"] = with_variables(result["msg"], run.own.source)
    if not run.in_site and (result.get("changed") or not run.own_play):
        return result
    # the message is what the user needs, not our task or all objects of the module
    without_origin(action._task)
    remember(UNCHECKED, result.get("_unchecked", ()))
    return {name: value for name, value in result.items() if name in OF_FAILURE}
