# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `_data_node`, and carries the archives of a move from one node to the other. No archive is held in memory."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.plugin_utils._this_run import end_with_ansible, this_run

MODULE = "meshwork.swarm._data_node"


class ActionModule(ActionBase):
    """Fetches the archives after the step `pack`, and sends them before `unpack`."""

    _supports_check_mode = True
    _supports_async = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The result of the module."""
        super().run(tmp, task_vars)
        end_with_ansible()
        try:
            return self._step({**self._task.args, **this_run(self, task_vars)}, task_vars or {})
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)

    def _step(self, options: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        options.setdefault("step", "measure")

        def module(**changes: Any) -> dict[str, Any]:
            return dict(self._execute_module(MODULE, {**options, **changes}, task_vars=variables))

        # the same for each run, so that the next one removes what a killed one has left
        name = hashlib.sha256(f"{options.get('node')} {options.get('service')}".encode()).hexdigest()[:16]
        folder = Path(constants.DEFAULT_LOCAL_TMP).parent / f"meshwork-swarm-{name}"
        if options["step"] in ("pack", "clean"):
            shutil.rmtree(folder, ignore_errors=True)
        if options["step"] not in ("pack", "unpack"):
            return module()
        owner = int(self._low_level_execute_command("id -u", sudoable=False)["stdout"].split()[-1])
        result = module(owner=owner, step="pack" if options["step"] == "pack" else "receive")
        if result.get("failed"):
            return result
        if options["step"] == "pack":
            folder.mkdir(0o700)
            for archive in result["archives"]:
                self._connection.fetch_file(archive, str(folder / Path(archive).name))
            return result
        for archive in result["archives"]:
            self._transfer_file(str(folder / Path(archive).name), archive)
        return module()
