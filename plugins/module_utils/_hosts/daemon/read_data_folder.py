# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the data folders of the Engine, and reads them. This works without its API."""

from __future__ import annotations

import json
import os
import re
import stat
import time
from contextlib import suppress
from dataclasses import replace
from glob import escape, glob

from ..._base.core.docker_names import NODE_CERTIFICATE, RAFT_FOLDER
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Problem
from ..._base.system.host import Host
from .config_file import DATA_ROOT, DEFAULT_FILE, STATE, argument, read_settings
from .data_folder import Container, DataFolder, base_folder, move_problem
from .read_service import configured_folder

VOLUME_DATABASE = "/volumes/metadata.db"
"""dockerd keeps this file of its data folder open (moby daemon/volume/service/store.go)."""
COMPARISON_SECONDS = 30.0
"""Limits the comparison of a copy, since volumes can have millions of files."""
_ANONYMOUS = re.compile(r"[0-9a-f]{64}")


def open_folder(pid: str) -> str:
    """Return the folder that a running dockerd uses, whatever daemon.json says by now, or ""."""
    for descriptor in _names(f"/proc/{pid}/fd"):
        with suppress(OSError):
            target = os.readlink(f"/proc/{pid}/fd/{descriptor}")
            if target.endswith(VOLUME_DATABASE):
                return target.removesuffix(VOLUME_DATABASE)
    return ""


def process_arguments(host: Host, pid: str) -> tuple[str, ...]:
    """Return the arguments of a process, none if it has ended."""
    line = host.read(f"/proc/{pid or 0}/cmdline") or ""
    return tuple(word for word in line.split("\0")[1:] if word)


def pending_move(host: Host, pid: str) -> Problem | None:
    """Say why a running dockerd would not be the same node after its next start."""
    current = open_folder(pid)
    if not current:
        return None
    arguments = process_arguments(host, pid)
    file = argument(arguments, "--config-file") or DEFAULT_FILE
    try:
        planned = configured_folder(host, arguments, read_settings(host.read(file), file) or {})
    except SwarmError:
        # dockerd accepts some files that the role engine refuses, such as one with a key twice
        return None
    if same_folder(current, planned):
        return None
    containers = read_containers(host, current)
    original = read_folder(host, current)
    return move_problem(file, original, read_copy(host, planned, original), True, containers)


def same_folder(one: str, other: str) -> bool:
    """Check whether two paths lead to one folder, also through a bind mount."""
    try:
        return one == other or os.path.samefile(one, other)
    except OSError:
        return False


def read_folder(host: Host, path: str) -> DataFolder:
    """Read a data folder, which need not exist. Raises CommandFailed."""
    volumes = set()
    for name in _names(f"{path}/volumes"):
        # Docker removes anonymous volumes with their tasks
        if not _ANONYMOUS.fullmatch(name) and os.path.isdir(f"{path}/volumes/{name}"):
            volumes.add(name)
    if not host.exists(f"{path}/{STATE}"):
        return DataFolder(path, volumes=frozenset(volumes))
    return DataFolder(
        path,
        member=True,
        manager=bool(_names(f"{path}/swarm/{RAFT_FOLDER}")),
        certificate=host.read(f"{path}/swarm/{NODE_CERTIFICATE}") or "",
        volumes=frozenset(volumes),
        has_layers=bool(_names(f"{path}/overlay2")),
    )


def read_copy(host: Host, path: str, original: DataFolder) -> DataFolder:
    """Read a data folder that is to replace the original, and look for data that it lacks."""
    copy = read_folder(host, path)
    if not (original.member and copy.member):
        return copy
    parts = [f"swarm/{RAFT_FOLDER}", *(f"volumes/{name}" for name in sorted(original.volumes))]
    for part in parts:
        newer = _newer_file(f"{original.path}/{part}", f"{path}/{part}", COMPARISON_SECONDS / len(parts))
        if newer:
            return replace(copy, outdated=newer)
    return copy


def _newer_file(original: str, copy: str, seconds: float) -> str:
    """Find a file that the copy of a folder lacks, or has in an older version. "" if none."""
    deadline = time.monotonic() + seconds
    for folder, folders, files in os.walk(original):
        # the files of a mounted volume are not in the data folder
        folders[:] = [name for name in folders if not os.path.ismount(f"{folder}/{name}")]
        for name in files:
            if time.monotonic() > deadline:
                return ""
            file = f"{folder}/{name}"
            if _modified(file) > _modified(copy + file.removeprefix(original)):
                return file
    return ""


def _modified(file: str) -> int:
    """Return when a regular file was changed, or -1. Some programs copy only whole seconds."""
    try:
        status = os.lstat(file)
    except OSError:
        return -1
    return int(status.st_mtime) if stat.S_ISREG(status.st_mode) else -1


def read_containers(host: Host, path: str) -> tuple[Container, ...]:
    """Read the running containers of a data folder. Raises CommandFailed."""
    containers = []
    for name in sorted(_names(f"{path}/containers")):
        try:
            config = json.loads(host.read(f"{path}/containers/{name}/config.v2.json") or "")
        except ValueError:
            # Docker is just creating or removing it, or cannot load it either
            continue
        if not config["State"]["Running"]:
            continue
        mounts = (config.get("MountPoints") or {}).values()
        volumes = frozenset(mount["Name"] for mount in mounts if mount.get("Name"))
        is_task = bool(config.get("Managed"))
        containers.append(Container(config["Name"].lstrip("/"), config["Driver"], is_task, volumes))
    return tuple(containers)


def stranded_folder(host: Host, used: str) -> str:
    """Find the state of a swarm that a change of the data folder has left behind, or return ""."""
    if not used or host.exists(f"{used}/{STATE}"):
        return ""
    for root in dict.fromkeys((base_folder(used), DATA_ROOT)):
        for folder in (root, *sorted(glob(f"{escape(root)}/[0-9]*.[0-9]*"))):
            if host.exists(f"{folder}/{STATE}") and not _is_copy(host, used, folder):
                return folder
    return ""


def _is_copy(host: Host, copy: str, original: str) -> bool:
    """Check whether the Engine has moved with its data. It has then left the swarm later."""
    engine_id = host.read(f"{original}/engine-id")
    return bool(engine_id) and engine_id == host.read(f"{copy}/engine-id")


def _names(folder: str) -> list[str]:
    try:
        return os.listdir(folder)
    except OSError:
        return []
