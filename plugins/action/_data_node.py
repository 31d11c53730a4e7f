# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `_data_node`, and carries the archives of a move from one node to the other. None is held in memory."""

import hashlib
import shutil
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import MOVE
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible, this_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase


class ActionModule(ActionBase):
    """Fetches the archives after the step `pack`, and sends them before `unpack`."""

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module. A delegated task fails without a connection, so that the run can still start the service."""
        super().run(tmp, task_vars)
        end_with_ansible()
        try:
            result = self._run_step(task_vars or {})
            self._remove_tmp_path(self._connection._shell.tmpdir)
        except AnsibleConnectionFailure as error:
            if not self._task.delegate_to:
                raise
            # Ansible would connect again to remove it
            self._connection._shell.tmpdir = None
            message = f"{self._task.delegate_to} does not answer: {str(error).strip().rstrip('.')}."
            return {"failed": True, "is_lost": True, "msg": message}
        return result

    def _run_step(self, variables: dict[str, Any]) -> dict[str, Any]:
        step = self._task.args["step"]
        if self._task.args.get("purpose") == MOVE and step in ("pack", "clean"):
            shutil.rmtree(self._folder(), ignore_errors=True)
        if step == "pack":
            return self._pack(variables)
        if step == "unpack":
            return self._unpack(variables)
        return self._module(variables)

    def _module(self, variables: dict[str, Any], **changes: Any) -> dict[str, Any]:
        """Run the module with some other options."""
        return dict(self._execute_module(module_args={**self._task.args, **this_run(self, variables), **changes}, task_vars=variables))

    def _folder(self) -> Path:
        """Name the folder on the controller. It is the same for the next run, which removes what a killed one has left."""
        switch = self._task.args["plan"]["switch"]
        name = hashlib.sha256(f"{switch['target']['id']} {switch['service']}".encode()).hexdigest()[:16]
        return Path(constants.DEFAULT_LOCAL_TMP).parent / f"meshwork-swarm-{name}"

    def _login_user(self) -> int:
        return int(self._low_level_execute_command("id -u", sudoable=False)["stdout"].split()[-1])

    def _pack(self, variables: dict[str, Any]) -> dict[str, Any]:
        result = self._module(variables, owner=self._login_user())
        if not result.get("failed"):
            self._folder().mkdir(0o700)
            for archive in result["archives"]:
                self._connection.fetch_file(archive, str(self._folder() / Path(archive).name))
        return result

    def _unpack(self, variables: dict[str, Any]) -> dict[str, Any]:
        result = self._module(variables, step="receive", owner=self._login_user())
        if result.get("failed"):
            return result
        for archive in result["archives"]:
            self._transfer_file(str(self._folder() / Path(archive).name), archive)
        return self._module(variables)
