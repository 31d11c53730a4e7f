# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module, and then confirms the change over a new SSH connection."""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible, this_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.confirmation import MODULE, confirmed, with_own_process
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Runs the module, and runs it again over a new connection if the change needs a confirmation."""

    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module. It has failed if the confirmation failed. Raises the errors of the connection."""
        super().run(tmp, task_vars)
        end_with_ansible()
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        options = {**self._task.args, **this_run(self, task_vars)}
        variables = with_own_process(self, task_vars or {})
        try:
            result: dict[str, Any] = self._execute_module(MODULE, options, task_vars=variables, wrap_async=in_background)
        except AnsibleError as error:
            if not options.get("_only_limits"):
                raise
            # After an error of ssh or sudo on another node, the deploy decides whether it can continue.
            return {"failed": True, "msg": str(error)}
        if in_background:
            return result
        result = confirmed(self, task_vars or {}, result)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        return result
