# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `services`, shows its progress, and ends a release that has failed. The result is that of the module."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import (
    end_failed_release,
    end_failed_restart,
    end_failed_rollback,
    listed_group,
    only_restarts,
    only_rolls_back,
    read_release,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import ModuleRuns
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Runs the module until it has finished."""

    _supports_check_mode = True
    _supports_async = True

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module, with or without progress, and return its result."""
        super().run(tmp, task_vars)
        end_with_ansible()
        in_background = bool(self._task.async_val) and not self._connection.has_native_async
        modules = ModuleRuns(self, task_vars or {}, in_background)
        (result,) = modules.run_all([("services", self._task.args)])
        if result.get("failed") and "_release" in result:
            result = self._end_failed_release(result, modules)
        if not in_background:
            self._remove_tmp_path(self._connection._shell.tmpdir)
        return result

    def _end_failed_release(self, result: dict[str, Any], modules: ModuleRuns) -> dict[str, Any]:
        """Apply `rollback_all`, and add the services that stay on the new release to the message."""

        def run_services(options: dict[str, Any]) -> dict[str, Any]:
            return modules.run("services", {**self._task.args, **options, "exclusive": False})

        if only_restarts(self._task.args["services"]):
            return end_failed_restart(result)
        if only_rolls_back(self._task.args["services"]):
            return end_failed_rollback(result)
        groups = listed_group(self._task.args["services"], read_release(result))
        return end_failed_release(result, groups, run_services)
