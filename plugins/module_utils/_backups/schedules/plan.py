# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the timers of the backups of one host."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.errors import at
from ..._base.core.plan import Plan, Problem, Step
from ..._services.spec.local_data import Storage, local_data
from ..restic.model import Settings
from .model import PROGRAM, RequestedBackup, unit


@dataclass(frozen=True)
class Timers:
    """The backups of a host, by name. `complete` are those whose files and timers are as requested.

    `bad_schedules` has the error of systemd for each schedule that it refuses. `filesystems` has the
    type of each mount point. `warnings` and `faults` are about the data that the backups have seen.
    """

    settings: Mapping[str, Settings]
    complete: frozenset[str] = frozenset()
    restic: bool = True
    bad_schedules: Mapping[str, str] = field(default_factory=dict)
    filesystems: Mapping[str, str] = field(default_factory=dict)
    lacks_epel: bool = False
    warnings: Sequence[str] = ()
    faults: Sequence[Problem] = ()


@dataclass(frozen=True)
class SetTimer:
    """Write the files of a backup and start its timers, or remove them."""

    backup: RequestedBackup

    def __str__(self) -> str:
        timer = unit(self.backup.name, "timer")
        if not self.backup.is_present:
            return f"systemctl disable --now {timer}; remove its files"
        if self.backup.settings.restore_only:
            return f"restic cat config; write {PROGRAM} and the settings"
        return f"restic cat config || restic init; write {PROGRAM}, the settings and the units; systemctl enable --now {timer}"


def plan_backups(requested: Sequence[RequestedBackup], current: Timers) -> Plan[Timers]:
    """Plan the requested backups. Others stay as they are."""
    present = [backup for backup in requested if backup.is_present]
    steps = []
    if present and not current.restic:
        impact = "it needs the package epel-release, which this host does not seem to have" if current.lacks_epel else ""
        steps.append(Step("install", "package restic", "install restic", "the role installs the package", impact))
    settings = dict(current.settings)
    for backup in requested:
        is_as_requested = backup.name in current.complete and settings.get(backup.name) == backup.settings
        if backup.is_present and not is_as_requested:
            steps.append(_install_step(backup, "update" if backup.name in settings else "create"))
            settings[backup.name] = backup.settings
        elif not backup.is_present and backup.name in settings:
            item = f"backup {backup.name}"
            steps.append(Step("remove", item, f"remove {item}", SetTimer(backup), "its snapshots stay in the repository"))
            del settings[backup.name]
    after = replace(current, settings=settings, complete=frozenset(backup.name for backup in present), restic=True)
    problems = list(_problems(present, current))
    faults = list(current.faults)
    for backup in present:
        if not backup.may_be_local and _is_on_own_disk(backup.settings.repository, current.filesystems):
            is_old = backup.name in current.settings and current.settings[backup.name].repository == backup.settings.repository
            (faults if is_old else problems).append(_own_disk(backup))
    return Plan(current, after, tuple(steps), tuple(problems), tuple(_warnings(requested, current)), faults=tuple(faults))


def _install_step(backup: RequestedBackup, action: str) -> Step:
    settings = backup.settings
    description = f"{action} backup {backup.name}, with the schedule {settings.schedule}"
    impact = f"service {settings.service} does not answer during each backup" if settings.pause else ""
    if settings.restore_only:
        description = f"{action} backup {backup.name}, only for restores"
        impact = "this swarm makes no snapshots of it"
    if settings.test_schedule:
        description += f" and a drill at {settings.test_schedule}"
    return Step(action, f"backup {backup.name}", description, SetTimer(backup), impact)


def _problems(present: Sequence[RequestedBackup], current: Timers) -> Iterator[Problem]:
    fix = "Use a calendar event of systemd.time(7), such as '03:00' or 'Sun 05:00'"
    for backup in present:
        for option, schedule in (("schedule", backup.settings.schedule), ("test_schedule", backup.settings.test_schedule)):
            if schedule in current.bad_schedules:
                yield Problem(at(backup.where, option), current.bad_schedules[schedule], fix)


def _own_disk(backup: RequestedBackup) -> Problem:
    reason = f"its repository {backup.settings.repository} is on the disk of this host, so no other node can restore from it"
    fix = "Mount shared storage there, or use a location such as sftp:HOST:/PATH. To accept this, set `local_repository: true`"
    return Problem(f"backup {backup.name}", reason, fix)


def _warnings(requested: Sequence[RequestedBackup], current: Timers) -> Iterator[str]:
    for name in sorted(current.settings.keys() - {backup.name for backup in requested}):
        left = "its credentials are on this host" if current.settings[name].restore_only else "its timer runs"
        yield f"backup {name}: {left}, but it is not in swarm_backups. To remove it, list it with `state: absent`."
    yield from current.warnings


def _is_on_own_disk(repository: str, filesystems: Mapping[str, str]) -> bool:
    spec = {"TaskTemplate": {"ContainerSpec": {"Mounts": [{"Type": "bind", "Source": repository}]}}}
    return repository.startswith("/") and bool(local_data(spec, Storage(filesystems=filesystems)))
