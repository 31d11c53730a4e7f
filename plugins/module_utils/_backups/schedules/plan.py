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
from ..restic.refusals import WRONG_KEY_FIX
from .model import PROGRAM, RequestedBackup, unit


@dataclass(frozen=True)
class Timers:
    """The backups of a host, by name. `complete` are those whose files and timers are as requested.

    `bad_schedules` has the error of systemd for each schedule that it refuses. `filesystems` has the
    type of each mount point. `warnings` are about the data that the backups have seen. `refused_keys` has the
    answer of the S3 server for each backup whose new key it refuses.
    """

    settings: Mapping[str, Settings]
    complete: frozenset[str] = frozenset()
    restic: bool = True
    bad_schedules: Mapping[str, str] = field(default_factory=dict)
    filesystems: Mapping[str, str] = field(default_factory=dict)
    lacks_epel: bool = False
    warnings: tuple[str, ...] = ()
    refused_keys: Mapping[str, str] = field(default_factory=dict)
    is_in_swarm: bool = False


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
        steps.append(Step("install", "package restic", "install restic", "the role installs the package"))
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
    return Plan(current, after, tuple(steps), tuple(_problems(present, current)), tuple(_warnings(requested, current)))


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
        # in a swarm, the server can be a service that gets the new key earlier in this run
        if backup.name in current.refused_keys and not current.is_in_swarm:
            yield Problem(at(backup.where, "env"), f"the S3 server refuses the key: {current.refused_keys[backup.name]}", WRONG_KEY_FIX)


def _warnings(requested: Sequence[RequestedBackup], current: Timers) -> Iterator[str]:
    for name in sorted(current.settings.keys() - {backup.name for backup in requested}):
        left = "its credentials are on this host" if current.settings[name].restore_only else "its timer runs"
        yield f"backup {name}: {left}, but it is not in swarm_backups. To remove it, list it with `state: absent`."
    present = [backup.settings for backup in requested if backup.is_present]
    if present and not current.restic and current.lacks_epel:
        yield "swarm_backups: restic comes from EPEL, which this host does not seem to have. Install epel-release, or restic itself, first."
    for settings in present:
        if _is_on_own_disk(settings.repository, current.filesystems):
            yield (
                f"backup {settings.name}: its repository {settings.repository} is on the disk of this host. "
                "It is lost with the host, and other nodes cannot restore from it. "
                "Mount shared storage there, or use a location such as sftp:HOST:/PATH."
            )
        if settings.name in current.refused_keys and current.is_in_swarm:
            yield (
                f"backup {settings.name}: the S3 server refuses the key: {current.refused_keys[settings.name]}. "
                f"{WRONG_KEY_FIX}. The run fails at this backup, unless it gives the key to the server first."
            )
    yield from current.warnings


def _is_on_own_disk(repository: str, filesystems: Mapping[str, str]) -> bool:
    spec = {"TaskTemplate": {"ContainerSpec": {"Mounts": [{"Type": "bind", "Source": repository}]}}}
    return repository.startswith("/") and bool(local_data(spec, Storage(filesystems=filesystems)))
