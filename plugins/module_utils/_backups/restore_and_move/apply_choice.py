# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The first steps of a restore: they choose the snapshot, and read what the plan needs."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import asdict, replace
from typing import Any

from ..._base.core.table import Json
from ..._base.core.waiting import look_until
from ..restic import apply_files as files
from ..restic.apply_backup import lineage_of
from ..restic.apply_build import Builder
from ..restic.apply_load import health
from ..restic.apply_programs import POLL_SECONDS, Programs
from ..restic.apply_state import Backup
from ..restic.job import FILES, Job, Part
from ..restic.model import Failed
from ..restic.mounts import within
from ..restic.read_repository import choose_for
from ..restic.read_task import ON_ANONYMOUS_VOLUME, anonymous_database
from ..restic.records import read_record
from ..restic.snapshots import LATEST, NO_SNAPSHOT
from ..schedules.apply import REPOSITORY_SECONDS
from .apply_history import read_history
from .apply_node import check_bind_sources, is_local
from .apply_switch import Switcher
from .history import kept_entries
from .model import UNCHANGED, Layer, Location, RestorePlan, RestoreRequest, Switch
from .plan_restore import Layers, Target, layer_of, plan_restore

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
    layers = read_layers(location.service, location.service_id if location.awaits_restore else "")
    kept = _earlier_data(builder, location, layers) if request.keeps_data else {}
    if kept:
        return kept
    try:
        choice = choose_for(backup, snapshots, request.snapshot)
    except Failed as error:
        if request.keeps_data:
            raise Failed(f"{error}. Service {location.service} has not started. Run restore_volume with an ID, and then site") from None
        raise
    snapshot = choice.snapshot
    job = builder.job(snapshot, location.mounts)
    has_test = bool(module.params["test_command"] or backup.settings.test_command)
    target = read_target(builder, job, location, has_test)
    layer = Layer()
    if location.awaits_restore and not job.is_drill:
        # no other backup replaces a snapshot that the user has chosen
        layer = layer_of(location.service_id, job, backup.settings, snapshot.time if request.snapshot == LATEST else time.time())
        outranked = outranked_line(job, _main_sources(job, location), layers, layer) if request.keeps_data else ""
        if outranked:
            return {"lines": [outranked]}
        target = replace(target, sizes=_base_sizes(builder, job, location, layers, layer))
    _check_anonymous(module, backup, job)
    plan = plan_restore(request, location, job, target)
    plan = replace(plan, switch=replace(plan.switch, layer=layer), newer_snapshot=choice.newer, warnings=(*choice.warnings, *plan.warnings))
    return _checked(module, builder, location, plan)


def _checked(module: Any, builder: Builder, location: Location, plan: RestorePlan) -> Json:
    if plan.switch.pins:
        check_bind_sources(location.service, location.bind_sources, plan.job.sources if plan.job.method == FILES else ())
    if module.check_mode:
        # a real run first removes what an interrupted one has left
        builder.check_room(plan.job)
    for warning in plan.warnings:
        module.warn(warning)
    return {"plan": asdict(plan), "lines": plan.lines}


def _check_anonymous(module: Any, backup: Backup, job: Job) -> None:
    """Raises Failed if the restore would end a task whose database is on an anonymous volume."""
    path = next(filter(None, map(anonymous_database, backup.tasks())), "")
    if not path:
        return
    reason = ON_ANONYMOUS_VOLUME.format(service=backup.settings.service, folder=path)
    targets = [mount.target for mount in job.mounts if mount.source in job.sources]
    if job.snapshot.database or any(within(path, target) for target in targets):
        raise Failed(f"{reason}. {UNCHANGED}")
    module.warn(f"{reason}.")


def read_layers(service: str, service_id: str) -> Layers:
    """Read what this host has restored for the first start of a service."""
    if not service_id:
        return Layers()
    last_of_backups = {entry.switch.cause.backup: entry.switch for entry in kept_entries(read_history(service))}
    return Layers([switch for switch in last_of_backups.values() if switch.layer.service_id == service_id])


def foreign_sources(builder: Builder, sources: Sequence[str], layers: Layers) -> list[str]:
    """List the sources with data that no restore for this first start has put there."""
    return [source for source in sources if not layers.of(source) and files.has_content(builder.storage.reach(source))]


def outranked_line(job: Job, sources: Sequence[str], layers: Layers, layer: Layer) -> str:
    """Say that other backups have restored better copies of all these sources, "" if they have not."""
    better = {layers.better_backup(source, layer) for source in sources}
    if not better or "" in better:
        return ""
    return (
        f"Backup {job.backup} is not needed for {', '.join(sources)}: backup {', '.join(sorted(better))} has a newer or a consistent copy."
    )


def _main_sources(job: Job, location: Location) -> Sequence[str]:
    databases = [source for source in job.sources if source in location.databases]
    return databases if databases and job.method != FILES else job.sources


def _base_sizes(builder: Builder, job: Job, location: Location, layers: Layers, layer: Layer) -> dict[str, int]:
    """Measure the restored data on top of which a command loads its dump."""
    bases = [source for source in job.sources if layer.command_digest and layers.is_base(source, layer, location.databases)]
    return {source: files.size(builder.storage.peek(source)) for source in bases}


def _earlier_data(builder: Builder, location: Location, layers: Layers) -> Json:
    """Return the result for data that leaves nothing to restore, else {}. `validate` decides the other cases."""
    sources = builder.backup.settings.sources
    if not sources:
        sources = builder.data_sources([mount for mount in location.mounts if not mount.is_for_settings])
    try:
        paths = {source: builder.storage.reach(source) for source in sources}
        if builder.backup.name in layers.backups and any(map(files.has_content, paths.values())):
            # the run that has restored it can have ended before it removed its download
            job = Job(builder.backup.name, builder.purpose, FILES, NO_SNAPSHOT, tuple(map(Part, sources)), location.mounts)
            cleanup = RestorePlan(job, Switch(builder.backup.lock, location.service, location.target))
            return {"lines": [f"Backup {builder.backup.name} is already restored."], "cleanup": asdict(cleanup)}
        occupied = foreign_sources(builder, sources, layers)
        restored = builder.backup.status().restored
        has_restored_data = restored and lineage_of(builder.backup, list(paths.values())).generation >= restored
    finally:
        builder.storage.release()
    if occupied and (has_restored_data or len(occupied) == len(sources)):
        return _kept_data(builder, location, occupied)
    return {}


def _kept_data(builder: Builder, location: Location, occupied: Sequence[str]) -> Json:
    """Say that the data stays. Without a pin, Docker could start the service on another node, where it has none."""
    result: Json = {"lines": [kept_line(location.target.host, occupied, builder.backup.name)]}
    if location.moves and any(is_local(builder.storage, source) for source in occupied):
        result["pin"] = asdict(Switch(location.service, location.service, location.target, stops=True, pins=True))
    return result


def _has_started(backup: Backup) -> bool:
    """Return whether a task has passed its health check. One that is starting gets some time.

    Docker shows a task as unhealthy after a pause, and ends one that really is.
    """

    def read_states() -> set[str]:
        return {health(task) for task in backup.tasks()}

    states = look_until(read_states, lambda states: states != {"starting"}, STARTING_SECONDS, POLL_SECONDS)
    return bool(states) and states != {"starting"}


def kept_line(host: str, sources: Sequence[str], backup: str) -> str:
    """Say that a host keeps its data."""
    return f"{host} already has data in {', '.join(sources)}, so backup {backup} is not restored over it."


def read_target(builder: Builder, job: Job, location: Location, has_test: bool) -> Target:
    """Read what this host knows about the sources of a job."""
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
    lacking = []
    for source in builder.backup.settings.sources:
        if not any(within(source, stored) for stored in job.sources):
            lacking.append(source)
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
