# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A folder that keeps code between runs, on the controller and on the hosts. Whatever is wrong with it only costs time."""

from __future__ import annotations

import _imp
import hashlib
import marshal
import os
import stat
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from types import CodeType

MIB = 1024 * 1024
KEPT_FREE = 32 * MIB
"""Other programs need the file system, too: systemd refuses to reload with less than 16 MiB in /run."""
CHECKSUM_BYTES = hashlib.sha256().digest_size


class CodeCache:
    """Has one file for each key, and up to `limit` bytes. A key must cover all that its content depends on.

    Each file begins with a checksum. So there is no lock: a file that another process still writes counts as missing.
    """

    def __init__(self, path: str, limit: int) -> None:
        self._path = path
        self._limit = limit
        self._room: int | None = None

    def get(self, key: str) -> bytes | None:
        """Return the content for a key, or None."""
        try:
            with self._folder() as folder, _opened(key, os.O_RDONLY, folder) as file:
                stored = os.read(file, min(os.fstat(file).st_size, self._limit))
        except OSError:
            return None
        content = stored[CHECKSUM_BYTES:]
        return content if stored.startswith(_checksum(key, content)) else None

    def put(self, key: str, content: bytes) -> None:
        """Store the content for a key, if that is possible."""
        stored = _checksum(key, content) + content
        with suppress(OSError):
            os.makedirs(self._path, mode=0o700, exist_ok=True)
            with self._folder() as folder:
                if self._room is None:
                    self._room = self._make_room(folder)
                if len(stored) > self._room:
                    return
                self._room -= len(stored)
                with suppress(FileNotFoundError):
                    os.unlink(key, dir_fd=folder)
                with _opened(key, os.O_WRONLY | os.O_CREAT | os.O_EXCL, folder) as file:
                    os.write(file, stored)

    def bytecode(self, source: bytes, path: str, may_write: bool) -> CodeType:
        """Return the kept bytecode of a source file, or compile it."""
        key = hashlib.sha256(f"{sys.version} {sys.flags.optimize} ".encode() + source).hexdigest()
        if kept := self.get(key):
            code: CodeType = marshal.loads(kept)
            # it can be from another folder; importlib does the same for a moved .pyc file
            _imp._fix_co_filename(code, path)  # type: ignore[attr-defined]
            return code
        code = compile(source, path, "exec", dont_inherit=True)
        if may_write:
            self.put(key, marshal.dumps(code))
        return code

    @contextmanager
    def _folder(self) -> Iterator[int]:
        with _opened(self._path, os.O_RDONLY | os.O_DIRECTORY) as folder:
            yield folder

    def _make_room(self, folder: int) -> int:
        """Remove the oldest files until half of the limit is free. Returns how many bytes this process may add."""
        files = {}
        for name in os.listdir(folder):
            with suppress(FileNotFoundError):
                files[name] = os.lstat(name, dir_fd=folder)
        used = sum(file.st_size for file in files.values())
        for name in sorted(files, key=lambda name: files[name].st_mtime_ns):
            if used <= self._limit // 2:
                break
            with suppress(FileNotFoundError, IsADirectoryError):
                os.unlink(name, dir_fd=folder)
            used -= files[name].st_size
        disk = os.fstatvfs(folder)
        return min(self._limit - used, disk.f_bavail * disk.f_frsize - KEPT_FREE)


def _checksum(key: str, content: bytes) -> bytes:
    return hashlib.sha256(key.encode() + content).digest()


@contextmanager
def _opened(path: str, flags: int, folder: int | None = None) -> Iterator[int]:
    """Open a file or a folder. Raises OSError if it is a link, or if another user can change it."""
    # without O_NONBLOCK, a named pipe would block forever
    descriptor = os.open(path, flags | os.O_NOFOLLOW | os.O_NONBLOCK, 0o600, dir_fd=folder)
    try:
        status = os.fstat(descriptor)
        if status.st_uid != os.geteuid() or status.st_mode & (stat.S_IWGRP | stat.S_IWOTH):
            raise PermissionError(f"Another user can change {path}.")
        yield descriptor
    finally:
        os.close(descriptor)
