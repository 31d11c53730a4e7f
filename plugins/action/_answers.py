# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Notes and compares the answers of ports and checks, for the role checks.

The module asks the services, and this plugin asks the URLs. The registered result `__checks_notes` has one baseline for each scope,
since an operation inside of `site` compares with its own. The first baseline also locks the swarm, so that no other run makes it untrue.
"""

import json
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.node_names import hosts_of_nodes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role import answers as rules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.interpreter import execute_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import UNCHECKED, UNREAD_HEALTH, readable, take
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.comparison import Comparison, Mode
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.sending import Requests, connection_options
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.answers.steps import READ, run_step
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, refusal


class ActionModule(ActionBase):
    """Runs one `step`: on the manager, as a remote check (`errand`) on another node, or to `collect` the remote checks."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the baselines, and the remote checks that are left. Fail if something is worse than in the baseline."""
        super().run(tmp, task_vars)
        end_with_ansible()
        variables = task_vars or {}
        run = current_run(self, variables)
        options = self._task.args
        step = options.get("step", READ)
        if step == UNCHECKED:
            return _after_failure(run)
        if step == UNREAD_HEALTH:
            return self._show_health(options["task"], variables)
        if rules.is_role_release(run) and not rules.role_services(run):
            return {"changed": False, "errands": [], "notes": {}}
        problems = rules.settings(run).problems_of(*rules.VARIABLES)
        if problems:
            return refusal(self, problems)
        scope = READ if step == READ else options["scope"]
        try:
            result = run_step(Requests(self, variables, Comparison(run, scope, Mode.of(run, scope))), step, options)
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("failed"):
            return result
        return {"changed": False, **result, "_ansible_verbose_override": True}

    def _show_health(self, task: Json, variables: dict[str, Any]) -> Json:
        """Print the last output of the health check of a task on this host, or why its ports are closed."""
        request = {"causes_of": task["ports"]} if "ports" in task else {"health_of": task["container"]}
        result = execute_module(self, "meshwork.swarm._answers", {**connection_options(self), "request": request}, variables)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        if result.get("health"):
            Display().display(f"Service {task['service']} on {task['host']}: {result['health']}", color=constants.COLOR_ERROR)
        return {"changed": False}


def _after_failure(run: Run) -> Json:
    """Return what a failed release left to check, and the unhealthy tasks on other hosts of the inventory."""
    tasks = [json.loads(text) for text in take(UNREAD_HEALTH)]
    hosts = hosts_of_nodes(run) if tasks else {}
    unhealthy = []
    for task in tasks:
        if task["node_id"] in hosts:
            unhealthy.append({**task, "host": hosts[task["node_id"]], "caller": run.caller})
    return {"changed": False, "services": take(UNCHECKED), "has_checks": rules.has_checks(run), "unhealthy": unhealthy}
