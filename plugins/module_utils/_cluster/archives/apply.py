# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates, reads and restores archives of a manager's swarm state."""

from __future__ import annotations

import io
import json
import os
import shutil
import tarfile
import time
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path
from typing import IO

from ..._base.core.docker_names import RAFT_FOLDER, STATE_FILE
from ..._base.core.errors import CommandFailed, SwarmError
from ..._base.core.formats import versioned, write_json
from ..membership.read import DETACHED
from .apply_key import KEY_FILE, locked, remove_lock
from .model import Manifest, OnDisk, Restored, read_manifest, read_restored, show_manifest

MANIFEST = "manifest.json"
FOLDER = "swarm"
"""With this file, the Engine starts as a member of a swarm (moby daemon/cluster/utils.go)."""
INCOMPLETE = ".restoring"
"""This file is in the state folder while a restore is incomplete. It contains the checksum of the archive."""
RESTORED = ".restored"
"""The record of the restore from which the state comes. Docker deletes it with the state."""


def write_archive(path: str, folder: str, manifest: Manifest) -> None:
    """Create the archive of a state folder, readable only by its owner. An incomplete archive has another name. Raises CommandFailed."""
    part = f"{path}.part"
    described = json.dumps(versioned("backup", show_manifest(manifest)), indent=1).encode()
    entry = tarfile.TarInfo(MANIFEST)
    entry.size, entry.mode, entry.mtime = len(described), 0o600, int(time.time())
    try:
        # another user could read the archive through a file that this user has created before
        Path(part).unlink(missing_ok=True)
        handle = os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        with os.fdopen(handle, "wb") as file:
            # most of the state is preallocated and empty, so the lowest level is enough
            with tarfile.open(fileobj=file, mode="w:gz", compresslevel=1) as archive:
                archive.addfile(entry, io.BytesIO(described))
                archive.add(folder, FOLDER, filter=_only_state)
            file.flush()
            os.fsync(handle)
        os.replace(part, path)
    except (OSError, tarfile.TarError) as error:
        raise CommandFailed(f"Cannot write the archive {path}: {error}") from None


def _only_state(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
    """Keep only files and folders, of which the state consists. The folder of a running swarm also has sockets."""
    if entry.name == f"{FOLDER}/{RESTORED}":
        return None
    return entry if entry.isfile() or entry.isdir() else None


def archived_key(path: str, content: IO[bytes] | None = None) -> str:
    """Return the key file in an archive, whose `content` can be in memory. Raises CommandFailed."""
    try:
        with tarfile.open(path, fileobj=content) as archive:
            file = archive.extractfile(f"{FOLDER}/{KEY_FILE}")
            return file.read().decode("ascii") if file else ""
    except (OSError, tarfile.TarError, KeyError, UnicodeDecodeError) as error:
        raise CommandFailed(f"Cannot read the key in {path}: {error}") from None


def read_archive(path: str, digest: str, requested: str, content: IO[bytes] | None = None) -> Manifest:
    """Return the manifest of an archive with the checksum `digest`. Raises SwarmError if this is not the requested checksum."""
    if digest != requested:
        raise SwarmError(f"{path}: its SHA-256 checksum is {digest}, not {requested}. Copy the archive again, or correct the checksum.")
    try:
        with tarfile.open(path, fileobj=content) as archive:
            file = archive.extractfile(MANIFEST)
            return read_manifest(json.load(file) if file else None, path)
    except (OSError, EOFError, tarfile.TarError, KeyError, ValueError) as error:
        raise SwarmError(f"{path}: this is not an archive of meshwork.swarm.backup ({error}). Use another file.") from None


class StateFolder:
    """The folder with the swarm state of an Engine."""

    def __init__(self, path: str) -> None:
        self.path = Path(path)

    def occupied(self, digest: str) -> bool:
        """Return whether the folder has other files than those of an incomplete restore of this archive. Raises CommandFailed."""
        try:
            names = os.listdir(self.path)
            return bool(names) and not (INCOMPLETE in names and (self.path / INCOMPLETE).read_text() == digest)
        except FileNotFoundError:
            return False
        except OSError as error:
            raise CommandFailed(f"Cannot read {self.path}: {error.strerror}") from None

    def restored(self) -> Restored:
        """Read from which archive the state comes. The record is empty if no restore has written it. Raises SwarmError."""
        path = self.path / RESTORED
        try:
            return read_restored(path.read_text(encoding="utf-8", errors="replace"), str(path))
        except FileNotFoundError:
            return Restored()
        except OSError as error:
            raise CommandFailed(f"Cannot read {path}: {error.strerror}") from None

    def record(self, restored: Restored) -> None:
        """Write the record of a restore. Raises CommandFailed."""
        try:
            (self.path / RESTORED).write_text(write_json("restore", asdict(restored)), encoding="utf-8")
        except OSError as error:
            raise CommandFailed(f"Cannot write {self.path / RESTORED}: {error.strerror}") from None

    def has_raft(self) -> bool:
        """Return whether the folder has the state of a manager, even if the Engine does not use it."""
        return (self.path / RAFT_FOLDER).is_dir()

    def detach(self) -> None:
        """Rename the file with which the Engine starts as a member of a swarm. All other files stay. Raises CommandFailed."""
        try:
            os.replace(self.path / STATE_FILE, self.path / DETACHED)
        except FileNotFoundError:
            return
        except OSError as error:
            raise CommandFailed(f"Cannot rename {self.path / STATE_FILE}: {error.strerror}") from None

    def move_to(self, name: str) -> None:
        """Move the contents into a new folder next to this one, readable only by its owner. Raises CommandFailed."""
        try:
            target = self.path.with_name(name)
            target.mkdir(mode=0o700)
            for entry in list(self.path.iterdir()):
                shutil.move(str(entry), str(target / entry.name))
        except (OSError, shutil.Error) as error:
            raise CommandFailed(f"Cannot move the contents of {self.path} to {name}: {error}") from None

    def restore(self, archive: str, digest: str, unlock_key: str = "") -> None:
        """Extract the archive into the folder, with owners and modes. Raises SwarmError, also for a wrong unlock key.

        STATE_FILE is the last file. So after an interrupted restore, the host is not in a swarm.
        """
        try:
            self.path.mkdir(mode=0o700, exist_ok=True)
            self._clear()
            (self.path / INCOMPLETE).write_text(digest)
            with tarfile.open(archive) as opened:
                entries = list(_state_entries(opened))
                self._extract(opened, [entry for entry in entries if entry.name != STATE_FILE])
                if unlock_key:
                    remove_lock(str(self.path), unlock_key)
                self._extract(opened, [entry for entry in entries if entry.name == STATE_FILE])
            os.sync()
            (self.path / INCOMPLETE).unlink()
        except (OSError, tarfile.TarError) as error:
            raise CommandFailed(f"Cannot restore {archive} to {self.path}: {error}") from None

    def _extract(self, archive: tarfile.TarFile, entries: list[tarfile.TarInfo]) -> None:
        # the default filter of Python 3.14 drops owners and the modes of folders. `_state_entries` has checked the names
        archive.extraction_filter = lambda entry, _path: entry
        for entry in entries:
            archive.extract(entry, str(self.path), numeric_owner=True)

    def _clear(self) -> None:
        """Delete the files of an incomplete restore. Other state was moved before."""
        for entry in list(self.path.iterdir()):
            if entry.is_dir() and not entry.is_symlink():
                shutil.rmtree(entry)
            else:
                entry.unlink()


def state_on_disk(folder: str) -> OnDisk:
    """Return the swarm state in the folder of an Engine. Raises CommandFailed."""
    return OnDisk(folder, StateFolder(folder).has_raft(), locked(folder))


def _state_entries(archive: tarfile.TarFile) -> Iterator[tarfile.TarInfo]:
    """Yield the files and folders of the state, with names relative to the state folder. Raises SwarmError for a name outside of it."""
    for entry in archive.getmembers():
        head, _slash, name = entry.name.partition("/")
        if head != FOLDER or not name:
            continue
        if ".." in name.split("/") or name.startswith("/") or not (entry.isfile() or entry.isdir()):
            raise SwarmError(f"The archive contains {entry.name!r}, which is not part of a swarm state. Use another archive.")
        entry.name = name
        yield entry
