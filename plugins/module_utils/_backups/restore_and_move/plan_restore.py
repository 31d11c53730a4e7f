# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides how a snapshot is restored, and words the plan."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..restic.job import FILES, INTO_COPY, INTO_EMPTY, INTO_SERVICE, Job
from ..restic.model import Failed, Settings
from ..restic.mounts import within
from .model import NO_SINGLE_NODE, UNCHANGED, Cause, Layer, Location, RestorePlan, RestoreRequest, Switch

DEFAULT_SETTINGS = (
    "A dump lacks the settings in the data folder of PostgreSQL. "
    "If you have edited pg_hba.conf or postgresql.conf there, or used ALTER SYSTEM, repeat that."
)
WHOLE = "whole"
"""A dump of all databases, or files of one moment."""
UNPAUSED = "unpaused"
"""Files that were saved while they changed. Any dump is the better copy of a database."""
PART = "part"


@dataclass(frozen=True)
class Target:
    """What the node that gets the data knows.

    `sizes` has the bytes of each source that has data. `other_user` says which other container uses
    one, and `no_room` why a copy of them does not fit. `lacking` are not in the snapshot.
    """

    has_task: bool = False
    is_healthy: bool = False
    sizes: Mapping[str, int] = field(default_factory=dict)
    shared: frozenset[str] = frozenset()
    missing_volumes: frozenset[str] = frozenset()
    lacking: tuple[str, ...] = ()
    other_user: str = ""
    no_room: str = ""
    has_test: bool = False


def plan_restore(request: RestoreRequest, location: Location, job: Job, target: Target) -> RestorePlan:
    """Plan a restore or a drill. In `job`, a dump still goes into empty storage. Raises Failed."""
    needs_task = job.method != FILES or (job.is_drill and target.has_test)
    if needs_task and not location.exists:
        missing = f"the swarm has no service {location.service}" if location.service else "it has no `service`"
        raise Failed(f"a dump and a test command need the image of the service, and {missing}. Create the service with site first")
    warnings = [f"Snapshot {job.snapshot.short_id} lacks {source}." for source in target.lacking]
    if job.snapshot.is_incomplete:
        warnings.append(f"Snapshot {job.snapshot.short_id} lacks files that restic could not read.")
    if job.is_drill:
        user = _blocking_user(job, location, target)
        if user:
            warnings.append(f"A restore is refused while {user}. Stop it first then.")
        switch = Switch(location.service or job.backup, location.service, location.target)
        lines = (f"Check the repository, and restore snapshot {job.snapshot} beside the data on {location.target.host}, as a drill.",)
        after_failure = "The drill has failed. It has changed no data."
        return RestorePlan(job, switch, needs_task=needs_task, lines=lines, warnings=tuple(warnings), after_failure=after_failure)
    if job.method != FILES:
        job = _with_method(job, request, location, target)
    impacts = []
    if job.method == INTO_SERVICE:
        reason = _obstacle(job, location, target)
        impacts.append(f"Service {location.service} loads the dump while clients can reach it: {reason}.")
        job = replace(job, parts=())
    impacts += _only_this_dump(request, location, job, target)
    switch = plan_switch(job, location, target, Cause(job.purpose, job.backup, job.snapshot.short_id, location.target.host))
    if switch.moves and location.source.host and not location.source.is_ready:
        warnings.append(f"{location.source.host} is down for the swarm. Make sure that it is off, so that no client writes to its data.")
    impacts += _left_behind(request, location, target, switch)
    carries_settings = job.method == INTO_EMPTY and not (location.moves or location.awaits_restore or request.empty)
    if job.snapshot.database == "postgres" and not carries_settings:
        impacts.append(DEFAULT_SETTINGS)
    return RestorePlan(
        job=job,
        carries_settings=carries_settings,
        switch=switch,
        keeps_data=request.keeps_data,
        creates_volumes=any(mount.has_options and mount.source in target.missing_volumes for mount in location.mounts),
        needs_task=job.method in (INTO_EMPTY, INTO_COPY),
        loads_into_service=job.method == INTO_SERVICE,
        lines=(*_lines(job, location, switch), *impacts),
        warnings=tuple(warnings),
        after_failure=_after_failure(request, job, location),
    )


def _only_this_dump(request: RestoreRequest, location: Location, job: Job, target: Target) -> list[str]:
    """Say if the service gets less than all its data."""
    if request.keeps_data and request.other_backups:
        names = ", ".join(request.other_backups)
        return [
            f"Service {location.service} starts without backup {names}, which has no restore_on_create. Restore it if it has other data."
        ]
    if job.method != INTO_EMPTY or job.snapshot.database:
        return []
    impacts = []
    if target.sizes and not (location.moves or location.is_stopped or request.empty):
        impacts.append(f"Service {location.service} does not run, so its data is set aside. It will have only what the dump has.")
    if request.other_dumps:
        impacts.append(
            f"The dump goes into empty storage, so service {location.service} will lack the data of backup "
            f"{', '.join(request.other_dumps)}. Restore that next, without restore_volume_empty."
        )
    return impacts


def _obstacle(job: Job, location: Location, target: Target) -> str:
    """Say why a command of the user cannot load its dump into a copy of the data, "" if it can."""
    if not job.parts:
        return "it has no volume or folder for the data"
    if not location.is_movable:
        return "it is global, or runs on several nodes"
    return target.other_user or _remote_user(job, location, target) or target.no_room


def _with_method(job: Job, request: RestoreRequest, location: Location, target: Target) -> Job:
    """Choose the storage into which a dump is loaded. Raises Failed."""
    has_everything = bool(job.snapshot.database) or request.empty or (location.awaits_restore and not target.sizes)
    if has_everything and not job.parts:
        raise Failed(f"service {location.service} has no volume or folder for the data. Add a mount, and run site")
    if has_everything:
        return job
    if not job.parts or (target.has_task and _obstacle(job, location, target)):
        return replace(job, method=INTO_SERVICE)
    is_own_data = location.awaits_restore or not location.moves
    has_usable_data = bool(target.sizes) and is_own_data and (target.is_healthy or location.is_stopped)
    if not has_usable_data:
        return job
    parts = []
    for part in job.parts:
        is_copied = part.is_copied or part.source in target.sizes or not location.awaits_restore
        parts.append(replace(part, is_copied=is_copied, size=target.sizes.get(part.source, 0)))
    return replace(job, method=INTO_COPY, parts=tuple(parts))


def plan_switch(job: Job, location: Location, target: Target, cause: Cause) -> Switch:
    """Plan how the sources of a job get their new data. Raises Failed."""
    switch = _switch(job, location, target)
    switch = replace(switch, cause=replace(cause, was_running=location.is_running and switch.stops))
    is_all_shared = switch.is_shared and target.shared.issuperset(job.sources)
    if location.is_any_node and (switch.pins or not is_all_shared):
        raise Failed(NO_SINGLE_NODE)
    _check_users(job, location, target, switch)
    return switch


def _switch(job: Job, location: Location, target: Target) -> Switch:
    shared = target.shared.intersection(job.sources)
    is_all_shared = bool(shared) and shared == set(job.sources)
    has_local_data = bool(set(location.local) - target.shared)
    # the tasks of any other service could come back on nodes without their data
    can_stop = location.is_movable or location.is_global or (is_all_shared and not has_local_data)
    if location.exists:
        pins = location.is_movable and (has_local_data or not is_all_shared or location.is_pinned)
    else:
        pins = bool(location.service) and not is_all_shared
    return Switch(
        name=location.service or job.backup,
        service=location.service,
        target=location.target,
        source=location.source,
        sources=job.sources,
        stops=location.exists and can_stop,
        pins=pins,
        moves=location.moves and pins,
        is_shared=bool(shared),
        is_partial=job.method == INTO_COPY,
        after=location.last_stamp,
    )


def _remote_user(job: Job, location: Location, target: Target) -> str:
    for source in sorted(target.shared.intersection(job.sources)):
        for use in location.other_uses:
            if within(use.source, source):
                return f"service {use.service} uses the shared {source} on {use.host}"
    return ""


def _blocking_user(job: Job, location: Location, target: Target) -> str:
    # which mounts a dump changes is known only after the load
    return _remote_user(job, location, target) or (target.other_user if job.method == FILES else "")


def _check_users(job: Job, location: Location, target: Target, switch: Switch) -> None:
    """Raises Failed if something would use the data during the switch."""
    if job.method == INTO_SERVICE:
        return
    user = _blocking_user(job, location, target)
    if user:
        raise Failed(f"{user}. Stop it first. {UNCHANGED}")
    if switch.stops or not location.exists:
        return
    if location.awaits_restore:
        raise Failed(f"service {location.service} has several replicas, and only one node would have the data. Set `pinned: true`")
    if target.has_task or (switch.is_shared and not location.is_stopped):
        fix = "Scale it to 0" if switch.is_shared or job.method != FILES else f"Drain {location.target.host}"
        raise Failed(f"service {location.service} runs on several nodes with local data. {fix} first. {UNCHANGED}")


def _left_behind(request: RestoreRequest, location: Location, target: Target, switch: Switch) -> list[str]:
    """Name the data that does not follow the service. Raises Failed if a move could still take it along."""
    left = []
    for source in location.local:
        is_restored = any(within(source, restored) or within(restored, source) for restored in switch.sources)
        if not is_restored and source not in target.shared:
            left.append(source)
    if not left or not switch.moves or location.awaits_restore:
        return []
    loss = f"{location.service} would start on {location.target.host} without the files of {', '.join(left)}"
    if location.source.is_ready and not request.leave_data:
        raise Failed(f"service {loss}. Run move_volume first, or accept this with -e restore_volume_leave_data=true. {UNCHANGED}")
    return [f"Service {loss}. Restore their backup next."]


def _lines(job: Job, location: Location, switch: Switch) -> Iterator[str]:
    sources = ", ".join(job.sources)
    service = f"service {location.service}"
    yield f"Download snapshot {job.snapshot} to {location.target.host}."
    if job.method == INTO_SERVICE:
        if switch.moves:
            yield f"Stop {service}, and start it pinned to {location.target.host}."
        yield f"Save the current dump, and load the snapshot in the running task of {service}."
        return
    if job.method == INTO_EMPTY:
        yield f"Load it into empty storage, in a temporary task of {service} that no client reaches."
    if job.method == INTO_COPY:
        copy = "Copy" if location.is_stopped else f"Pause {service} to copy"
        yield f"{copy} {sources}. Load the dump into the copy, in a temporary task that no client reaches."
    if job.method != FILES and len(job.sources) > 1:
        sources = f"those of {sources} that the load has changed"
    if location.awaits_restore or not switch.stops:
        yield f"Put the result in place of {sources}."
        return
    place = f" pinned to {location.target.host}" if switch.pins else " again"
    yield f"Stop {service}, replace {sources}, and start it{place}."
    yield "What clients write until this stop is only in the old data, which is kept."


def _after_failure(request: RestoreRequest, job: Job, location: Location) -> str:
    if location.awaits_restore:
        return f"Service {location.service} has not started. Run restore_volume with another snapshot, and then site."
    text = "Nothing was restored."
    if location.source.host:
        state = "still stopped" if location.is_stopped else "as it was"
        text += f" Service {location.service} is {state}, with its data on {location.source.host}."
    if job.method == INTO_COPY and not request.other_dumps:
        text += " To load the dump into empty storage in place of a copy, add -e restore_volume_empty=true."
    return text


def layer_of(service_id: str, job: Job, settings: Settings, time: float) -> Layer:
    """Describe what a job restores."""
    if job.method == FILES:
        return Layer(service_id, WHOLE if settings.pause else UNPAUSED, time)
    if job.snapshot.database:
        return Layer(service_id, WHOLE, time)
    # a command can have a password
    return Layer(service_id, PART, time, hashlib.sha256(repr((service_id, settings.command)).encode()).hexdigest()[:16])


def _outranks(earlier: Layer, new: Layer) -> bool:
    if new.kind == UNPAUSED and earlier.kind != UNPAUSED:
        return True
    has_same_data = earlier.kind == WHOLE or (earlier.kind, earlier.command_digest) == (new.kind, new.command_digest)
    return has_same_data and earlier.time >= new.time


@dataclass(frozen=True)
class Layers:
    """The switches that have already restored data for this first start.

    Several backups of one service add up. Of two whole copies of the same data, the newer one counts. The dump of a user's command can be
    a part, such as one database, so it is loaded on top of what the others have restored.
    Data that no backup has put there is never replaced.
    """

    switches: Sequence[Switch] = ()

    @property
    def backups(self) -> set[str]:
        return {switch.cause.backup for switch in self.switches}

    def of(self, source: str) -> list[Switch]:
        """List the switches that have written to a source."""
        return [switch for switch in self.switches if any(within(source, own) or within(own, source) for own in switch.sources)]

    def better_backup(self, source: str, new: Layer) -> str:
        """Name the backup that has restored a better copy of all of a source, "" if none has."""
        for switch in self.switches:
            if any(within(source, own) for own in switch.sources) and _outranks(switch.layer, new):
                return switch.cause.backup
        return ""

    def is_base(self, source: str, new: Layer, databases: Collection[str]) -> bool:
        """Return whether the dump of a command must be loaded into a copy of this source."""
        for switch in self.of(source):
            is_torn = switch.layer.kind == UNPAUSED and source in databases
            if not is_torn and switch.layer.command_digest != new.command_digest:
                return True
        return False
