# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gathers the facts of a host in the task that reads it. So a run whose variables need no facts has no task for them."""

import functools
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ...module_utils._base.core.table import Json
from .._inventory.facts import FACTS, has_facts
from .._model.facts import fact_use
from .._runtime.ansible_internals import COLLECTION, with_gathered_facts
from .._runtime.output import ActionRun
from .task import PHASE, current_run

SETUP = "ansible.legacy.setup"
READ_MEMBERSHIP = "read_membership"


def with_facts(run_action: ActionRun) -> ActionRun:
    """Wrap the method `run` of the action plugin that reads hosts. The options of its task can already use the facts."""

    @functools.wraps(run_action)
    def run(action: Any, tmp: str | None = None, task_vars: Json | None = None) -> Json:
        variables = task_vars or {}
        facts = _gather(action, variables) if _needs_facts(action, variables) else {}
        if not facts:
            return run_action(action, tmp, task_vars)
        variables = with_gathered_facts(variables, facts)
        action._templar = action._templar.copy_with_new_env(available_variables=variables)
        result = run_action(action, tmp, variables)
        if result.get("failed") or result.get("unreachable"):
            return result
        # with -v, Ansible would print the environment of the host
        all_facts = {**facts, **result.get(FACTS, {})}
        return {**result, FACTS: all_facts, "_ansible_verbose_override": True}

    return run


def _needs_facts(action: Any, variables: Mapping[str, Any]) -> bool:
    task = action._task
    of_doctor = task.action == f"{COLLECTION}_evidence" and variables.get("ansible_role_name") == f"{COLLECTION}doctor"
    if task.args.get(PHASE) != READ_MEMBERSHIP and not of_doctor:
        return False
    # Ansible would store the facts for other hosts
    if task.delegate_to or task.run_once or has_facts(variables):
        return False
    run = current_run(action, variables)
    return fact_use(run.own, run.host in run.site.groups.managers).used


def _gather(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the facts, or none after an error. The task then reports a host that does not answer."""
    try:
        result = action._execute_module(SETUP, {}, task_vars=variables)
        # the Python of the inventory can be missing until the role engine has run
        if "module_stdout" in result:
            python = action._templar.template(variables.get("engine_system_python", "/usr/bin/python3"))
            result = action._execute_module(SETUP, {}, task_vars={**variables, "ansible_python_interpreter": python})
    except AnsibleError:
        return {}
    return {} if result.get("failed") else dict(result.get(FACTS, {}))
