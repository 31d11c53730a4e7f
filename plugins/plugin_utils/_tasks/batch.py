# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the parts of a batch in the module `_batch`, and treats each result as that of a task of its own."""

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from functools import reduce
from typing import Any

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._plan.batches import Batch, Part
from .._runtime.ansible_internals import without_log
from .._runtime.known_secrets import censored_report
from .._runtime.messages import with_variables
from .._runtime.output import FAULTS
from .._runtime.results import merge_results
from .._runtime.this_run import COLLECTION, COMMON_TIMEOUT, this_run
from .confirmation import confirmed, with_own_process
from .module_runs import outcomes_of
from .task import NOTHING_TO_DO, current_run, finish_phase, phase_options, refusal

OF_TASK = ("changed", "failed", "msg", "steps", "warnings", "deprecations", "ansible_facts", "exception", "module_stderr", "module_stdout")
"""What the task returns of its parts. A report is long, and can have the join tokens."""
IS_OUTER = "_is_outer"
CRASHED = "The module has ended with an internal error. Please report this, with the versions of the collection and of Docker."
"""Without a log, Ansible hides the error of a module, which could quote a token."""


def apply_batch(action: Any, variables: Json, batch: Batch) -> Json:
    """Return the result of the task. All options are known before the first part runs."""
    run = current_run(action, variables)
    parts = batch.parts(run)
    options, problems = [], []
    for part in parts:
        own, own_problems = phase_options(part.task, run)
        options.append(own)
        problems += own_problems
    if problems:
        return refusal(action, [with_variables(problem, run.own.source) for problem in problems])
    calls = [(part, own) for part, own in zip(parts, options, strict=True) if own is not None]
    outcomes = dict(zip((part.module for part, _own in calls), _execute(action, variables, run, batch, calls), strict=False))

    registered: Json = {result.name: {} for result in batch.forgets}
    results: list[Json] = [{"changed": False}]
    for part, own in zip(parts, options, strict=True):
        outcome = dict(NOTHING_TO_DO) if own is None else outcomes.get(part.module)
        if outcome is None:
            # an earlier part has left its work to the tasks of its role
            break
        is_crash = outcome.pop(IS_OUTER, False)
        result = finish_phase(action, run, part.task, part.task.after(run, outcome))
        results.append({name: result[name] for name in (*OF_TASK, FAULTS) if name in result})
        if result.get("failed"):
            # a process that has died does not say in which part
            phases = dict.fromkeys(each.phase for each, _own in calls) if is_crash else [part.phase]
            return _failure(reduce(merge_results, results), " or ".join(phases))
        # a host that was not read keeps its report
        if part.result and not (own is None and part.task.only_reads):
            registered[part.result.name] = result
    action.register_host_variables(registered)
    return {**reduce(merge_results, results), "_ansible_verbose_override": True}


def _failure(result: Json, phase: str) -> Json:
    """Ansible prints all of a failure, and a step can quote a value of the vault. The last lines of the run list the steps."""
    shown = {name: value for name, value in result.items() if name != "steps"}
    return {**shown, "msg": f"In the phase {phase}: {result.get('msg') or CRASHED}"}


def _execute(action: Any, variables: Json, run: Run, batch: Batch, calls: Sequence[tuple[Part, Json]]) -> list[Json]:
    """Return the results of the modules, up to the first failure."""
    if not calls:
        return []
    locking = this_run(action, variables)["_run"]
    modules = [{"name": part.module, "options": _complete(run, part, own, locking)} for part, own in calls]
    ends_with_firewall = modules[-1]["name"] == "firewall"
    with without_log(action) if batch.has_tokens else nullcontext():
        own_variables = with_own_process(action, variables) if ends_with_firewall else variables
        outer = action._execute_module(f"{COLLECTION}_batch", {"modules": modules}, task_vars=own_variables)
    if "outcomes" not in outer:
        return [{**outer, "failed": True, IS_OUTER: True}]
    outcomes = [censored_report(outcome) if "services" in outcome else outcome for outcome in outcomes_of(outer, run.host)]
    if ends_with_firewall and len(outcomes) == len(modules):
        outcomes[-1] = confirmed(action, variables, outcomes[-1])
    return outcomes


def _complete(run: Run, part: Part, options: Json, locking: Mapping[str, Any]) -> Json:
    """Add what the task of a role and its action plugin add to the options."""
    if part.task.only_reads:
        return options
    if not part.timeout:
        return {**options, "_run": dict(locking)}
    timeout_name = run.own.source(part.timeout) or COMMON_TIMEOUT
    return {"wait_timeout": run.own.value(part.timeout), **options, "_run": {**locking, "timeout_name": timeout_name}}
