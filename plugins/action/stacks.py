# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deploys the stacks of Compose files.

The files are read on the controller. One module run on the manager plans everything. If there is no problem, the modules
with something to do run in their order.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.context import ServicesContext, split
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, Step
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries.registry import registry_options
from ansible_collections.meshwork.swarm.plugins.module_utils._site.model import PLAN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.options import stack_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.read_sources import Template
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import module_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.ansible_internals import without_log
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.known_secrets import censored_message
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import is_ours, warn_once
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.kept_env import LAST_DEPLOY, last_deploy_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import COMMON, ModuleRun, apply_stacks, load_stacks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_limits import limit_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import ModuleRuns, send
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, with_phase

COLLECTION = "meshwork.swarm."
SHOWN = ("action", "item", "description", "call", "impact")


def options() -> dict[str, Any]:
    """Return the options of the task."""
    return {
        "stacks": {"type": "list", "elements": "dict", "required": True, "options": {**stack_options(), LAST_DEPLOY: {"type": "dict"}}},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "image_references": {"type": "dict", "default": {}},
        "allow_interruption": {"type": "bool"},
        "supersede_updates": {"type": "bool", "default": False},
        "wait_timeout": {"type": "int", "default": 300},
        "docker_host": {"type": "str", "default": "unix:///var/run/docker.sock"},
        "timeout": {"type": "int", "default": 60},
    }


class ActionModule(ActionBase):
    """Loads the files, plans, and runs the modules."""

    _VALID_ARGS = frozenset(options())

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of all modules as one. Fails before the first change if a file or the plan has a problem."""
        arguments = self._validated(tmp, task_vars)
        context = ServicesContext.of(arguments)
        end_with_ansible()
        unread = [entry for entry in arguments["stacks"] if entry["keep_env"] and not entry[LAST_DEPLOY]]
        if unread:
            reading = {"gather": ["_releases"], "docker_host": arguments["docker_host"], "timeout": arguments["timeout"]}
            info = self._execute_module(f"{COLLECTION}cluster_info", reading, task_vars=task_vars)
            for entry in unread:
                entry[LAST_DEPLOY] = last_deploy_of(entry["name"], info.get("_releases", {}))
        request = load_stacks(arguments, self._template_of_stacks(task_vars or {}))
        planned: dict[str, Any] = {"plans": context.plans}
        if set(planned["plans"]) != {entry["name"] for entry in request.entries}:
            with without_log(self):
                (planned,) = send(self, task_vars or {}, [(PLAN, {"plans": [*request.entries]})])
        if planned.get("failed"):
            return {"failed": True, "msg": planned.get("msg", "")}
        plans = planned["plans"]
        problems = [*map(str, request.problems), *_of_all(plans, "problems")]
        services = [service for stack in request.stacks for service in stack.services]
        problems += limit_problems(self, task_vars or {}, services)
        result = _planned_result(plans)
        if problems:
            return {"failed": True, "changed": False, "msg": "\n".join(problems), "warnings": result["warnings"]}
        # a playbook has shown them with its plan
        if plans is not context.plans and not self._task.no_log:
            _show_notes(plans)
        if not is_ours(task_vars or {}):
            warn_once(module_warnings(plans.values()))
        if self._task.check_mode or not any(plan["steps"] or plan["pending"] for plan in plans.values()):
            return result
        common = {name: arguments[name] for name in COMMON}

        modules = ModuleRuns(self, task_vars or {})

        def complete(name: str, module_options: dict[str, Any]) -> ModuleRun:
            # the playbook has printed the warnings for all waves together
            warned = {"_warned": True} if name == "services" and plans is context.plans else {}
            return name, {**module_options, **common, **warned}

        def run_module(name: str, module_options: dict[str, Any]) -> dict[str, Any]:
            return modules.run(*complete(name, module_options))

        def run_all(runs: Sequence[ModuleRun]) -> list[dict[str, Any]]:
            return modules.run_all([complete(*run) for run in runs])

        result = apply_stacks(request, plans, not context.only_changed, run_module, run_all)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        shown = ("changed", "steps", "diff", "failed", "unreachable", "msg", "_release")
        return {**{name: result[name] for name in (*shown, "warnings") if name in result}, **_faults(*plans.values(), result)}

    def _validated(self, tmp: str | None, task_vars: dict[str, Any] | None) -> dict[str, Any]:
        """Return the options with their defaults, and the context, which Ansible does not validate."""
        given = self._task.args
        self._task.args, private = split(given)
        try:
            super().run(tmp, task_vars)
            _result, arguments = self.validate_argument_spec(argument_spec=options())
        finally:
            self._task.args = given
        return {**arguments, **private}

    def _template_of_stacks(self, task_vars: Mapping[str, Any]) -> Template:
        """Return what renders the files. A role uses the variables of the manager, as its plan does."""
        in_role = task_vars.get("ansible_collection_name") == COLLECTION.rstrip(".")
        return current_run(self, task_vars).own.template if in_role else self._templar.template


def _show_notes(plans: Mapping[str, Mapping[str, Any]]) -> None:
    for plan in plans.values():
        for note in plan.get("notes", ()):
            Display().display(censored_message(note), color="cyan")


def _planned_result(plans: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the result in check mode, or if there is nothing to do."""
    steps = _of_all(plans, "steps")
    found = _of_all(plans, "warnings")
    diffs = []
    if steps:
        table = Plan(None, None, tuple(map(_read_step, steps))).table()
        diffs = [{"prepared": table}, *_of_all(plans, "diff")]
    return {"changed": bool(steps), "steps": steps, "diff": diffs, "warnings": found, **_faults(*plans.values())}


def _faults(*results: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the faults of plans and of modules. A module without steps does not run."""
    faults = list(dict.fromkeys(fault for result in results for fault in result.get("faults", ())))
    return {"faults": faults} if faults else {}


def _of_all(plans: Mapping[str, Mapping[str, Any]], key: str) -> list[Any]:
    """Return the entries of one list of all plans, such as their steps."""
    return [entry for plan in plans.values() for entry in plan[key]]


def _read_step(shown: Mapping[str, Any]) -> Step:
    return Step(*(shown[name] for name in SHOWN))
