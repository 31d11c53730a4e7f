# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of a restore or a drill, on the node that gets the data."""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..._base.core.table import Json
from ..._base.core.waiting import look_until
from ..restic.apply_backup import dump, lineage_of
from ..restic.apply_build import Builder
from ..restic.apply_load import Loader, check_repository, recording_failure
from ..restic.apply_programs import POLL_SECONDS, next_run
from ..restic.apply_state import Backup, alone
from ..restic.job import FILES, INTO_COPY, INTO_EMPTY, Job
from ..restic.model import Failed
from ..restic.read_task import ON_ANONYMOUS_VOLUME, anonymous_database
from ..restic.records import read_record
from ..restic.snapshots import DUMP_FILE
from .apply_choice import check_lost_node, make_plan, read_layers
from .apply_history import record_attempt
from .apply_node import opened_plan
from .apply_switch import Switcher
from .apply_validation import validate
from .commands import backup_command, command, start_command
from .model import Location, RestoreRequest


def prepare(module: Any) -> Json:
    """Download the snapshot, and create the new storage."""
    plan, builder = opened_plan(module)
    backup = builder.backup
    if plan.job.is_drill:
        with recording_failure(backup):
            check_repository(backup)
            return {"prepared": asdict(builder.prepare(plan.job)), "lines": []}
    Switcher(plan.switch, module.params["seconds"]).settle()
    record_attempt(plan.switch)
    prepared = builder.prepare(plan.job)
    lines = []
    if plan.job.method == INTO_COPY and backup.tasks():
        # the command can also write to a server outside of the task, which no copy protects
        try:
            lines.append(f"A dump of the earlier data is in {_save_current_dump(backup, 0)}.")
        except Failed as error:
            # the database that needs the restore can be missing
            module.warn(f"backup {backup.name}: {error}. The restore continues, and keeps the earlier files.")
    return {"prepared": asdict(prepared), "lines": lines}


def _save_current_dump(backup: Backup, seconds: float) -> str:
    """Dump what the running service has now, and return the file. A new task gets `seconds` to answer."""
    path = f"{backup.folder}/{DUMP_FILE}.{time.strftime('replaced-%Y%m%dT%H%M%SZ', time.gmtime())}"
    reason = f"no task of service {backup.settings.service} runs here"

    def save() -> bool:
        nonlocal reason
        tasks = backup.tasks()
        if not tasks:
            return False
        try:
            dump(backup, tasks[0], path)
        except Failed as error:
            Path(path).unlink(missing_ok=True)
            reason = str(error)
            return False
        return True

    if not look_until(save, bool, seconds, POLL_SECONDS):
        raise Failed(f"the current data cannot be saved: {reason}")
    return path


def finish(module: Any) -> Json:
    """Record the restore, after which only an undo brings the earlier data back."""
    plan, builder = opened_plan(module)
    snapshot = plan.job.snapshot
    lines = [f"Snapshot {snapshot} is restored on {plan.switch.target.host}."]
    stamp = Switcher(plan.switch, module.params["seconds"]).confirm()
    if plan.switch.moves and plan.switch.source.host:
        lines.append(f"The old data stays on {plan.switch.source.host}.")
    if plan.newer_snapshot:
        module.warn(
            f"Until the next backup, a restore without an ID takes snapshot {plan.newer_snapshot}, also after the loss of this node. "
            f"When you have checked the data, run `{backup_command(plan.job.backup)}`."
        )
    # the data is restored, and the next backup writes the status again
    with suppress(Failed, OSError):
        _record(builder, plan.job)
    # the plan sees this only if the service ran on this node
    for task in builder.backup.tasks():
        folder = anonymous_database(task)
        if folder:
            module.warn(f"{ON_ANONYMOUS_VOLUME.format(service=plan.switch.service, folder=folder)}.")
    location = read_record(Location, module.params["location"])
    if location.awaits_restore:
        return _before_first_start(read_record(RestoreRequest, module.params["request"]), location, lines)
    can_undo = stamp and (plan.switch.source.is_ready or not plan.switch.moves)
    next_steps = []
    if can_undo:
        next_steps.append(f"To undo it: {command('undo_restore', plan.job.backup)}")
    return {"lines": lines, "next": next_steps}


def _before_first_start(request: RestoreRequest, location: Location, lines: list[str]) -> Json:
    """Say what a waiting service still lacks. `starts` has one that the playbook restore has held, and that has all its data now."""
    if request.keeps_data:
        return {"lines": lines}
    if not location.is_held:
        return {"lines": lines, "next": [f"To start service {location.service}: ansible-playbook meshwork.swarm.site"]}
    restored = read_layers(location.service, location.service_id).backups
    lacking = [name for name in request.other_backups if name not in restored]
    if not lacking:
        return {"lines": lines, "starts": {request.backup: location.service}}
    following = [command("restore_volume", name) for name in lacking]
    following.append(f"To start it without these: {start_command(location.service)}")
    return {"lines": [*lines, f"Service {location.service} stays stopped until its other backups are restored."], "next": following}


def load_into_service(module: Any) -> Json:
    """Load the dump in the running task of a service that has no storage of its own."""
    plan, builder = opened_plan(module)
    job = plan.job
    wait_seconds = module.params["wait_timeout"]
    backup = builder.backup
    with alone(backup.programs, backup.lock):
        earlier = f"A dump of the earlier data is in {_save_current_dump(backup, wait_seconds)}."
        tasks = backup.tasks()
        if not tasks:
            raise Failed(f"the task of service {backup.settings.service} has ended. Run this again")
        try:
            Loader(builder, job, wait_seconds).load(tasks[0])
        except Failed as error:
            raise Failed(f"{error}. The service can have a part of it. {earlier}") from None
    return {"lines": [earlier]}


def _record(builder: Builder, job: Job) -> None:
    backup = builder.backup
    with backup.recording() as status:
        status.restored = lineage_of(backup, [builder.storage.peek(source) for source in job.sources]).generation
        if job.method in (FILES, INTO_EMPTY):
            status.last_proof = time.time()
        # the host that knew the last backup can be lost
        if job.snapshot.time > status.last_success:
            status.last_success = job.snapshot.time
            status.snapshot = job.snapshot.short_id
            status.due = next_run(backup.settings.schedule)
            status.error = ""


def clean(module: Any) -> Json:
    """Remove the download, the temporary containers, and new data that was not put in place."""
    plan, builder = opened_plan(module)
    if not plan.job.is_drill:
        # the step that has failed has reported the same error
        with suppress(Failed):
            Switcher(plan.switch, module.params["seconds"]).settle()
    builder.discard(plan.job.sources)
    builder.storage.release()
    return {}


STEPS = {
    "check_lost_node": check_lost_node,
    "plan": make_plan,
    "prepare": prepare,
    "validate": validate,
    "load": load_into_service,
    "finish": finish,
    "clean": clean,
}
