# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of the module `_restore_data`, on the node that gets the data."""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from contextlib import nullcontext, suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from .._backup_program import apply_files as files
from .._backup_program.apply_backup import dump, lineage_of
from .._backup_program.apply_build import Builder
from .._backup_program.apply_load import Loader, check_repository, health, record_drill, recording_failure
from .._backup_program.apply_programs import Programs, attempts, next_run
from .._backup_program.apply_state import Backup, alone
from .._backup_program.job import FILES, INTO_COPY, INTO_EMPTY, INTO_SERVICE, Job, Prepared
from .._backup_program.model import Failed
from .._backup_program.mounts import within
from .._backup_program.records import read_record
from .._backup_program.snapshots import DUMP_FILE, choose
from .._core.table import Json
from .._volume_backups.apply import REPOSITORY_SECONDS
from .._volume_backups.model import unit
from .apply_node import check_bind_sources, is_local, run_step, step_options
from .apply_postgres import carry_settings
from .apply_switch import Switcher
from .model import UNCHANGED, Location, RestorePlan, RestoreRequest, Switch
from .plan_restore import DEFAULT_SETTINGS, Target, plan_restore

STARTING_SECONDS = 60


def check_lost_node(module: Any) -> Json:
    """Refuse the restore if the service still runs on this host, which the swarm has lost."""
    location = read_record(Location, module.params["location"])
    try:
        tasks = Programs(30).tasks(location.service)
    except Failed:
        module.warn(f"Docker on {location.lost_host} does not answer. Make sure that service {location.service} does not run there.")
        return {}
    if tasks:
        raise Failed(
            f"this node is down for the swarm, but still runs service {location.service}, and clients can write to it. "
            f"Power it off, or run `docker stop {tasks[0]['Id'][:12]}` there. {UNCHANGED}"
        )
    return {}


def make_plan(module: Any) -> Json:
    """Choose the snapshot, and decide how it is restored."""
    request = read_record(RestoreRequest, module.params["request"])
    location = read_record(Location, module.params["location"])
    backup = Backup.named(request.backup, module.params["seconds"])
    builder = Builder(backup, request.purpose)
    # restic 0.18 would try a repository that is down for a quarter of an hour
    snapshots = Backup(backup.settings, REPOSITORY_SECONDS).snapshots()
    occupied = _occupied_sources(builder, location) if request.keeps_data else []
    if occupied:
        return _kept_data(builder, location, occupied)
    try:
        snapshot = choose(snapshots, request.snapshot, os.uname().nodename, backup.status().restored)
    except Failed as error:
        if request.keeps_data:
            raise Failed(f"{error}. Service {location.service} has not started. Run restore_volume with an ID, and then site") from None
        raise
    job = builder.job(snapshot, location.mounts)
    has_test = bool(module.params["test_command"] or backup.settings.test_command)
    plan = plan_restore(request, location, job, _read_target(builder, job, location, has_test))
    if snapshot != snapshots[-1]:
        plan = replace(plan, newer_snapshot=snapshots[-1].short_id)
    if plan.switch.pins:
        check_bind_sources(location.service, location.bind_sources, plan.job.sources if job.method == FILES else ())
    if module.check_mode:
        # a real run first removes what an interrupted one has left
        builder.check_room(plan.job)
    for warning in plan.warnings:
        module.warn(warning)
    return {"plan": asdict(plan), "lines": plan.lines}


def _occupied_sources(builder: Builder, location: Location) -> list[str]:
    """List the sources with data, if they leave nothing to restore. `prove` decides the other cases."""
    sources = builder.backup.settings.sources
    if not sources:
        sources = builder.data_sources([mount for mount in location.mounts if not mount.is_for_settings])
    try:
        paths = {source: builder.storage.reach(source) for source in sources}
        occupied = [source for source in sources if files.has_content(paths[source])]
        restored = builder.backup.status().restored
        has_restored_data = restored and lineage_of(builder.backup, list(paths.values())).generation >= restored
    finally:
        builder.storage.release()
    return occupied if has_restored_data or len(occupied) == len(sources) else []


def _kept_data(builder: Builder, location: Location, occupied: Sequence[str]) -> Json:
    """Say that the data stays. Without a pin, Docker could start the service on another node, where it has none."""
    result: Json = {"lines": [_kept_line(location.target.host, occupied, builder.backup.name)]}
    if location.moves and any(is_local(builder.storage, source) for source in occupied):
        result["pin"] = asdict(Switch(location.service, location.service, location.target, stops=True, pins=True))
    return result


def _has_started(backup: Backup) -> bool:
    """Whether a task has passed its health check. One that is starting gets some time.

    Docker shows a task as unhealthy after a pause, and ends one that really is.
    """
    for _attempt in attempts(STARTING_SECONDS):
        states = {health(task) for task in backup.tasks()}
        if states != {"starting"}:
            return bool(states)
    return False


def _kept_line(host: str, sources: Sequence[str], backup: str) -> str:
    return f"{host} already has data in {', '.join(sources)}, so backup {backup} is not restored over it."


def _read_target(builder: Builder, job: Job, location: Location, has_test: bool) -> Target:
    storage = builder.storage
    tasks = builder.backup.tasks()
    paths = {source: storage.peek(source) for source in job.sources}
    sizes = {}
    can_be_copied = job.method != FILES and not job.snapshot.database and not job.is_drill
    if can_be_copied:
        sizes = {source: files.size(path) for source, path in paths.items() if files.has_content(path)}
        # the next step brings their data back
        for source in Switcher(Switch(builder.backup.lock, location.service, location.target), 0).half_switched():
            if source in paths:
                sizes.setdefault(source, 0)
    no_room = ""
    try:
        files.check_space([(paths[source], size) for source, size in sizes.items()])
    except Failed:
        no_room = "the disk has no room for a copy of its data"
    shared = {source for source in (*job.sources, *location.local) if not is_local(storage, source)}
    lacking = [source for source in builder.backup.settings.sources if not any(within(source, stored) for stored in job.sources)]
    return Target(
        has_task=bool(tasks),
        is_healthy=can_be_copied and _has_started(builder.backup),
        sizes=sizes,
        shared=frozenset(shared.union(location.shared)),
        missing_volumes=frozenset(filter(storage.lacks_volume, job.sources)),
        lacking=tuple(lacking),
        other_user=storage.user_of(job.sources, stopping=location.service),
        no_room=no_room,
        has_test=has_test,
    )


def _opened(module: Any) -> tuple[RestorePlan, Builder]:
    plan = read_record(RestorePlan, module.params["plan"])
    backup = Backup.named(plan.job.backup, module.params["seconds"])
    return plan, Builder(backup, plan.job.purpose)


def prepare(module: Any) -> Json:
    """Download the snapshot, and create the new storage."""
    plan, builder = _opened(module)
    backup = builder.backup
    if plan.job.is_drill:
        with recording_failure(backup):
            check_repository(backup)
            return {"prepared": asdict(builder.prepare(plan.job)), "lines": []}
    Switcher(plan.switch, module.params["seconds"]).settle()
    prepared = builder.prepare(plan.job)
    lines = []
    if plan.job.method == INTO_COPY and backup.tasks():
        # the command can also write to a server outside of the task, which no copy protects
        lines.append(f"A dump of the earlier data is in {_save_current_dump(backup, 0)}.")
    return {"prepared": asdict(prepared), "lines": lines}


def _save_current_dump(backup: Backup, seconds: float) -> str:
    """Dump what the running service has now, and return the file. A new task gets `seconds` to answer."""
    path = f"{backup.folder}/{DUMP_FILE}.{time.strftime('replaced-%Y%m%dT%H%M%SZ', time.gmtime())}"
    reason = f"no task of service {backup.settings.service} runs here"
    for _attempt in attempts(seconds):
        for task in backup.tasks()[:1]:
            try:
                dump(backup, task, path)
            except Failed as error:
                Path(path).unlink(missing_ok=True)
                reason = str(error)
            else:
                return path
    raise Failed(f"the current data cannot be saved: {reason}")


def prove(module: Any) -> Json:
    """Load and test the new data. Returns the switch that puts it in place, if one is needed."""
    plan, builder = _opened(module)
    job = plan.job
    backup = builder.backup
    test_command = (module.params["test_command"] or backup.settings.test_command) if job.is_drill else ()
    if plan.needs_task:
        with recording_failure(backup) if job.is_drill else nullcontext():
            Loader(builder, job, module.params["wait_timeout"]).run(test_command)
    if job.is_drill:
        record_drill(backup)
        judged = ", and the test command has passed" if test_command else ""
        return {"is_restored": False, "lines": [f"The drill has restored snapshot {job.snapshot}{judged}. It has changed no data."]}
    sources = _changed_sources(builder, job, read_record(Prepared, module.params["prepared"]))
    lines = []
    if plan.keeps_data:
        occupied = [source for source in sources if files.has_content(builder.storage.reach(source))]
        if occupied:
            lines.append(_kept_line(plan.switch.target.host, occupied, backup.name))
            sources = [source for source in sources if source not in occupied]
        # the folders of one database belong together
        blocks_dump = job.method != FILES and not all(_has_only_logs(job, source) for source in occupied)
        if occupied and (blocks_dump or not sources):
            return _nothing_restored(module, plan, sources, lines)
    switch = replace(plan.switch, sources=tuple(sources))
    for warning in _unchanged_warnings(job, switch):
        module.warn(warning)
    builder.storage.check_unused(sources, stopping=switch.service)
    if plan.carries_settings and _carry_settings(builder, sources):
        lines.append("PostgreSQL keeps its settings and its pg_hba.conf.")
    elif plan.carries_settings and job.snapshot.database == "postgres":
        module.warn(DEFAULT_SETTINGS)
    _mark(builder, job, sources)
    if job.method == INTO_SERVICE and not switch.moves:
        return {"is_restored": True, "lines": lines}
    return {"is_restored": True, "lines": lines, "switch": asdict(switch)}


def _has_only_logs(job: Job, source: str) -> bool:
    return all(within(mount.target, "/var/log") for mount in job.mounts if within(mount.source, source))


def _nothing_restored(module: Any, plan: RestorePlan, empty: Sequence[str], lines: Sequence[str]) -> Json:
    """End a restore of site that has found data. A switch without sources only pins the service to it."""
    if empty:
        module.warn(
            f"service {plan.switch.service}: it starts without the dump, although {', '.join(empty)} is empty. "
            "If it lacks its data, run restore_volume."
        )
    result: Json = {"is_restored": False, "lines": lines}
    if plan.switch.moves:
        result["switch"] = asdict(replace(plan.switch, sources=()))
    return result


def _carry_settings(builder: Builder, sources: Sequence[str]) -> bool:
    carried = False
    for source in sources:
        carried |= carry_settings(builder.backup.programs, builder.storage.reach(source), builder.staging(source).ready)
    return carried


def _changed_sources(builder: Builder, job: Job, prepared: Prepared) -> list[str]:
    """List the sources with new data. A folder to which the load has not written stays as it is."""
    if job.method == FILES:
        return list(job.sources)
    sources = []
    for source, before, after in zip(job.sources, prepared.fingerprints, builder.fingerprints(job)):
        if before != after:
            sources.append(source)
    if not sources and job.snapshot.database:
        raise Failed(f"the database keeps its files outside of {', '.join(job.sources)}. Mount a volume at its data folder")
    return sources


def _unchanged_warnings(job: Job, switch: Switch) -> list[str]:
    unchanged = ", ".join(source for source in job.sources if source not in switch.sources)
    if job.method == FILES or not unchanged:
        return []
    if not switch.sources:
        return [f"restore_command has not written to {unchanged}. Unless it writes to another server, the service lacks the data."]
    if switch.moves:
        return [f"The dump has nothing for {unchanged}, and these files do not follow service {switch.service}. Restore their backup next."]
    return []


def _mark(builder: Builder, job: Job, sources: Sequence[str]) -> None:
    """Give the new data the origin of the snapshot, and a new generation."""
    folders = [builder.staging(source).ready for source in job.sources]
    # folders of the same data keep their own origins, by which other backups and doctor know them
    is_other_data = job.method in (INTO_EMPTY, INTO_COPY) and lineage_of(builder.backup, folders).origin != job.snapshot.origin
    generation = str(int(time.time()))
    for source in sources:
        folder = builder.staging(source).ready
        files.write_mark(folder, files.GENERATION, generation)
        if is_other_data:
            files.write_mark(folder, files.ORIGIN, job.snapshot.origin)
        # so that the downtime does not wait for the disk
        builder.backup.programs.run("sync", "--file-system", builder.staging(source).folder)


def finish(module: Any) -> Json:
    """Record the restore. A service without storage of its own loads its dump only now."""
    plan, builder = _opened(module)
    snapshot = plan.job.snapshot
    lines = [f"Snapshot {snapshot} is restored on {plan.switch.target.host}."]
    if plan.job.method == INTO_SERVICE:
        lines.append(_load_into_service(builder, plan.job, module.params["wait_timeout"]))
    if plan.switch.moves and plan.switch.source.host:
        lines.append(f"The old data stays on {plan.switch.source.host}.")
    if plan.newer_snapshot:
        command = f"systemctl start {unit(builder.backup.name, 'service')}"
        module.warn(
            f"Until the next backup, a restore without an ID takes snapshot {plan.newer_snapshot}, also after the loss of this node. "
            f"When you have checked the data, run `{command}` on {plan.switch.target.host}."
        )
    try:
        _record(builder, plan.job)
    except (Failed, OSError) as error:
        module.warn(f"The data is restored, but doctor does not know it: {error}.")
    return {"lines": lines}


def _load_into_service(builder: Builder, job: Job, wait_seconds: float) -> str:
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
    return earlier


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
    plan, builder = _opened(module)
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
    "prove": prove,
    "finish": finish,
    "clean": clean,
}


def run_module(module: Any) -> None:
    """Run the requested step."""
    step = STEPS[module.params["step"]]
    request = read_record(RestoreRequest, module.params["request"])
    run_step(module, step, reads=step in (check_lost_node, make_plan), subject=f"backup {request.backup}")


def options() -> Json:
    """Return the argument spec of the module."""
    return {
        **step_options(list(STEPS)),
        "request": {"type": "dict", "required": True},
        "location": {"type": "dict"},
        "plan": {"type": "dict"},
        "prepared": {"type": "dict"},
        "test_command": {"type": "list", "elements": "str", "default": []},
        "wait_timeout": {"type": "int", "default": 300},
    }
