# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans a deploy in one task, if its host is a live manager and the plan needs no other host.

Otherwise, the result has what is known so far, and roles/stacks/tasks/plan_with_hosts.yml continues.
The playbook site uses the same task if its tags select only objects of the swarm.
"""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.table import Json
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_INFO
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.objects import (
    STACKS_FIRST,
    STACKS_HOSTS,
    STACKS_MANAGERS,
    STACKS_SELECTION,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.one_manager import choose_needed_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.selection import select
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.planning import decide, leave_queue, plan_alone, plan_objects, read_host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import refusal


class ActionModule(ActionBase):
    """Selects the entries, reads the manager and plans. With `read`, it only reads. With `objects`, it plans for site."""

    _VALID_ARGS = frozenset(("read", "objects"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the results for the later tasks."""
        super().run(tmp, task_vars)
        variables = dict(task_vars or {})
        try:
            if "read" in self._task.args:
                result = read_host(self, variables)
            elif "objects" in self._task.args:
                result = plan_objects(self, variables)
            else:
                result = self._plan(variables)
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return {**result, "_ansible_verbose_override": True}

    def _plan(self, variables: Json) -> Json:
        """Go as far as this host allows. Each result becomes a variable for the next decision."""
        host = variables["inventory_hostname"]
        # an earlier play can have deployed something else
        variables.update({STACKS_SELECTION.name: {}, STACKS_HOSTS.name: {}, STACKS_MANAGERS.name: {}})
        selection = decide(self, variables, select)
        result = {"host": host, "selection": selection, "reports": {}, "untried": selection["managers"]}
        if selection["managers"][:1] != [host]:
            return result

        variables[STACKS_SELECTION.name] = selection
        report = read_host(self, variables)
        result.update(reports={host: report}, untried=selection["managers"][1:])
        if not report.get("membership", {}).get("live_manager"):
            return result

        result["untried"] = []
        variables.update({LIVE_MANAGER_INFO.name: report, STACKS_FIRST.name: result})
        needed = decide(self, variables, choose_needed_hosts)
        if needed["all"]:
            return result

        variables[STACKS_HOSTS.name] = needed
        planned = plan_alone(self, variables)
        if not planned:
            return result
        if planned["plan"].get("failed"):
            # the last task of the playbook knows a deploy only by the results of this one
            leave_queue(self, variables)
            raise SwarmError(planned["plan"]["msg"])
        return {**result, "needed": needed, **planned}
