# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the systemd units of a backup run.

A worker cannot create a service, so the drill of the timer copies the running task into a container.
"""

from __future__ import annotations

import os
import time
from contextlib import suppress
from pathlib import Path

from ..._base.core.waiting import look_until
from ..._base.timers.send_notice import notify
from .apply_backup import NothingHere, folders_in_use, lineage_of, make_backup, storage_of
from .apply_build import Builder
from .apply_container import copy_of, start_container
from .apply_load import Loader, check_repository, health, record_drill, recording_failure
from .apply_programs import POLL_SECONDS, Programs, next_run
from .apply_sqlite import COPIES, remove_copies
from .apply_state import Backup, alone, load, store
from .job import FILES, SCHEDULED_DRILL, Job
from .model import Busy, Failed
from .mounts import read_mounts, temporary_mounts
from .read_task import swarm_id
from .records import read_record
from .snapshots import DUMP_FILE, Snapshot, choose

DRILL_START_SECONDS = 600
BOOT_SECONDS = 600
"""A timer that was missed fires at boot. The tasks of the node get this long after the boot to start."""


def main(action: str, name: str) -> str | None:
    """Run an action for a backup. Returns the error."""
    actions = {"make": _make, "finish": _finish, "drill": _drill, "finish-drill": _finish_drill}
    try:
        actions[action](Backup.named(name))
    except (Failed, OSError) as error:
        return f"backup {name}: {error}"
    return None


def _make(backup: Backup) -> None:
    with backup.recording() as status:
        manual = time.time() < status.next_run
        missed = 0 < status.next_run < time.time() - uptime()
        # a schedule can have a last time
        with suppress(Failed):
            status.next_run = next_run(backup.settings.schedule)
    try:
        if missed:
            _await_task(backup)
        with alone(backup.programs, backup.lock):
            snapshot = make_backup(backup, manual)
    except NothingHere as reason:
        # the timer fires on all nodes, but a person expects a snapshot
        if manual:
            raise Failed(f"nothing was saved, because {reason}") from None
        backup.log(f"nothing was saved, because {reason}")
    except (Failed, OSError) as error:
        _record_end(backup, str(error))
        raise
    else:
        _record_end(backup, "", manual)
        backup.log(f"snapshot {snapshot} is saved")
        if backup.status().warning:
            backup.log(f"warning: {backup.status().warning}")


def uptime() -> float:
    """Read the seconds since the boot."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def _await_task(backup: Backup) -> None:
    """Wait until a task of the service has started after the boot, and has passed its health check."""
    if not backup.settings.service:
        return

    def has_started() -> bool:
        return any(health(task) != "starting" for task in backup.tasks())

    seconds = min(BOOT_SECONDS - uptime(), backup.settings.timeout / 2)
    look_until(has_started, bool, seconds, POLL_SECONDS)


def _record_end(backup: Backup, error: str, is_manual: bool = False) -> None:
    with backup.recording() as status:
        status.running = False
        status.last_attempt = time.time()
        status.error = error
    notify(f"backup {backup.name}", error, backup.settings.healthchecks_url, backup.settings.ntfy_url, is_manual)


def _result() -> str:
    return os.environ.get("SERVICE_RESULT", "unknown")


def _finish(backup: Backup) -> None:
    """Clean up after a backup, also after a kill or a timeout."""
    try:
        if backup.status().running:
            backup.resume()
        else:
            # a restore that has waited for this backup can have begun its own pause
            with suppress(Busy), alone(Programs(0), backup.lock):
                backup.resume()
    finally:
        Path(backup.folder, DUMP_FILE).unlink(missing_ok=True)
        remove_copies(f"{backup.folder}/{COPIES}")
        if backup.status().running:
            _record_end(backup, f"it was interrupted ({_result()})")
    if backup.settings.volumes:
        storage_of(backup).release()


def _drill(backup: Backup) -> None:
    if backup.status().test_due < time.time() - uptime():
        _await_task(backup)
    try:
        backup.log(f"the drill has restored snapshot {run_drill(backup)}")
    except NothingHere as reason:
        backup.log(f"no drill was made, because {reason}")
    except (Failed, OSError) as error:
        # without its record, the drill counts as interrupted, and the next step of its unit reports that
        if not backup.status().testing:
            _notify_drill(backup, str(error))
        raise
    else:
        _notify_drill(backup, "")


def _notify_drill(backup: Backup, error: str) -> None:
    settings = backup.settings
    # the success of a drill must not hide that the backups have stopped
    check = settings.test_healthchecks_url or (settings.healthchecks_url if error else "")
    notify(f"drill {backup.name}", error, check, settings.ntfy_url)


def _finish_drill(backup: Backup) -> None:
    was_interrupted = backup.status().testing
    try:
        finish_drill(backup, _result())
    finally:
        if was_interrupted:
            _notify_drill(backup, backup.status().test_error)


def run_drill(backup: Backup) -> Snapshot:
    """Check the repository, and restore the last snapshot of this host's data beside it. Raises Failed."""
    settings = backup.settings
    tasks = backup.tasks()
    has_data = bool(tasks) if settings.service else bool(backup.status().last_success)
    if not has_data:
        raise NothingHere("this host does not have the data of the backup")
    with recording_failure(backup):
        snapshots = backup.snapshots()
    if not snapshots and not backup.status().last_success:
        with backup.recording() as status:
            status.test_due = next_run(settings.test_schedule)
        raise NothingHere("the backup has no snapshot yet")
    with backup.recording() as status:
        status.testing = True
    with recording_failure(backup):
        snapshot = _last_snapshot(backup, snapshots)
        check_repository(backup)
        builder = Builder(backup, SCHEDULED_DRILL)
        mounts = read_mounts(tasks[0]["HostConfig"].get("Mounts") or ()) if tasks else ()
        job = builder.job(snapshot, mounts)
        store(_job_file(backup), job)
        prepared = builder.prepare(job)
        if job.method != FILES or settings.test_command:
            new_mounts = temporary_mounts(tasks[0]["HostConfig"].get("Mounts") or (), prepared.replacements, job.temporary_name)
            start_container(backup.programs, job.temporary_name, copy_of(tasks[0], new_mounts, job.temporary_name, settings.service))
            Loader(builder, job, DRILL_START_SECONDS).run(settings.test_command)
    record_drill(backup)
    return snapshot


def finish_drill(backup: Backup, result: str) -> None:
    """Remove what a drill has built, also after a kill or a timeout."""
    if backup.status().testing:
        record_drill(backup, f"it was interrupted ({result})")
    document = load(_job_file(backup))
    if document:
        builder = Builder(backup, SCHEDULED_DRILL)
        builder.discard(read_record(Job, document).sources)
        builder.storage.release()
        os.unlink(_job_file(backup))


def _job_file(backup: Backup) -> str:
    return f"{backup.folder}/drill.json"


def _last_snapshot(backup: Backup, snapshots: list[Snapshot]) -> Snapshot:
    """Choose the last complete snapshot, if possible of the data that this host has."""
    lineage = lineage_of(backup, folders_in_use(backup))
    complete = [snapshot for snapshot in snapshots if not snapshot.is_incomplete]
    swarm = swarm_id(backup.programs)
    of_swarm = [snapshot for snapshot in complete if snapshot.swarm in ("", swarm)]
    candidates = [snapshot for snapshot in of_swarm if snapshot.lineage == lineage] or of_swarm
    if backup.settings.restore_only or not candidates:
        candidates = complete
    if not candidates:
        raise Failed("its repository has no complete snapshot of it")
    return choose(candidates, candidates[-1].id, os.uname().nodename)
