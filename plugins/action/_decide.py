# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes one decision for a role. Runs on the controller only."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.tasks import Decision
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_VIEW
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.live_manager_role.tasks import compare_for_role, compare_reports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import in_site_of_user, readable, warn_once
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.by_name import DECISIONS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.own_play import (
    begin_call,
    call_problems,
    find_skipping,
    inventory_warnings,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.role_gate import read_gate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.site_of_user import site_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import current_run, play_problems, refusal
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.whole_inventory import role_refusal


class ActionModule(ActionBase):
    """Calls the function with the name `what`."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("what",))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the decision. Fails if it has problems, or if a variable that it needs is not valid."""
        super().run(tmp, task_vars)
        variables = task_vars or {}
        if incomplete := role_refusal(variables):
            return refusal(self, [incomplete])
        what = DECISIONS[self._task.args["what"]]
        run = current_run(self, variables)
        is_first_of_site = what is compare_reports and in_site_of_user(variables) and not run.in_site
        if is_first_of_site and (unsupported := site_problems(self._task, run, variables)):
            return refusal(self, unsupported)
        result = self._decide(what, run, variables)
        warnings = list(result.pop("warnings", ()))
        problems = list(result.pop("problems", ()))
        if not (what.before_plan or what.in_any_play):
            problems = [*run.site.problems, *problems]
        if what is compare_for_role:
            warnings += inventory_warnings(run)
            problems += begin_call(self._task, run, result.get("hosts", {}).get("manager") or run.host)
        if what in (compare_for_role, compare_reports):
            result.update(find_skipping(variables))
            problems += call_problems(self._task, run, [*run.active, *run.site.groups.hosts])
        warn_once(warnings)
        if problems:
            return refusal(self, problems)
        if what is compare_reports:
            self.register_host_variables({"live_manager_host": result["live_manager"], LIVE_MANAGER_VIEW.name: result["view"]})
        return {**result, "_ansible_verbose_override": True}

    def _decide(self, what: Decision[Any], run: Run, variables: dict[str, Any]) -> dict[str, Any]:
        if not what.in_any_play:
            serial = len(variables["ansible_play_batch"]) < len(variables["ansible_play_hosts"])
            unsupported = play_problems(run, str(self._task.get_play().strategy), serial, what is compare_reports)
            if unsupported:
                return {"problems": unsupported}
        if what is compare_for_role and (problem := read_gate(run).problem):
            return {"problems": [problem]}
        try:
            return dict(what(run))
        except SwarmError as error:
            return {"problems": [str(error)]}
