# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module that changes something, with the option `_run`. meta/runtime.yml lists these modules."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible, this_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_limits import limit_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_nodes import inventory_option, promotion_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Runs the module of the task, as ansible.builtin.normal does."""

    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result."""
        super().run(tmp, task_vars)
        end_with_ansible()
        module = self._task.action.rpartition(".")[2]
        problems = promotion_problems(self, task_vars or {}) if module == "nodes" else []
        if module == "containers":
            problems = limit_problems(self, task_vars or {}, self._task.args.get(module) or (), role=module)
        if problems:
            return {"failed": True, "changed": False, "msg": "\n".join(problems)}
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        arguments = {**self._task.args, **this_run(self, task_vars)}
        if module == "nodes":
            arguments.update(inventory_option(self, task_vars or {}))
        result: dict[str, Any] = self._execute_module(module_args=arguments, task_vars=task_vars, wrap_async=in_background)
        if not in_background:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return result
