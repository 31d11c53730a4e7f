# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `services`, shows its progress, and ends a release that has failed. The result is that of the module.

The modules for networks, secrets and configs can run with it: see plugin_utils/_roles/stacks_role/shared_run.py.
"""

from collections.abc import Mapping, Sequence
from functools import reduce
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import module_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.objects import CONTENTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.early_checks import keep_baseline
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.shared_run import SHARED
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import in_our_playbook, is_ours, warn_once
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import RECEIPT
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.results import merge_results
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import (
    end_failed_release,
    end_restart_or_rollback,
    listed_group,
    read_release,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import ModuleRun
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.first_release import first_answers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_limits import limit_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import ModuleRuns
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import NOTHING_TO_DO, with_phase


class ActionModule(ActionBase):
    """Runs the module until it has finished."""

    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module, with or without progress, and return its result."""
        super().run(tmp, task_vars)
        end_with_ansible()
        problems = limit_problems(self, task_vars or {}, self._task.args.get("services") or ())
        if problems:
            return {"failed": True, "changed": False, "msg": "\n".join(problems)}
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        modules = ModuleRuns(self, task_vars or {}, in_background)
        options = dict(self._task.args)
        shared = options.pop(SHARED, {})
        before = shared.get("before", {})
        first = dict(options)
        # the result of a job in the background stays in a file on the host, and does not pass this plugin
        if not self._task.async_val and not is_ours(task_vars or {}):
            first["_returns_effects"] = True
        after = _runs_of(shared.get("after", {})) or first_answers(self, task_vars or {})
        results = modules.run_all([*_runs_of(before), ("services", first), *after])
        keep_baseline(results[-1].pop("baseline", None))
        warn_once(module_warnings(results))
        # only the module services has a release, so no other failure rolls one back
        if results[-1].get("failed") and "_release" in results[-1]:
            results[-1] = _end_failed_release(results[-1], options, modules)
        if not in_background:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        result = reduce(merge_results, results)
        result.pop(RECEIPT, None)
        if result.get("failed") and in_our_playbook(task_vars or {}):
            # Ansible would print all options of the services below the message
            result.pop("services", None)
        if before:
            # only the tasks of our roles share a run, and none of them is in the background
            self._supports_async = False
            self.register_host_variables(_results_of_contents(before, results))
        if result.get("failed") and len(results) <= len(_runs_of(before)):
            result["msg"] = f"In the phase {_runs_of(before)[len(results) - 1][0]}: {result.get('msg')}"
        return result


def _runs_of(options_by_kind: Mapping[str, Any]) -> list[ModuleRun]:
    return [(kind, options) for kind, options in options_by_kind.items() if options]


def _results_of_contents(before: Mapping[str, Any], results: Sequence[dict[str, Any]]) -> dict[str, Any]:
    """Return what the tasks for secrets and configs would have registered, if their modules had not run `before` the services."""
    found = dict.fromkeys(before, NOTHING_TO_DO)
    for (kind, _options), result in zip(_runs_of(before), results, strict=False):
        found[kind] = {name: result[name] for name in ("changed", "steps", kind) if name in result}
    return {CONTENTS[kind].name: result for kind, result in found.items() if kind in CONTENTS}


def _end_failed_release(result: dict[str, Any], options: Mapping[str, Any], modules: ModuleRuns) -> dict[str, Any]:
    """Apply `rollback_all`, and add the services that stay on the new release to the message."""

    def run_services(rollback: dict[str, Any]) -> dict[str, Any]:
        return modules.run("services", {**options, **rollback, "exclusive": False})

    if ended := end_restart_or_rollback(result, options["services"]):
        return ended
    groups = listed_group(options["services"], read_release(result))
    return end_failed_release(result, groups, run_services)
