# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module that only reads. meta/runtime.yml lists these modules."""

from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.interpreter import execute_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.gather import with_facts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Runs the module of the task, as ansible.builtin.normal does."""

    _supports_async = True

    @with_facts
    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result."""
        super().run(tmp, task_vars)
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        try:
            result: dict[str, Any] = execute_module(self, self._task.action, self._task.args, task_vars or {}, in_background)
        except AnsibleConnectionFailure as error:
            message = " ".join(str(error).split())
            if self._templar.template((task_vars or {}).get("__live_manager_may_be_lost", False)):
                # the comparison of the hosts shows the message as a warning
                return {"changed": False, "_lost": True, "msg": message}
            if self._task.until or (task_vars or {}).get("ansible_collection_name") != "meshwork.swarm":
                raise
            # Ansible prints an exception twice, and with the source of the task
            return {"changed": False, "unreachable": True, "msg": message}
        if not in_background:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return result
