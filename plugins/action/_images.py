# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the module `images`, and copies the archive with the images that the host needs.

The copy for a host has only the layers that the host lacks. It is a temporary file, or stays in memory if the archive is in the vault.
"""

import io
import tarfile
import tempfile
from collections.abc import Collection
from pathlib import Path
from typing import IO, Any

from ansible import constants
from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._services.images.archive import copy_missing
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.this_run import end_with_ansible, this_run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.transfer import send_decrypted
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.vault import is_vault_file, plain_content
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks.task import with_phase

MODULE = "meshwork.swarm._images"
COMPRESSION = 1
"""Higher levels need several times as long, for archives that are only a little smaller."""


GIGABYTE = 10**9
NO_SPACE = (
    "Docker needs {:.1f} GB to load the images, and its disk has {:.1f} GB left. Remove unused images with `docker image prune --all`, or "
    "enlarge the disk."
)


def _pack(source: tarfile.TarFile, part: IO[bytes], layers: Collection[str], free: int) -> None:
    """Write an archive without these layers to `part`. Raises SwarmError if the host has no room for it."""
    with tarfile.open(fileobj=part, mode="w:gz", compresslevel=COMPRESSION) as target:
        # Docker unpacks the archive, and then stores the layers
        needed = 2 * copy_missing(source, target, layers)
    part.flush()
    if free and needed > free:
        raise SwarmError(NO_SPACE.format(needed / GIGABYTE, free / GIGABYTE))


class ActionModule(ActionBase):
    """Copies the archive to the host, and runs the module."""

    @with_phase
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the result of the module."""
        super().run(tmp, task_vars)
        end_with_ansible()
        arguments = {**self._task.args, **this_run(self, task_vars)}
        archive = arguments.get("archive")
        if archive and not self._task.check_mode:
            arguments["archive"] = self._copy(str(archive), arguments.get("layers") or (), int(arguments.get("free") or 0))
        result: dict[str, Any] = self._execute_module(MODULE, arguments, task_vars=task_vars)
        self._remove_tmp_path(self._connection._shell.tmpdir)
        return result

    def _copy(self, archive: str, layers: Collection[str], free: int) -> str:
        """Copy the archive without these layers to the host. Returns its path there. Raises AnsibleActionFail."""
        folder = self._make_tmp_path()
        path: str = self._connection._shell.join_path(folder, "images.tar.gz")
        send = self._send_from_memory if is_vault_file(archive) else self._send_from_disk
        try:
            send(archive, path, layers, free)
        except SwarmError as error:
            raise AnsibleActionFail(str(error)) from None
        self._fixup_perms2((folder, path))
        return path

    def _send_from_disk(self, archive: str, path: str, layers: Collection[str], free: int) -> None:
        with tarfile.open(archive) as source, tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP) as part:
            _pack(source, part, layers, free)
            self._transfer_file(part.name, path)

    def _send_from_memory(self, archive: str, path: str, layers: Collection[str], free: int) -> None:
        plain = io.BytesIO(plain_content(Path(archive).read_bytes(), archive))
        part = io.BytesIO()
        with tarfile.open(fileobj=plain) as source:
            _pack(source, part, layers, free)
        send_decrypted(self, part.getvalue(), archive, path)
