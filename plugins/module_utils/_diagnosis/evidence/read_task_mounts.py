# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads whether a task can use its mounts. It writes nothing, and does not hang with a mount."""

# run_command has no deadline, and needs a module.
# pylint: disable=ansible-bad-function

from __future__ import annotations

import os
import re
import stat
import subprocess
import time
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import PurePosixPath

from ..._base.core.table import Document
from ..._base.system.host import SEARCH_PATH
from .activity import DataMount
from .read_host import text_of
from .read_mounts import LOCAL, Mount, is_empty, is_full, is_remote, lacks, read_mounts
from .read_processes import User

ANSWER_SECONDS = 5.0
ON_DOCKERS_DISK = "/etc/hostname"
"""Docker mounts this file from its data folder, so it shows the state of that disk."""
NO_FAILURES = ("Permission denied", "No such file or directory", "No such process")
"""FUSE can refuse root, and a task can end."""
REFUSES_WRITES = ("ro", "emergency_ro", "shutdown")
"""Since Linux 6.15, ext4 stays "rw" after an error, and gets one of the other options."""


class Questions:
    """Asks each file system once for its size, in a process that the module can leave behind."""

    def __init__(self) -> None:
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self._failures: dict[str, str] = {}
        self._deadline = 0.0
        self.full: set[str] = set()
        """The devices without free space, among those whose `failure` was read."""

    def ask(self, device: str, path: str) -> None:
        """Start the question. The process gets no stream of the module, for which SSH would wait."""
        if device in self._running:
            return
        self._deadline = time.monotonic() + ANSWER_SECONDS
        self._running[device] = subprocess.Popen(
            ("stat", "-f", "-c", "%a %b %S", path),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env={"PATH": SEARCH_PATH, "LC_ALL": "C"},
            start_new_session=True,
        )

    def failure(self, device: str) -> str:
        """Return why a file system has not answered; "" if it has."""
        process = self._running.pop(device, None)
        if process:
            try:
                output, error = process.communicate(timeout=max(self._deadline - time.monotonic(), 0.1))
                reason = error.decode(errors="replace").strip().rpartition(": ")[2]
                size = re.fullmatch(rb"(\d+) (\d+) (\d+)\n", output)
                if size and is_full(*map(int, size.groups())):
                    self.full.add(device)
            except subprocess.TimeoutExpired:
                _abandon(process)
                reason = f"no answer in {ANSWER_SECONDS:g} s"
            self._failures[device] = "" if reason in NO_FAILURES else reason
        return self._failures.get(device, "")

    def close(self) -> None:
        """End the questions whose answer nothing has read."""
        for process in self._running.values():
            _abandon(process)


def _abandon(process: subprocess.Popen[bytes]) -> None:
    process.kill()
    for stream in (process.stdout, process.stderr):
        if stream:
            stream.close()
    with suppress(subprocess.TimeoutExpired):
        process.wait(0.1)


class MountWatch:
    """The mounts of one container. Raises OSError if it has ended."""

    def __init__(self, container: Document, questions: Questions) -> None:
        pid = container["State"]["Pid"]
        self._root = f"/proc/{pid}/root"
        self._questions = questions
        seen = {mount.point: mount for mount in read_mounts(pid)}
        self._remote = [point for point, mount in seen.items() if point != "/" and is_remote(mount.kind)]
        self._writable = _defined_mounts(container)
        self._mounts = [seen[target] for target in self._writable if target in seen]
        for mount in self._mounts:
            if mount.point in self._remote:
                questions.ask(mount.device, self._root + mount.point)
        self._began = time.monotonic()
        self._disks = {mount.device: _disk_work(mount.device) for mount in self._mounts}

    def disk_is_busy(self) -> bool:
        """Return whether one of its disks has had requests for most of the time, and has completed some."""
        for device, (completed_before, seconds_before) in self._disks.items():
            completed, seconds = _disk_work(device)
            if completed > completed_before and seconds - seconds_before > (time.monotonic() - self._began) / 2:
                return True
        return False

    def mounts(self, host: Sequence[Mount], users: Collection[User]) -> list[DataMount]:
        """Return the state of each mount that can have data."""
        states = []
        for mount in self._mounts:
            if mount.kind not in LOCAL and not is_remote(mount.kind):
                continue
            state = describe_mount(mount, host, self._writable[mount.point])
            state = replace(state, errors=_recorded_errors(mount), failure=self._questions.failure(mount.device))
            if mount.point == ON_DOCKERS_DISK:
                state = replace(state, target="/", deleted=False)
            elif not any(PurePosixPath(mount.point).is_relative_to(point) for point in self._remote):
                state = examine_folder(state, self._root + mount.point, users)
            elif mount.device in self._questions.full and not state.read_only:
                state = replace(state, lacks="space")
            states.append(state)
        return states


def _disk_work(device: str) -> tuple[int, float]:
    """Return the completed requests of a block device, and its seconds of work (Linux, block/stat)."""
    columns = text_of(f"/sys/dev/block/{device}/stat").split()
    if not columns:
        return 0, 0.0
    return int(columns[0]) + int(columns[4]), int(columns[9]) / 1000


def _defined_mounts(container: Document) -> Mapping[str, bool]:
    """Return whether the task may write to each of its mounts, by the path in the container."""
    writable = {ON_DOCKERS_DISK: not container["HostConfig"].get("ReadonlyRootfs"), "/dev/shm": True}
    for mount in container.get("Mounts") or ():
        writable[os.path.normpath(mount["Destination"])] = bool(mount.get("RW"))
    return writable


def describe_mount(mount: Mount, host: Sequence[Mount], writable: bool) -> DataMount:
    """Return what the tables of mounts say about a mount of a container."""
    on_host = [other for other in host if other.device == mount.device]
    on_host.sort(key=lambda other: len(other.root))
    refuses_writes = any(option in REFUSES_WRITES for option in mount.system_options)
    return DataMount(
        target=mount.point,
        point=on_host[0].point if on_host else "",
        kind=mount.kind,
        writable=writable,
        read_only=refuses_writes or "ro" in mount.options,
        # a bind mount of what is read-only already is read-only itself
        became_read_only=refuses_writes and mount.options[0] == "rw",
        deleted=mount.root.endswith("//deleted"),
    )


def _recorded_errors(mount: Mount) -> int:
    device = os.path.basename(os.path.realpath(f"/sys/dev/block/{mount.device}"))
    return int(text_of(f"/sys/fs/ext4/{device}/errors_count") or 0)


def examine_folder(state: DataMount, path: str, users: Collection[User]) -> DataMount:
    """Add what the root of a mount on a local file system shows."""
    try:
        status = os.stat(path)
    except OSError as error:
        # XFS answers so after it has shut down
        return state if error.strerror in NO_FAILURES else replace(state, failure=str(error.strerror))
    state = replace(state, is_folder=stat.S_ISDIR(status.st_mode), lacks=lacks(path))
    if not state.is_folder or not users or any(_may_write(user, status) for user in users):
        return state
    with suppress(OSError):
        if "system.posix_acl_access" in os.listxattr(path):
            return state
    owner = f"{status.st_uid}:{status.st_gid} with mode {stat.S_IMODE(status.st_mode):o}"
    uids = ", ".join(sorted({str(user.uid) for user in users}))
    return replace(state, denied=f"it belongs to {owner}, and the task runs as user {uids}", is_empty=is_empty(path))


def _may_write(user: User, status: os.stat_result) -> bool:
    if user.privileged:
        return True
    if user.uid == status.st_uid:
        return bool(status.st_mode & stat.S_IWUSR)
    if status.st_gid in user.groups:
        return bool(status.st_mode & stat.S_IWGRP)
    return bool(status.st_mode & stat.S_IWOTH)
