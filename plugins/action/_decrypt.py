# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies a file in the vault to a host. ansible.builtin.copy would write its plain text to a temporary file on the controller."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.transfer import send_decrypted
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.vault import plain_content
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import refusal


class ActionModule(ActionBase):
    """Decrypts the file in memory, sends it, and moves it into place."""

    _supports_check_mode = False
    _VALID_ARGS = frozenset(("src", "dest"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module `copy`."""
        super().run(tmp, task_vars)
        try:
            options = {"src": self._send(self._task.args["src"]), "dest": self._task.args["dest"], "mode": "0600"}
            return dict(self._execute_module("ansible.legacy.copy", options, task_vars=task_vars))
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)

    def _send(self, source: str) -> str:
        """Send the plain text to the temporary folder on the host, and return its path. Raises SwarmError."""
        content = plain_content(Path(source).read_bytes(), source)
        folder = self._make_tmp_path()
        path: str = self._connection._shell.join_path(folder, "decrypted")
        send_decrypted(self, content, source, path)
        self._fixup_perms2((folder, path))
        return path
