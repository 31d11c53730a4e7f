# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the file systems of the host that are full."""

from __future__ import annotations

import os
import re
from pathlib import Path, PurePosixPath

MOUNTS = Path("/proc/self/mountinfo")
LOCAL = ("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "vfat", "tmpfs")
"""Other file systems are not read: one on a server that is down would block the module."""
FULL_SHARE, FULL_BYTES = 0.01, 16 << 20


class FileSystems:
    """The mounted file systems. `full` has what each full one lacks ("space" or "inodes"), by its mount point."""

    def __init__(self) -> None:
        self._types: dict[str, str] = {}
        for line in MOUNTS.read_text(encoding="utf-8", errors="replace").splitlines():
            own, _dash, source = line.partition(" - ")
            path = re.sub(r"\\([0-7]{3})", lambda found: chr(int(found[1], 8)), own.split(" ")[4])
            self._types[path] = source.split(" ")[0]
        found = {path: _lacks(path) for path, kind in self._types.items() if kind in LOCAL}
        self.full = {path: lacks for path, lacks in found.items() if lacks}

    def full_at(self, path: str) -> str:
        """The mount point of a path if its file system is full, otherwise ""."""
        if not self.full or self._types.get(self._mount_point(path)) not in LOCAL:
            return ""
        found = self._mount_point(os.path.realpath(path))
        return found if found in self.full else ""

    def _mount_point(self, path: str) -> str:
        return next((str(each) for each in (PurePosixPath(path), *PurePosixPath(path).parents) if str(each) in self._types), "")


def _lacks(path: str) -> str:
    try:
        state = os.statvfs(path)
    except OSError:
        return ""
    if state.f_flag & os.ST_RDONLY:
        return ""
    if state.f_bavail < FULL_SHARE * state.f_blocks and state.f_bavail * state.f_frsize < FULL_BYTES:
        return "space"
    return "inodes" if state.f_files and not state.f_favail else ""
