# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `services`, shows its progress, and ends a release that has failed. The result is that of the module."""

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.deploys import module_warnings
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import in_our_playbook, is_ours, warn_once
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import RECEIPT
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_limits import limit_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import ModuleRuns
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Runs the module until it has finished."""

    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module, with or without progress, and return its result."""
        super().run(tmp, task_vars)
        end_with_ansible()
        problems = limit_problems(self, task_vars or {}, self._task.args.get("services") or ())
        if problems:
            return {"failed": True, "changed": False, "msg": "\n".join(problems)}
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        options = dict(self._task.args)
        # the result of a job in the background stays in a file on the host, and does not pass this plugin
        if not self._task.async_val and not is_ours(task_vars or {}):
            options["_returns_effects"] = True
        (result,) = ModuleRuns(self, task_vars or {}, in_background).run_release([("services", options)])
        warn_once(module_warnings([result]))
        if not in_background:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        result.pop(RECEIPT, None)
        if result.get("failed") and in_our_playbook(task_vars or {}):
            # Ansible would print all options of the services below the message
            result.pop("services", None)
        return result
