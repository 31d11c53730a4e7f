# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What site and doctor find out about a backup at once, without waiting for its next run."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from ..restic.apply_backup import folders_in_use, read_own, unrestored_snapshot
from ..restic.apply_files import has_content
from ..restic.apply_load import health
from ..restic.apply_programs import Container
from ..restic.apply_state import Backup
from ..restic.databases import DATABASES
from ..restic.model import Failed, Settings, Status, TimedOut
from ..restic.read_task import ON_ANONYMOUS_VOLUME, anonymous_database
from ..restic.snapshots import second_writer

LOOK_SECONDS = 20
PARALLEL = 4
"""Each restic needs about 100 MB to open its key."""


@dataclass
class Health:
    """The doubts about a backup on the host with its data. All are empty on other hosts."""

    warning: str = ""
    obstacle: str = ""
    """Why its next run will fail."""
    last_error: str = ""
    """Why its last run has failed."""
    last_attempt: float = 0
    unrestored: str = ""
    second_writer: str = ""
    repository_error: str = ""
    is_unread: bool = False
    """Whether the repository has not listed its snapshots, so that a new second writer is not known."""


def read_health(backups: Sequence[Settings]) -> dict[str, Health]:
    """Examine backups in parallel. What a share or a repository does not answer in time is as the last run has recorded it."""
    results = {settings.name: Health() for settings in backups}
    turns = threading.Semaphore(PARALLEL)

    def examine(backup: Backup) -> None:
        # Docker can be stopped, and the run is to start it
        with suppress(Failed, OSError):
            _examine(backup, results[backup.name], turns)

    threads = []
    for settings in backups:
        if not settings.restore_only:
            threads.append(threading.Thread(target=examine, args=[Backup(settings, LOOK_SECONDS)], daemon=True))
            threads[-1].start()
    # by then, each thread has ended its program, unless a share blocks it
    until = time.monotonic() + LOOK_SECONDS + 5
    for thread in threads:
        thread.join(max(until - time.monotonic(), 0))
    return results


def _examine(backup: Backup, result: Health, turns: threading.Semaphore) -> None:
    status = backup.status()
    tasks = backup.tasks()
    if status.error and (tasks or not backup.settings.service) and _has_data_to_save(backup, status):
        result.last_error, result.last_attempt = status.error, status.last_attempt
    has_data = bool(tasks) if backup.settings.service else bool(status.last_success)
    if not has_data:
        return
    result.is_unread = True
    result.warning = status.warning
    result.second_writer = status.second_writer
    if tasks:
        folder = anonymous_database(tasks[0])
        if folder and not result.warning:
            result.warning = ON_ANONYMOUS_VOLUME.format(service=backup.settings.service, folder=folder)
        result.unrestored = unrestored_snapshot(backup)
        result.obstacle = _obstacle(backup, tasks[0])
    try:
        with turns:
            snapshots = backup.snapshots()
    except TimedOut:
        return
    except Failed as error:
        result.repository_error = str(error)
        return
    # the usual repository needs no further question to Docker
    has_one_writer = len({(snapshot.swarm, snapshot.lineage) for snapshot in snapshots}) <= 1 and not status.restored
    result.second_writer = "" if has_one_writer else second_writer(snapshots, read_own(backup, snapshots), time.time())
    result.is_unread = False


def _has_data_to_save(backup: Backup, status: Status) -> bool:
    """Return false while the volumes and folders of a new backup are empty. No run can succeed then, and none needs to."""
    if status.last_success or not backup.settings.sources:
        return True
    return any(map(has_content, folders_in_use(backup)))


def _obstacle(backup: Backup, task: Container) -> str:
    settings = backup.settings
    for folder in settings.folders:
        if not os.path.exists(folder):
            return f"{folder} does not exist on the node of service {settings.service}. Correct `folders`"
    if health(task) == "starting":
        return ""
    # a task that is paused, or has no shell, prints no answer
    if settings.database:
        ended = backup.programs.call(["docker", "exec", task["Id"], *DATABASES[settings.database].probe])
        if ended.status == 0 and ended.output:
            return (
                f"`database: {settings.database}` does not work with service {settings.service}: {ended.output.strip()}. "
                "Correct the service, or use `command` and `restore_command`"
            )
    for option, command in (("command", settings.command), ("restore_command", settings.restore_command)):
        lookup = ["docker", "exec", task["Id"], "sh", "-c", 'command -v "$0" >/dev/null || echo missing', *command[:1]]
        if command and backup.programs.call(lookup).output == "missing\n":
            return f"the image of service {settings.service} lacks the program of `{option}`. Correct its first word"
    return ""
