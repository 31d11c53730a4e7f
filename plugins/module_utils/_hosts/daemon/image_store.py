# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings that give the Engine another image store, and the data folders in which a store cannot work.

Docker then hides the images and the containers of the previous store. The node keeps its identity
and its volumes, and its tasks pull their images again. Standalone containers do not return.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from ..._base.core.plan import Problem
from .config_file import Settings
from .data_folder import Container, DataFolder

SNAPSHOTTERS = ("overlayfs", "native")
GRAPH_DRIVERS = ("overlay2", "fuse-overlayfs", "vfs")
"""btrfs and zfs are names in both stores."""
CONTAINERD_BY_DEFAULT = (29, 0)
KEYS = ("storage-driver", "features.containerd-snapshotter", "containerd-namespace")
WITH_OVERLAYFS = ("", "overlay2", "overlayfs")
"""The values of storage-driver with which Docker tries overlayfs."""


class Choice(NamedTuple):
    """The values of KEYS. `containerd` is None if Docker chooses the store."""

    driver: str
    containerd: bool | None
    namespace: str


def read_choice(settings: Settings) -> Choice:
    """Return what the settings say about the image store."""
    features = settings.get("features")
    containerd = features.get("containerd-snapshotter") if isinstance(features, Mapping) else None
    namespace = str(settings.get("containerd-namespace") or "moby")
    return Choice(str(settings.get("storage-driver") or ""), containerd, namespace)


def check_store(
    file: str,
    before: Choice,
    after: Choice,
    folder: DataFolder,
    containers: tuple[Container, ...],
    version: tuple[int, ...],
) -> tuple[list[Problem], list[str]]:
    """Refuse another store if standalone containers of a node would be lost, and else return its impact."""
    if before == after or not folder.member:
        return [], []
    keys = " and ".join(key for key, old, new in zip(KEYS, before, after) if old != new)
    driver = containers[0].driver if containers else ""
    planned = _next_driver(driver, after, folder.has_layers, version)
    if {driver, planned} <= {*SNAPSHOTTERS, *GRAPH_DRIVERS}:
        other_namespace = driver in SNAPSHOTTERS and before.namespace != after.namespace
        if driver == planned and not other_namespace:
            return [], []
        standalone = sorted(container.name for container in containers if not container.is_task)
        if standalone:
            reason = (
                f"the change of {keys} gives Docker another image store, "
                f"which does not have these running containers: {', '.join(standalone)}"
            )
            fix = "Keep the setting, or remove the containers first, and create them again afterwards"
            return [Problem(file, reason, fix)], []
    impact = (
        f"the change of {keys} can give Docker another image store, which hides the images "
        "and the containers of this node. Tasks then start only if a registry has their image. "
        "Volumes stay, and the previous setting brings the rest back."
    )
    return [], [impact]


def _next_driver(current: str, choice: Choice, has_layers: bool, version: tuple[int, ...]) -> str:
    """Return the driver of the next start (moby daemon/image_store_choice.go)."""
    if choice.driver:
        return choice.driver
    containerd = choice.containerd
    if containerd is None:
        containerd = version >= CONTAINERD_BY_DEFAULT and current in SNAPSHOTTERS and not has_layers
    if containerd:
        return "overlayfs"
    return current if current in GRAPH_DRIVERS else "overlay2"


@dataclass(frozen=True)
class NestedOverlay:
    """The folders of Docker and of containerd, each "" unless it is on overlayfs.

    `has_graph_driver`: Docker has used its own image store here, and keeps it after an upgrade.
    """

    docker: str = ""
    containerd: str = ""
    has_graph_driver: bool = False


def check_overlay(found: NestedOverlay, choice: Choice, version: tuple[int, ...]) -> tuple[Problem | None, bool]:
    """Return the problem of these folders, and whether it is certain that no container can start.

    Data folders on overlayfs, as in a container without volumes. The kernel cannot put writable layers there.
    """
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
