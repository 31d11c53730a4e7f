# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the data folders of Docker and of containerd that are on overlayfs."""

from __future__ import annotations

import os
import re

from ..._base.core.mount_paths import unescape
from ..._base.system.host import Host
from .image_store import GRAPH_DRIVERS, NestedOverlay

SNAPSHOTS = "io.containerd.snapshotter.v1.overlayfs"
_ROOT = re.compile(r"""^root\s*=\s*["'](.+?)["']""", re.MULTILINE)


def read_nested_overlay(host: Host, folder: str) -> NestedOverlay | None:
    """Read the file systems for this data folder, which need not exist. None if neither is overlayfs."""
    mounts = [line.split() for line in (host.read("/proc/self/mounts") or "").splitlines()]
    kinds = {unescape(point).rstrip("/") + "/": kind for _device, point, kind, *_options in mounts}

    def is_on_overlay(path: str) -> bool:
        above = filter(f"{os.path.realpath(path)}/".startswith, kinds)
        return kinds.get(max(above, key=len, default="")) == "overlay"

    docker = folder if is_on_overlay(f"{folder}/overlay2") else ""
    configured = _ROOT.search(host.read("/etc/containerd/config.toml") or "")
    root = configured[1] if configured else "/var/lib/containerd"
    containerd = root if is_on_overlay(f"{root}/{SNAPSHOTS}") else ""
    if host.exists(f"{folder}/containerd/daemon"):
        # without containerd.service, dockerd starts its own, with the data in its folder
        containerd = docker
    if not (docker or containerd):
        return None
    return NestedOverlay(docker, containerd, any(host.exists(f"{folder}/{driver}") for driver in GRAPH_DRIVERS))
