# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Releases the locks that this run has on a host, so that the next run does not wait for them.

The other steps of the module `_lock` are no tasks: this_run.py and lock_keeper.py run them.
"""

import json
import shlex
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_lock import FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.lock_holder import DEPLOYS
from ansible_collections.meshwork.swarm.plugins.module_utils._site.model import UNLOCK
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import describe_run, forget_locks, keeper_marker
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import ModuleRun
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.module_runs import send


def end_reservation(run_id: str, path: str = FILE) -> str:
    """Return the command that ends the reservation of a host, if this run has it."""
    holder = f'"run": {json.dumps(run_id)}'
    return f"if grep -qsF {shlex.quote(holder)} {path}; then touch {path}; fi"


class ActionModule(ActionBase):
    """Does not fail if the host is lost: the work is done, and its locks expire."""

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Release the locks."""
        super().run(tmp, task_vars)
        if self._task.args.get("step") != "release":
            return {"failed": True, "changed": False, "msg": "_lock: a task can only release the locks. Set step to release."}
        try:
            return {"changed": False, "released": self._release(task_vars or {})}
        except AnsibleError as error:
            return {"changed": False, "released": False, "msg": str(error)}

    def _release(self, variables: dict[str, Any]) -> bool:
        host = self._task.delegate_to or variables["inventory_hostname"]
        is_kept = keeper_marker(host).exists()
        forget_locks(host)
        run = describe_run(variables)
        if "deploy" in run and host == variables.get("live_manager_host"):
            return self._run_module((UNLOCK, {"_run": run}), variables)
        if is_kept:
            return self._run_module(("_lock", {"step": "release", "_run": run}), variables)
        # a module would cost each host ten times as much
        command = end_reservation(DEPLOYS if "deploy" in run else run["id"])
        return not self._low_level_execute_command(command)["rc"]

    def _run_module(self, module: ModuleRun, variables: dict[str, Any]) -> bool:
        (result,) = send(self, variables, [module])
        self._remove_tmp_path(self._connection._shell.tmpdir)
        return bool(result.get("unlocked", not result.get("failed")))
