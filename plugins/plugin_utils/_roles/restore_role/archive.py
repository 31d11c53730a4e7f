# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Opens the archive on the controller, before a restore looks at any host."""

import hashlib
import io
from pathlib import Path

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._cluster.archives.apply import archived_key, read_archive
from ....module_utils._cluster.archives.apply_key import LOCKED, key_bytes, private_key
from ....module_utils._cluster.archives.model import Manifest
from ..._model.run import Run
from ..._model.tasks import decision
from ..._runtime.vault import is_vault_file, plain_content
from ..backup_role.tasks import controller_path


@decision(in_any_play=True)
def find_archive(run: Run) -> Json:
    """Return the path of the archive to restore, its requested checksum, and whether it is in the vault."""
    path = controller_path(run.variable("restore_archive"), run.variable("__restore_current"))
    if not Path(path).is_file():
        raise SwarmError(f"{path}: the controller has no such file. Correct restore_archive.")
    return {"path": path, "checksum": run.own.text("restore_checksum") or _stored_checksum(path), "is_vault": is_vault_file(path)}


def _stored_checksum(path: str) -> str:
    try:
        return Path(f"{path}.sha256").read_text(encoding="utf-8-sig", errors="replace").split()[0]
    except OSError, IndexError:
        raise SwarmError(f"{path}.sha256: cannot read the checksum of the archive. Copy this file, too, or set restore_checksum.") from None


@decision(in_any_play=True)
def open_archive(run: Run) -> Json:
    """Decrypt the archive, test its checksum and its unlock key, and return the `lines` that describe it."""
    found = find_archive(run)
    path, requested = found["path"], found["checksum"].lower()
    try:
        stored = Path(path).read_bytes()
    except OSError as error:
        raise SwarmError(f"{path}: cannot read the archive: {error.strerror}. Correct its permissions.") from None
    content = plain_content(stored, path, "archive")
    digest = hashlib.sha256(content).hexdigest()
    # the checksum of some archives is that of their encrypted file
    if requested == hashlib.sha256(stored).hexdigest():
        requested = digest
    manifest = read_archive(path, digest, requested, io.BytesIO(content))
    if manifest.autolock:
        _check_unlock_key(path, archived_key(path, io.BytesIO(content)), run.own.text("restore_unlock_key"))
    return {"lines": _described(path, manifest)}


def _check_unlock_key(path: str, key_file: str, unlock_key: str) -> None:
    fix = "Set restore_unlock_key to the key that the swarm had at the time of the backup."
    if not unlock_key:
        raise SwarmError(f"{path}: autolock was on, so the archive is encrypted with the unlock key. {fix}")
    if LOCKED not in key_file:
        return
    try:
        private_key(key_file, key_bytes(unlock_key))
    except SwarmError:
        raise SwarmError(f"{path}: restore_unlock_key does not open the archive. {fix}") from None


def _described(path: str, manifest: Manifest) -> list[str]:
    nodes = ", ".join(f"{node.hostname} ({node.role})" for node in manifest.nodes)
    lines = [f"{path} is intact. It has the state of swarm {manifest.cluster_id} at {manifest.created}, from {manifest.hostname}."]
    lines.append(f"Nodes: {nodes}")
    if manifest.services is None:
        return [*lines, "Archives of versions before 3.0.0 do not list their services and secrets."]
    return [*lines, f"Services: {', '.join(manifest.services) or 'none'}", f"Secrets: {', '.join(manifest.secrets or ()) or 'none'}"]
