# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the file systems of this host, which decide whether a path has local data."""

from __future__ import annotations

from ..._base.core.mount_paths import unescape
from ..._base.system.host import Host


def filesystems() -> dict[str, str]:
    """Return the type of each mount point."""
    mounts = [line.split() for line in (Host().read("/proc/mounts") or "").splitlines()]
    return {unescape(point): kind for _device, point, kind, *_options in mounts}
