# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Data folders on overlayfs, as in a container without volumes. The kernel cannot put writable layers there."""

from __future__ import annotations

from dataclasses import dataclass

from ..._base.core.plan import Problem
from .image_store import CONTAINERD_BY_DEFAULT, Choice

WITH_OVERLAYFS = ("", "overlay2", "overlayfs")
"""The values of storage-driver with which Docker tries overlayfs."""


@dataclass(frozen=True)
class NestedOverlay:
    """The folders of Docker and of containerd, each "" unless it is on overlayfs.

    `has_graph_driver`: Docker has used its own image store here, and keeps it after an upgrade.
    """

    docker: str = ""
    containerd: str = ""
    has_graph_driver: bool = False


def check_overlay(found: NestedOverlay, choice: Choice, version: tuple[int, ...]) -> tuple[Problem | None, bool]:
    """Return the problem of these folders, and whether it is certain that no container can start."""
    uses_containerd = _uses_containerd(found, choice, version)
    layers = found.containerd if uses_containerd else found.docker
    if not layers or choice.driver not in WITH_OVERLAYFS:
        return None, False
    is_fatal = uses_containerd or bool(choice.driver)
    impact = "Docker cannot start containers" if is_fatal else "Docker falls back to a slow storage driver such as vfs"
    folders = dict.fromkeys(filter(None, (found.docker, found.containerd)))
    volumes = " ".join(f"--volume {folder}" for folder in folders)
    fix = f"mount another file system there. If this host is a container, create it with `{volumes}`"
    return Problem(layers, f"this folder is on overlayfs, so {impact}", fix), is_fatal


def _uses_containerd(found: NestedOverlay, choice: Choice, version: tuple[int, ...]) -> bool:
    if choice.driver:
        return choice.driver == "overlayfs"
    if choice.containerd is not None:
        return choice.containerd
    return version >= CONTAINERD_BY_DEFAULT and not found.has_graph_driver
