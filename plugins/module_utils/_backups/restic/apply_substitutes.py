# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the files of a container as root, and shows restic other files in their place.

A container can replace a file or a folder with a link or a device at any moment. So a name is checked and opened in one step.
"""

from __future__ import annotations

import ctypes
import errno
import os
import stat
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress

from .apply_programs import Result
from .model import Failed

CHUNK = 1 << 20
CLONE_NEWNS, MS_BIND, MS_REC, MS_SLAVE = 0x20000, 0x1000, 0x4000, 0x80000


@contextmanager
def regular_file(path: str) -> Iterator[int | None]:
    """Open a file for reading. None if it is missing, is no regular file, or has a link anywhere in its path."""
    with ExitStack() as stack:
        descriptor = None
        with suppress(FileNotFoundError, NotADirectoryError):
            place = os.open("/", os.O_PATH)
            stack.callback(os.close, place)
            for name in filter(None, path.split("/")):
                # O_PATH neither waits for a pipe, nor calls the driver of a device
                place = os.open(name, os.O_PATH | os.O_NOFOLLOW, dir_fd=place)
                stack.callback(os.close, place)
            if stat.S_ISREG(os.fstat(place).st_mode):
                descriptor = os.open(f"/proc/self/fd/{place}", os.O_RDONLY)
                stack.callback(os.close, descriptor)
        yield descriptor


def copy_content(source: int, target: str) -> None:
    """Copy as many bytes as an open file has now."""
    with open(target, "wb") as file:
        for offset in range(0, os.fstat(source).st_size, CHUNK):
            file.write(os.pread(source, CHUNK, offset))


def copy_metadata(source: int, target: int) -> None:
    """Give an open file the owner, the ACLs, the extended attributes, the mode and the times of another one."""
    status = os.fstat(source)
    os.chown(target, status.st_uid, status.st_gid)
    try:
        for name in os.listxattr(source):
            os.setxattr(target, name, os.getxattr(source, name))
    except OSError as error:
        if error.errno != errno.ENOTSUP:
            raise
    os.chmod(target, stat.S_IMODE(status.st_mode))
    os.utime(target, ns=(status.st_atime_ns, status.st_mtime_ns))


def with_substitutes(copies: Mapping[str, str], act: Callable[[], Result]) -> Result:
    """Call `act`, whose programs find each of the `copies` at the path of its original. Raises Failed.

    The mounts are in the namespace of a thread. No other process sees them, and they end with it, also after a kill.
    """

    def in_namespace() -> Result:
        libc = ctypes.CDLL(None, use_errno=True)
        _check(libc.unshare(CLONE_NEWNS))
        _check(libc.mount(None, b"/", None, ctypes.c_ulong(MS_REC | MS_SLAVE), None))
        for path, copy in copies.items():
            with regular_file(copy) as source, regular_file(path) as target:
                # the service can have deleted its file
                if target is not None:
                    _check(libc.mount(_link(source), _link(target), None, ctypes.c_ulong(MS_BIND), None))
        return act()

    if not copies:
        return act()
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(in_namespace).result()


def _link(descriptor: int | None) -> bytes:
    return f"/proc/self/fd/{descriptor}".encode()


def _check(status: int) -> None:
    if status:
        reason = os.strerror(ctypes.get_errno())
        raise Failed(f"the copies of its SQLite databases cannot be mounted for restic: {reason}. Set `pause: true`, which needs no copies")
