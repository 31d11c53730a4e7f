# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module on a node with data. A lost connection is a failure here, because Ansible rescues only failures."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._this_run import end_with_ansible, this_run


class ActionModule(ActionBase):
    """Runs the module of the task."""

    _supports_check_mode = True
    _supports_async = False

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module."""
        super().run(tmp, task_vars)
        end_with_ansible()
        try:
            result = self.step(task_vars or {})
            self._remove_tmp_path(self._connection._shell.tmpdir)
        except AnsibleConnectionFailure as error:
            # Ansible would connect again to remove it
            self._connection._shell.tmpdir = None
            result = self.without_answer(f"{self._task.delegate_to} does not answer: {str(error).strip().rstrip('.')}.")
        if result.get("failed") and self._returns_to_other_node():
            return {"changed": False, "whereabouts": result.get("msg", "")}
        return result

    def _returns_to_other_node(self) -> bool:
        """Whether this is a rollback after which the service needs nothing from this node."""
        if self._task.args.get("step") != "revert":
            return False
        switch = self._task.args["switch"]
        return bool(switch["moves"] and not switch["is_shared"])

    def without_answer(self, message: str) -> dict[str, Any]:
        """Return the result for a host that SSH does not reach."""
        return {"failed": True, "msg": message}

    def step(self, variables: dict[str, Any]) -> dict[str, Any]:
        """Do the work of the task."""
        return self.module(variables)

    def module(self, variables: dict[str, Any], **changes: Any) -> dict[str, Any]:
        """Run the module with some other options."""
        return dict(self._execute_module(module_args={**self._task.args, **this_run(self, variables), **changes}, task_vars=variables))
