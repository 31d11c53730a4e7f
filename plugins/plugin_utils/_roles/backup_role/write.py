# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes an archive of the swarm on the controller."""

import hashlib
import os
from contextlib import suppress
from pathlib import Path

from ansible.errors import AnsibleError

from ....module_utils._base.core.errors import SwarmError
from ..._runtime.ansible_internals import encrypted


def store_archive(path: Path, content: bytes, encrypt: bool) -> None:
    """Write the archive and its file for sha256sum, both readable only by their owner. Raises SwarmError, and then leaves neither."""
    created = []
    try:
        stored = encrypted(content) if encrypt else content
        # that of the cleartext still holds after `ansible-vault rekey` or `decrypt`
        checksum = f"{hashlib.sha256(content).hexdigest()}  {path.name}\n".encode()
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        for target, data in ((path, stored), (Path(f"{path}.sha256"), checksum)):
            with open(os.open(target, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
                created.append(target)
                file.write(data)
    except (OSError, AnsibleError) as error:
        for target in created:
            with suppress(OSError):
                target.unlink()
        raise SwarmError(f"cannot write {path}: {error}") from None
