# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies a list of phases on the host of the task, in one module run. plugin_utils/_plan/phases.py has their table."""

from collections.abc import Sequence
from contextlib import nullcontext
from functools import partial, reduce
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive_results import MODULES
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.phases import BY_NAME, Phase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.early_checks import keep_baseline
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import COLLECTION, without_log
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.results import merge_results
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import COMMON_TIMEOUT, end_with_ansible, timeout_name
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import ModuleRun
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.first_release import first_answers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.sending import connection_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.before_install import run_or_plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import OF_PROCESS, ModuleRuns
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.role_gate import read_gate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal, run_phases
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.whole_inventory import role_refusal

OF_EACH = ("changed", "faults", "nothing_to_do", *OF_PROCESS)


class ActionModule(ActionBase):
    """Runs the `phases` with these names."""

    _VALID_ARGS = frozenset(("phases", "docker_host", "timeout"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the results of all phases as one, or the first failure. A phase also registers its own result."""
        super().run(tmp, task_vars)
        end_with_ansible()
        variables = task_vars or {}
        if incomplete := role_refusal(variables):
            return refusal(self, [incomplete])
        phases = [BY_NAME[name] for name in self._task.args["phases"] if BY_NAME[name].module]
        try:
            results = self._run_phases(phases, variables)
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return _as_one(results)

    def _run_phases(self, phases: Sequence[Phase], variables: Json) -> list[tuple[Phase, Json]]:
        run = current_run(self, variables)
        # in check mode, a phase finds what the earlier ones would create only in their results
        groups = [[phase] for phase in phases] if run.check_mode or read_gate(run).refusal else [phases]
        results: list[tuple[Phase, Json]] = []
        registered: Json = {}
        for group in groups:
            if results:
                run = current_run(self, {**variables, **registered})
            returned = run_phases(self, run, [phase.options for phase in group], partial(self._execute, group, variables))
            results += zip(group, returned, strict=False)
            # Ansible registers nothing for a task that fails
            if returned[-1].get("failed"):
                break
            for phase, result in results:
                # a host that was not read keeps its report
                if phase.result and not (phase.options.only_reads and result.get("nothing_to_do")):
                    registered[phase.result.name] = result
        self.register_host_variables(registered)
        return results

    def _execute(self, phases: Sequence[Phase], variables: Json, options: Sequence[Json | None]) -> list[Json]:
        """Run the modules of the phases that have options, and return their results."""
        needed = [(phase, own) for phase, own in zip(phases, options, strict=True) if own is not None]
        calls = [self._call(phase, own, variables) for phase, own in needed]
        modules = ModuleRuns(self, variables)
        with without_log(self) if any(phase.has_tokens for phase, _own in needed) else nullcontext():
            if self._task.check_mode:
                (call,) = calls
                return [run_or_plan(self, variables, call, lambda given: modules.run_release([(call[0], given)])[0])]
            later = first_answers(self, variables) if calls[-1][0] == "services" else []
            outcomes = modules.run_release([*calls, *later])
        if len(outcomes) > len(calls):
            keep_baseline(outcomes.pop().get("baseline"))
        phase, _own = needed[len(outcomes) - 1]
        # the name of the task already says "services"
        if outcomes[-1].get("failed") and len(phases) > 1 and phase.name != "services":
            # a process that has died does not say in which phase
            roles = dict.fromkeys(each.role for each, _own in needed) if "module_stderr" in outcomes[-1] else [phase.role]
            outcomes[-1]["msg"] = f"In the phase {' or '.join(roles)}: {outcomes[-1].get('msg')}"
        return outcomes

    def _call(self, phase: Phase, options: Json, variables: Json) -> ModuleRun:
        """Return the module of a phase, with what a task of its own would add to its options."""
        defaults = connection_options(self) if phase.takes_connection else {}
        # the innermost entry of a module counts
        entries = {name: own for entry in self._task.module_defaults or () for name, own in entry.items()}
        defaults.update(self._templar.template(entries.get(COLLECTION + phase.module, {})))
        if "wait_timeout" in options:
            defaults["_run"] = {"timeout_name": timeout_name(variables, phase.role) or COMMON_TIMEOUT}
        return phase.module, {**defaults, **options}


def _as_one(results: Sequence[tuple[Phase, Json]]) -> Json:
    """Return the result of the task. It has no report, which is long and can have the join tokens. Ansible prints all of a failure."""
    has_failed = results[-1][1].get("failed")
    parts: list[Json] = []
    for phase, result in results:
        if result.get("failed") or not (has_failed or phase.options.only_reads):
            parts.append(result)
        else:
            parts.append({name: result[name] for name in OF_EACH if name in result})
    merged = dict(reduce(merge_results, parts))
    if not all(result.get("nothing_to_do") for _phase, result in results):
        merged.pop("nothing_to_do", None)
    # a step of a host can quote a value of the vault, which Ansible would print with -v
    if not has_failed and any(phase.module not in MODULES for phase, _result in results):
        merged["_ansible_verbose_override"] = True
    return merged
