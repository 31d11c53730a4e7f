# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `_move_data`, and carries the archives from one node to the other. None is held in memory."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path
from typing import Any

from ansible import constants
from ansible_collections.meshwork.swarm.plugins.action import _switch_data


class ActionModule(_switch_data.ActionModule):
    """Fetches the archives after the step `pack`, and sends them before `unpack`."""

    def step(self, variables: dict[str, Any]) -> dict[str, Any]:
        step = self._task.args.get("step")
        if step in ("pack", "clean"):
            shutil.rmtree(self._folder(), ignore_errors=True)
        if step == "pack":
            return self._pack(variables)
        if step == "unpack":
            return self._unpack(variables)
        return self.module(variables)

    def _folder(self) -> Path:
        """Name the folder on the controller. It is the same for the next run, which removes what a killed one has left."""
        switch = self._task.args["plan"]["switch"]
        name = hashlib.sha256(f"{switch['target']['id']} {switch['service']}".encode()).hexdigest()[:16]
        return Path(constants.DEFAULT_LOCAL_TMP).parent / f"meshwork-swarm-{name}"

    def _login_user(self) -> int:
        return int(self._low_level_execute_command("id -u", sudoable=False)["stdout"].split()[-1])

    def _pack(self, variables: dict[str, Any]) -> dict[str, Any]:
        result = self.module(variables, owner=self._login_user())
        if not result.get("failed"):
            self._folder().mkdir(0o700)
            for archive in result["archives"]:
                self._connection.fetch_file(archive, str(self._folder() / Path(archive).name))
        return result

    def _unpack(self, variables: dict[str, Any]) -> dict[str, Any]:
        result = self.module(variables, step="receive", owner=self._login_user())
        if result.get("failed"):
            return result
        for archive in result["archives"]:
            self._transfer_file(str(self._folder() / Path(archive).name), archive)
        return self.module(variables)
