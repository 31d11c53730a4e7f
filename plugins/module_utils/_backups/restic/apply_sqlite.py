# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Makes a copy of one moment of each SQLite database among the files of a backup.

SQLite never opens the original: as root, it would write to the files beside it, and delete a file that a journal names. This code takes
the locks of a reader, and copies the bytes (sqlite.org/lockingv3.html, sqlite.org/walformat.html). SQLite then gets only the copy.
"""

from __future__ import annotations

import fcntl
import os
import shutil
import stat
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path

from ..._base.core.waiting import look_until
from . import apply_files as files
from .apply_programs import Programs, last_lines
from .apply_substitutes import copy_content, copy_metadata, regular_file
from .model import Failed

COPIES = "sqlite"
"""The folder for the copies, in that of the backup."""
HEADER = b"SQLite format 3\0"
SMALLEST_PAGE = 512
BESIDE = {
    "-wal": (b"\x37\x7f\x06\x82", b"\x37\x7f\x06\x83"),
    "-journal": (b"\xd9\xd5\x05\xf9",),
    "-shm": ((3007000).to_bytes(4, sys.byteorder),),
}
"""The files beside a database, with the ways in which they begin."""
LOGS = ("-wal", "-journal")
LOG_HEADER_BYTES = 32
PENDING, SHARED, FIRST_READER = (1, 0x40000000), (510, 0x40000002), (1, 123)
"""The length and the start of SQLite's locks. The last is in the file -shm: a checkpoint needs it to write to the database."""
LOCK_SECONDS = 10.0
ATTEMPTS = 3
RESERVE = 300 * 10**6
"""The copies share the system disk with the log of Raft, which grows by 64 MB, and with the packs of restic."""
_MERGE = """
import errno, os, sqlite3, sys
os.chroot(sys.argv[1])
os.chdir("/")
try:
    for name in (".", *os.listdir()):
        os.chown(name, 65534, 65534)
except OSError as error:
    # a user namespace can lack this user
    if error.errno != errno.EINVAL:
        raise
else:
    os.setgroups([])
    os.setgid(65534)
    os.setuid(65534)
database = sqlite3.connect("/db")
database.text_factory = bytes
database.execute("PRAGMA schema_version")
try:
    database.executescript("PRAGMA temp_store = MEMORY; PRAGMA ignore_check_constraints = ON")
    finding = database.execute("PRAGMA quick_check(1)").fetchall()[0][0].decode(errors="replace")
    finding = finding.splitlines()[-1] if finding.startswith("*** in database") else ""
except sqlite3.DatabaseError as error:
    # the schema can need a newer SQLite, or a function of its program
    finding = str(error) if "disk image is malformed" in str(error) else ""
database.close()
print(ascii(finding[:200]) if finding else "")
"""
"""Runs without privileges, and sees only the folder of one copy. The first read applies a journal, and the last close a WAL.

It prints what SQLite finds wrong with the pages.
"""
State = tuple[tuple[int, int, int], ...]


@dataclass
class Copies:
    """The copy of each database, by its path. restic must leave out the `merged` files, whose content is in a copy."""

    made: dict[str, str] = field(default_factory=dict)
    merged: list[str] = field(default_factory=list)
    inodes: dict[str, int] = field(default_factory=dict)
    refused: dict[str, tuple[str, State]] = field(default_factory=dict)
    """Why a database has no copy, and its state before restic reads the original. That is as good if it stays the same."""
    warnings: list[str] = field(default_factory=list)
    """What SQLite has found in the copies. Such a copy is still no worse than its original."""

    def flaw(self) -> str:
        """Say, after restic has ended, which database can be damaged in the snapshot. "" if none."""
        for path, (reason, before) in self.refused.items():
            if os.path.lexists(path) and _state(path) != before:
                return f"the SQLite database {path!r} changed while restic read it, and has no consistent copy: {reason}"
        for path, inode in self.inodes.items():
            # a mount ends with the file below it
            with suppress(FileNotFoundError):
                if os.lstat(path).st_ino != inode:
                    return f"the SQLite database {path!r} was replaced while restic read it"
        return ""


@contextmanager
def copied_databases(programs: Programs, roots: Sequence[str], folder: str) -> Iterator[Copies]:
    """Copy the databases below some paths into a `folder`, which exists only meanwhile."""
    folder = os.path.realpath(folder)
    remove_copies(folder)
    copies = Copies()
    try:
        for number, path in enumerate(_candidates(roots)):
            with regular_file(path) as database:
                if database is None or os.pread(database, len(HEADER), 0) != HEADER:
                    continue
                try:
                    copies.made[path], finding = _copy(programs, path, database, f"{folder}/{number}")
                except (Failed, OSError) as error:
                    remove_copies(f"{folder}/{number}")
                    copies.refused[path] = (str(error), _state(path))
                    continue
                if finding:
                    copies.warnings.append(f"SQLite reports {finding} for the database {path!r}, which the snapshot has as it is")
                copies.inodes[path] = os.fstat(database).st_ino
                copies.merged += [path + suffix for suffix in BESIDE if not _is_foreign(path, suffix)]
        yield copies
    finally:
        remove_copies(folder)


def remove_copies(folder: str) -> None:
    """Delete the copies, also those of a backup that was killed."""
    with suppress(FileNotFoundError):
        shutil.rmtree(folder)


def _candidates(roots: Sequence[str]) -> list[str]:
    """List the files that consist of whole pages. Most other files need not be opened."""
    found = set()
    for root in roots:
        for path, status in files.walk(root):
            if stat.S_ISREG(status.st_mode) and status.st_size and status.st_size % SMALLEST_PAGE == 0:
                found.add(path)
    return sorted(found)


def _is_foreign(path: str, suffix: str) -> bool:
    """Return whether something only has the name of a file of SQLite, as an upload can."""
    with regular_file(path + suffix) as file:
        if file is None:
            return os.path.islink(path + suffix) or os.path.isdir(path + suffix)
        head = os.pread(file, 4, 0)
    return not any(start.startswith(head) for start in (bytes(4), *BESIDE[suffix]))


def _state(path: str, suffixes: Sequence[str] = ("", *LOGS)) -> State:
    """Read what a write changes. A reader can create an empty WAL."""
    found = []
    for suffix in suffixes:
        with suppress(FileNotFoundError):
            status = os.lstat(path + suffix)
            if status.st_size:
                found.append((status.st_ino, status.st_size, status.st_mtime_ns))
    return tuple(found)


def _copy(programs: Programs, path: str, database: int, folder: str) -> tuple[str, str]:
    """Make one file of a database and its logs. Return its path, and what SQLite finds wrong with it. Raises Failed."""
    copy = f"{folder}/db"
    os.makedirs(os.path.dirname(folder), 0o700, exist_ok=True)
    os.mkdir(folder, 0o700)
    # the pages of a log are written twice
    size = sum(size for _inode, size, _time in (*_state(path), *_state(path, LOGS)))
    files.check_space([(folder, size + RESERVE)])
    if not any(_copy_one_moment(path, database, copy) for _attempt in range(ATTEMPTS)):
        raise Failed("its program writes to it without the locks of SQLite")
    ended = programs.call([sys.executable, "-I", "-S", "-c", _MERGE, folder])
    if ended.status:
        raise Failed(last_lines(ended.errors.strip().rpartition("\n")[2]))
    with regular_file(copy) as merged:
        if merged is None or _state(copy, ["-wal"]):
            raise Failed("the SQLite of this host cannot apply its WAL")
        copy_metadata(database, merged)
    return copy, ended.output.strip()


def _copy_one_moment(path: str, database: int, copy: str) -> bool:
    """Copy the files under the locks of a reader, and return whether they are of one moment. Raises Failed.

    With a WAL, the writers continue, and only append to it. Without one, they wait.
    """
    with ExitStack() as stack:
        _lock(database, PENDING, SHARED)
        stack.callback(fcntl.lockf, database, fcntl.LOCK_UN)
        fcntl.lockf(database, fcntl.LOCK_UN, *PENDING)
        had_index = os.path.lexists(f"{path}-shm")
        index = stack.enter_context(regular_file(f"{path}-shm"))
        if index is not None:
            _lock(index, FIRST_READER)
        before = _state(path, [""])
        copy_content(database, copy)
        is_whole = all(_copy_log(path, suffix, copy) for suffix in LOGS)
        # a program that has opened the database meanwhile was free to make a checkpoint
        return is_whole and _state(path, [""]) == before and os.path.lexists(f"{path}-shm") == had_index


def _copy_log(path: str, suffix: str, copy: str) -> bool:
    """Copy a WAL, or the journal of a program that has crashed. False if a writer has begun it again meanwhile."""
    Path(copy + suffix).unlink(missing_ok=True)
    with regular_file(path + suffix) as log:
        if log is None:
            return True
        header = os.pread(log, LOG_HEADER_BYTES, 0)
        if not header.startswith(BESIDE[suffix]):
            return True
        copy_content(log, copy + suffix)
        return os.pread(log, LOG_HEADER_BYTES, 0) == header


def _lock(file: int, *ranges: tuple[int, int]) -> None:
    """Take all of these shared locks, or none. Raises Failed."""

    def attempt() -> bool:
        try:
            for length, start in ranges:
                fcntl.lockf(file, fcntl.LOCK_SH | fcntl.LOCK_NB, length, start)
        except (BlockingIOError, PermissionError):
            fcntl.lockf(file, fcntl.LOCK_UN)
            return False
        return True

    # a busy writer leaves only short gaps
    if not look_until(attempt, bool, LOCK_SECONDS, 0.001):
        raise Failed(f"its program has kept it locked for {LOCK_SECONDS:g} s")
