# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module on an edge host. With `keep_error`, a failure is only a `msg` in the result, which a later task reports."""

from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    """Runs `_edge_host` or `_edge_reload`."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module. Raises the errors of the connection."""
        super().run(tmp, task_vars)
        options = dict(self._task.args)
        keeps_error = options.pop("keep_error", False)
        try:
            result: dict[str, Any] = self._execute_module(self._task.action, options, task_vars=task_vars)
        except AnsibleError as error:
            if isinstance(error, AnsibleConnectionFailure) or not keeps_error:
                raise
            # a user who deploys can lack sudo on the edge
            return {"changed": False, "msg": str(error)}
        self._remove_tmp_path(self._connection._shell.tmpdir)
        if keeps_error and result.get("failed"):
            error_text = result.get("module_stderr") or result.get("msg")
            return {"changed": False, "msg": error_text, "is_overtaken": result.get("is_overtaken", False)}
        return result
