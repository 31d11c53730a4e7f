# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copies an archive of the swarm between a host and Ansible Vault. copy and fetch would write its cleartext to the controller."""

import base64
import hashlib
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.backup_role.write import store_archive
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import readable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.transfer import send_decrypted
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.vault import plain_content
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import refusal


class ActionModule(ActionBase):
    """Encrypts and decrypts the archive in memory."""

    _supports_check_mode = False
    _VALID_ARGS = frozenset(("step", "src", "dest", "encrypt", "checksum"))

    @readable
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the step `fetch` or `send`."""
        super().run(tmp, task_vars)
        step = self._fetch if self._task.args["step"] == "fetch" else self._send
        try:
            return step(self._task.args, task_vars or {})
        except SwarmError as error:
            return refusal(self, [str(error)])
        finally:
            self._remove_tmp_path(self._connection._shell.tmpdir)

    def _fetch(self, options: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        read = self._execute_module("ansible.legacy.slurp", {"src": options["src"]}, task_vars=variables)
        if read.get("failed"):
            raise SwarmError(str(read.get("msg")))
        store_archive(Path(options["dest"]), base64.b64decode(read["content"]), options["encrypt"])
        return {"changed": True}

    def _send(self, options: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        source, checksum = options["src"], options["checksum"]
        stored = Path(source).read_bytes()
        content = plain_content(stored, source)
        # an archive that its owner has encrypted still has the checksum of its cleartext
        if checksum.lower() == hashlib.sha256(stored).hexdigest():
            checksum = hashlib.sha256(content).hexdigest()
        folder = self._make_tmp_path()
        path = self._connection._shell.join_path(folder, "decrypted")
        send_decrypted(self, content, source, path)
        self._fixup_perms2((folder, path))
        copied = self._execute_module("ansible.legacy.copy", {"src": path, "dest": options["dest"], "mode": "0600"}, task_vars=variables)
        return {**copied, "checksum": checksum}
