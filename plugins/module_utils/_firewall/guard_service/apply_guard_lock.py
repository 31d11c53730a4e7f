# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The lock that keeps the guard and a run from changing rules at the same time."""

from __future__ import annotations

import fcntl
import os
import threading

from ..rules import guard


def open_lock() -> int:
    """Open the file of the lock. Raises OSError."""
    return os.open(guard.LOCK, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)


def try_lock(lock: int, mode: int) -> bool:
    """Take the lock if it is free."""
    try:
        fcntl.flock(lock, mode | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


class GuardLock:
    """The guard has the lock while one of its threads holds it."""

    def __init__(self) -> None:
        self._file = open_lock()
        self._mutex = threading.Lock()
        self._holders: set[object] = set()

    def take(self, holder: object) -> bool:
        """Take the lock, unless a run has it."""
        with self._mutex:
            if not try_lock(self._file, fcntl.LOCK_EX):
                return False
            self._holders.add(holder)
            return True

    def release(self, holder: object) -> None:
        """Release the lock, unless it has another holder."""
        with self._mutex:
            self._holders.discard(holder)
            if not self._holders:
                fcntl.flock(self._file, fcntl.LOCK_UN)
