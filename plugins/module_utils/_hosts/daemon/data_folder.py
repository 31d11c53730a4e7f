# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The data folder of the Engine, and the settings that would part a node from what is in it.

The folder has the identity of the node, the state of the swarm, and the volumes. Docker starts
without an error in any other folder, as a new Engine.
"""

from __future__ import annotations

import posixpath
import re
from dataclasses import dataclass

from ..._base.core.plan import Problem
from .config_file import DATA_ROOT, NEW_IDS

_IDS = re.compile(rf"\d+\.\d+|{NEW_IDS}")


@dataclass(frozen=True)
class Container:
    """A running container. `driver` is the storage driver that has its files."""

    name: str
    driver: str
    is_task: bool = False
    volumes: frozenset[str] = frozenset()


@dataclass(frozen=True)
class DataFolder:
    """What a data folder has.

    `certificate` is that of the node, and `volumes` are the named ones. `has_layers` says that
    the classic image store has images. `outdated` is a file of the original folder that is newer
    than this copy.
    """

    path: str = DATA_ROOT
    member: bool = False
    manager: bool = False
    certificate: str = ""
    volumes: frozenset[str] = frozenset()
    has_layers: bool = False
    outdated: str = ""


def losses(before: DataFolder, after: DataFolder) -> str:
    """Name what a node of a swarm has in one folder, and lacks in the other. "" if nothing."""
    if not before.member:
        return ""
    lost = []
    # within one folder, a node can renew its certificate at any time
    other_node = before.path != after.path and before.certificate != after.certificate
    if other_node or not after.member:
        lost.append("its identity in the swarm")
    if before.volumes - after.volumes:
        lost.append(f"its volumes ({', '.join(sorted(before.volumes - after.volumes))})")
    return " and ".join(lost)


def move_problem(
    file: str,
    current: DataFolder,
    planned: DataFolder,
    running: bool,
    containers: tuple[Container, ...],
) -> Problem | None:
    """Say why a node must not start in the planned folder. It can start in a complete copy."""
    if not current.member or current.path == planned.path:
        return None
    lost = losses(current, planned)
    writes = current.manager or any(container.volumes for container in containers)
    if lost:
        effect = f"This node would lose {lost}"
    elif running and writes:
        effect = "Docker still writes to the old folder, so the copy there is out of date"
    elif planned.outdated:
        effect = f"The copy there is out of date: {planned.outdated} has changed since"
    else:
        return None
    reason = f"Docker would start in the data folder {planned.path}, not in {current.path}"
    if _split(current.path)[1] == _split(planned.path)[1]:
        other_way = "To move the folder, drain the node, stop Docker, copy its content into an empty folder, and run again"
    else:
        other_way = "To change userns-remap, first remove the node with the playbook remove_node"
    fix = f"{_settings_for(current.path, planned.path)} in engine_daemon, and run site. {other_way}"
    return Problem(file, f"{reason}. {effect}", fix)


def stranded_problem(item: str, used: str, stranded: str) -> Problem:
    """Describe a host whose Engine has `used` another folder than the one with its swarm."""
    reason = f"Docker uses the data folder {used}, but the state of a swarm is in {stranded}"
    fix = (
        f"{_settings_for(stranded, used)} in engine_daemon, and run the playbook site with "
        f"`--tags engine`. If you no longer need that state, rename {stranded}/swarm"
    )
    return Problem(item, reason, fix)


def base_folder(path: str) -> str:
    """Return the value of data-root that a data folder belongs to."""
    return _split(path)[0]


def _settings_for(wanted: str, other: str) -> str:
    """Say which settings lead from the other folder to the wanted one."""
    wanted_root, wanted_ids = _split(wanted)
    other_root, other_ids = _split(other)
    changes = []
    if wanted_ids and wanted_ids != other_ids:
        changes.append("set userns-remap to its previous value")
    if other_ids and not wanted_ids:
        changes.append("remove userns-remap with `userns-remap: null`")
    if wanted_root != other_root:
        changes.append(f"set `data-root: {wanted_root}`")
    text = " and ".join(changes)
    return text[:1].upper() + text[1:]


def _split(path: str) -> tuple[str, str]:
    """Split a data folder into data-root and the subfolder of userns-remap, if it has one."""
    parent, name = posixpath.split(path)
    if _IDS.fullmatch(name):
        return parent, name
    return path, ""
