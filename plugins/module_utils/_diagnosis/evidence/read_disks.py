# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the free space of the file systems that Docker uses."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

Shown = dict[str, Any]
DATA_ROOT, CONTAINERD_ROOT = "/var/lib/docker", "/var/lib/containerd"


def read_disks(root: str = DATA_ROOT) -> list[Shown]:
    """Return the file systems with the data of the Engine and of containerd: their free space in percent, and whether they can be written.

    With the containerd image store, images and the files of containers are not in `root`. A missing folder counts as its parent.
    """
    found: dict[int, Shown] = {}
    for folder in (Path(root), Path(CONTAINERD_ROOT)):
        try:
            existing = next(candidate for candidate in (folder, *folder.parents) if candidate.is_dir())
            device, state = existing.stat().st_dev, os.statvfs(existing)
        except OSError:
            continue
        space, files = _percent(state.f_bavail, state.f_blocks), _percent(state.f_favail, state.f_files)
        disk = {"path": str(folder), "free_space": space, "free_files": files, "read_only": bool(state.f_flag & os.ST_RDONLY)}
        found.setdefault(device, disk)
    return list(found.values())


def _percent(free: int, size: int) -> float:
    return round(100 * free / size, 1) if size else 100.0
