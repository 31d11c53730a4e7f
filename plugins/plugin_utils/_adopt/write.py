# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files of an inventory: all of them or none, and never over another file."""

import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from ansible.errors import AnsibleError

from ...module_utils._base.core.errors import SwarmError
from .._runtime.ansible_internals import decrypted, encrypted
from .._runtime.encryption import encryption_problem


def write_files(folder: Path, files: Mapping[str, bytes], vault: str, checking: bool, encrypt: bool) -> list[str]:
    """Write the files, and return the names of the new ones.

    A file that already has its content stays, so an interrupted run can continue. Raises SwarmError.

    The file `vault` has the mode 0600, and is in Ansible Vault with `encrypt`.
    """
    new = [name for name in files if not os.path.lexists(folder / name)]
    other = [name for name in files if name not in new and not _has(folder / name, files[name])]
    if other:
        fix = "Set adopt_path to a new folder, and compare both. Nothing was written"
        raise SwarmError(f"{folder}: adopt overwrites no file, and these have another content: {', '.join(other)}. {fix}.")
    if encrypt and vault in new and (problem := encryption_problem(f"{folder / vault} would have credentials", "adopt_encrypt")):
        raise SwarmError(f"{problem} Nothing was written.")
    created: list[Path] = []
    try:
        to_write = () if checking else new
        for name in to_write:
            content = encrypted(files[name]) if name == vault and encrypt else files[name]
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            descriptor = os.open(folder / name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600 if name == vault else 0o666)
            created.append(folder / name)
            with open(descriptor, "wb") as file:
                file.write(content)
    except (OSError, AnsibleError) as error:
        for path in created:
            with suppress(OSError):
                path.unlink()
        raise SwarmError(f"{folder}: cannot write the inventory: {error}. Correct this, or set adopt_path to another folder.") from None
    return new


def _has(path: Path, content: bytes) -> bool:
    try:
        return path.is_file() and decrypted(path.read_bytes()) == content
    except OSError, AnsibleError:
        return False
