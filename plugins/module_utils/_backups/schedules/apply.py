# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installs and removes the timers of the backups of this host."""

from __future__ import annotations

import shutil
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command, Commands, RemoveFile, RemoveFolder, WriteFile
from ..._base.core.errors import SwarmError, sentence
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.table import Document, Json
from ..._base.core.work import Reconciliation
from ..._base.system.host import Host
from ..._base.system.program_copy import lasting_python, outdated_files, remove_old_copies, sources_of
from ..._services.local_data.read_filesystems import filesystems
from ..restic import apply_state as state
from ..restic import apply_timer
from ..restic.apply_programs import next_run
from ..restic.apply_state import Backup
from ..restic.model import URLS, Failed, Settings, TimedOut, ssh_destination
from ..restic.read_task import swarm_id
from ..restic.refusals import NoBucket, Refused, WrongKey
from ..restic.snapshots import COPY_ENDED_SECONDS, Snapshot, histories
from .model import BACKUP, BACKUPS, DRILL, LAUNCHER, PACKAGE, PROGRAM, UNITS, RequestedBackup, parse_backups, schedules, unit, unit_files
from .plan import SetTimer, Timers, plan_backups
from .read_health import read_health
from .report import SECOND_WRITER, SECOND_WRITER_FIX

RELOAD = Command(("systemctl", "daemon-reload"))
REPOSITORY_SECONDS = 120
CONFIG_SECONDS = 45
"""Since 0.17, restic tries a repository that is down again and again."""
OWN_SERVER = "If a new service of this swarm is its server, set `restore_on_create: false`"
"""Without this value, site opens the repository before it creates the services."""


@contextmanager
def reported(where: str) -> Iterator[None]:
    """Turn the errors of the program of the timers, and those of files, into errors of a module."""
    try:
        yield
    except (Failed, OSError) as error:
        raise SwarmError(f"{where}: {sentence(str(error), capital=False)}") from None


def program_files() -> dict[str, str]:
    """Return the source of the program of the timers, by its path on the host.

    The launcher comes last: until it is replaced, a timer runs the flat files of 1.5.0, which have other paths.
    """
    files = {f"{PACKAGE}/__init__.py": "# Managed by meshwork.swarm\n"}
    files.update(sources_of(apply_timer.__name__, PACKAGE))
    files[PROGRAM] = LAUNCHER
    return files


class BackupsWork(Reconciliation[Timers]):
    """The requested backups."""

    def __init__(self, module: Any) -> None:
        self.requested = parse_backups(module.params["backups"])
        self._module = module
        self._host = Host(timeout=180)
        self._health: tuple[list[Problem], list[str]] | None = None

    def read(self) -> Timers:
        with reported("swarm_backups"):
            installed = {path.stem: Backup.named(path.stem).settings for path in sorted(Path(state.SETTINGS).glob("*.json"))}
        complete = set()
        bad_schedules = {}
        if self._health is None:
            present = [backup for backup in self.requested if backup.is_present]
            self._health = judge_health(present, installed, self._module.params["is_preview"])
        for backup in self.requested:
            if not backup.is_present:
                continue
            if installed.get(backup.name) == backup.settings and self._is_complete(backup.settings):
                complete.add(backup.name)
                continue
            for schedule in schedules(backup.settings).values():
                try:
                    next_run(schedule)
                except Failed as error:
                    bad_schedules[schedule] = str(error)
        has_restic = self._host.has("restic")
        faults, warnings = self._health
        return Timers(installed, frozenset(complete), has_restic, bad_schedules, filesystems(), _lacks_epel(), warnings, faults)

    def _outdated_files(self, settings: Settings) -> list[WriteFile]:
        files = {**program_files(), **unit_files(settings, lasting_python())}
        return outdated_files(self._host, files)

    def _is_complete(self, settings: Settings) -> bool:
        is_private = not Path(state.SETTINGS, f"{settings.name}.json").stat().st_mode & 0o077
        with reported(f"backup {settings.name}"):
            has_status = bool(Backup(settings).status().next_run)
        if not is_private or not has_status or self._outdated_files(settings):
            return False
        timers = [unit(settings.name, "timer", work) for work in schedules(settings)]
        if not timers:
            return True
        shown = self._host.run(Command(("systemctl", "show", "--property=ActiveState,UnitFileState", *timers)))
        return set(shown.output.split()) == {"ActiveState=active", "UnitFileState=enabled"}

    def plan(self, found: Timers) -> Plan[Timers]:
        return plan_backups(self.requested, found)

    def apply(self, step: Step) -> None:
        if not isinstance(step.call, SetTimer):
            raise SwarmError("restic is not installed on this host. Install it, or use the role volume_backups.")
        with reported(step.item):
            if step.call.backup.is_present:
                self._install(step.call.backup.settings)
            else:
                self._remove(step.call.backup.name)

    def _install(self, settings: Settings) -> None:
        """Install a backup. The settings come last, so an interrupted run has the same step again."""
        open_repository(settings)
        snapshots = begin_status(settings)
        if settings.restore_only and not snapshots:
            name = settings.restore_from or settings.name
            raise Failed(f"it only restores, and its repository has no snapshot of {name}. Give the saved name in restore_from")
        for work in (BACKUP, DRILL):
            if work not in schedules(settings):
                self._remove_units(settings.name, work)
        timers = [unit(settings.name, "timer", work) for work in schedules(settings)]
        start = [Command(("systemctl", verb, *timers)) for verb in ("enable", "restart") if timers]
        self._host.do(Commands((*self._outdated_files(settings), RELOAD, *start)))
        remove_old_copies(self._host, PACKAGE, program_files(), PROGRAM)
        state.store(f"{state.SETTINGS}/{settings.name}.json", settings)
        self._health = None
        for warning in repository_warnings(settings, snapshots):
            self._module.warn(warning)

    def _remove_units(self, name: str, work: str) -> None:
        service = unit(name, "service", work)
        for file, words in ((unit(name, "timer", work), ("disable", "--now")), (service, ("stop",))):
            if self._host.exists(f"{UNITS}/{file}"):
                self._host.do(Commands((Command(("systemctl", *words, file)), RemoveFile(f"{UNITS}/{file}"))))
        # this fails unless the last run has failed
        self._host.run(Command(("systemctl", "reset-failed", service)))

    def _remove(self, name: str) -> None:
        self._remove_units(name, DRILL)
        self._remove_units(name, BACKUP)
        folder = f"{state.STATE}/{name}"
        self._host.do(Commands((RELOAD, RemoveFile(f"{folder}/status.json"), RemoveFile(f"{folder}/status.lock"), RemoveFolder(folder))))
        self._host.remove(RemoveFile(f"{state.SETTINGS}/{name}.json"))
        if not any(Path(state.SETTINGS).glob("*.json")):
            shutil.rmtree(state.CACHE, ignore_errors=True)
            shutil.rmtree(PACKAGE, ignore_errors=True)
            self._host.do(Commands((RemoveFile(PROGRAM), RemoveFolder(state.SETTINGS))))

    def show(self, state: Timers) -> Document:
        shown = {}
        for name, settings in state.settings.items():
            values = {option: value for option, value in asdict(settings).items() if value and option != "name"}
            # no output shows the values of `env`
            secrets = {option: values.pop(option) for option in ("ssh_key", *URLS) if option in values}
            values["env"] = {**settings.env, **secrets}
            shown[name] = values
        return shown


def _lacks_epel() -> bool:
    if not Path("/etc/redhat-release").exists() or Path("/etc/fedora-release").exists():
        return False
    return not any(b"epel" in path.read_bytes().lower() for path in Path("/etc/yum.repos.d").glob("*.repo"))


def judge_health(
    backups: Sequence[RequestedBackup], installed: Mapping[str, Settings], is_preview: bool = False
) -> tuple[list[Problem], list[str]]:
    """Return the faults of the backups whose data is on this host, and the warnings of their last runs.

    A pipeline applies a commit only after its preview has passed. So an old failure is only a warning there.
    """
    found = read_health([backup.settings for backup in backups])
    faults = []
    warnings = []
    for backup in backups:
        where = f"backup {backup.name}"
        health = found[backup.name]
        failures = [Problem(where, health.obstacle, "then run again")] if health.obstacle else []
        is_installed = installed.get(backup.name) == backup.settings
        snapshot = f"make a snapshot with the playbook backup_volume and `-e backup_volume_backup={backup.name}`"
        # new settings can be the fix for what the last run has recorded
        if health.last_error and (not is_installed or _has_changed_since(backup.name, health.last_attempt)):
            warnings.append(f"{where}: its last run has failed, and its entry has changed since. To test the new one, {snapshot}.")
        elif health.last_error:
            reason = f"its last run has failed: {health.last_error.rstrip('.')}"
            failures.append(Problem(where, reason, f"Correct the cause, and {snapshot}"))
        if not is_installed:
            faults += failures
            continue
        if health.repository_error:
            reason = f"the node with its data cannot read the repository: {health.repository_error}"
            failures.append(Problem(where, reason, "check the repository, and the credentials of the entry"))
        if is_preview:
            warnings += map(str, failures)
        else:
            faults += failures
        if health.warning:
            warnings.append(f"{where}: {health.warning}.")
        if health.second_writer:
            faults.append(Problem(where, SECOND_WRITER.format(snapshot=health.second_writer), SECOND_WRITER_FIX))
        if health.unrestored and not backup.may_start_empty:
            reason = f"its service runs on new data, and the repository has snapshot {health.unrestored} of earlier data"
            fix = "Run restore_volume to bring it back. To keep the new data, set `restore_on_create: false`"
            faults.append(Problem(where, reason, fix))
    return faults, warnings


def _has_changed_since(name: str, moment: float) -> bool:
    return Path(state.SETTINGS, f"{name}.json").stat().st_mtime > moment


def repository_warnings(settings: Settings, snapshots: Sequence[Snapshot]) -> Iterator[str]:
    """Warn if new settings begin to save where another swarm did."""
    where = f"backup {settings.name}"
    if settings.restore_only:
        return
    recent = [snapshot for snapshot in snapshots if snapshot.swarm and time.time() - snapshot.time < COPY_ENDED_SECONDS]
    if recent and swarm_id(Backup(settings, 30).programs) not in {snapshot.swarm for snapshot in snapshots}:
        yield (
            f"{where}: this swarm continues the snapshots of another one, after {recent[-1]}. "
            "If that swarm still runs, as with staging or a rehearsal, set `restore_only: true` here, and run site again."
        )


def open_repository(settings: Settings) -> None:
    """Check the repository and its password, and create it if there is none.

    The timer never creates one: that would hide a lost repository. Raises Failed.
    """
    try:
        Backup(settings, CONFIG_SECONDS).restic("cat", "config", "--no-lock")
    except Failed as error:
        reason = f"this host cannot open the repository: {error}"
        if isinstance(error, TimedOut):
            raise Failed(f"{reason}. Check its address. {OWN_SERVER}") from None
        if isinstance(error, WrongKey) or (isinstance(error, Refused) and settings.restore_only):
            raise Failed(reason) from None
        if "unsupported repository version" in str(error):
            raise Failed(f"{reason}. A newer restic has created it. Install restic 0.14 or later here") from None
        if ssh_destination(settings.repository) and "unable to start the sftp session" in str(error):
            raise Failed(f"{reason}. Check its address, and give the entry a valid ssh_key and ssh_known_hosts") from None
        if settings.restore_only:
            raise Failed(f"{reason}. Check `repository` and `password`: an entry with restore_only creates none") from None
        try:
            # this refuses a repository that exists
            Backup(settings, REPOSITORY_SECONDS).restic("init")
        except Failed as second:
            if isinstance(error, Refused) and not isinstance(error, NoBucket):
                raise Failed(reason) from None
            raise Failed(f"{reason}. It cannot create it either: {second}. {OWN_SERVER}") from None


def begin_status(settings: Settings) -> list[Snapshot]:
    """Note what the repository has, and when the timers of new settings are due. Returns the snapshots."""
    backup = Backup(settings, REPOSITORY_SECONDS)
    snapshots = backup.snapshots()
    earlier = state.load(f"{state.SETTINGS}/{settings.name}.json") or {}
    with backup.recording() as status:
        status.histories = histories(snapshots)
        status.second_writer = ""
        status.warning = ""
        status.next_run = next_run(settings.schedule)
        # a change of other options must not hide that a backup is overdue
        if not status.due or earlier.get("restore_only") or earlier.get("schedule") != settings.schedule:
            status.due = status.next_run
        if settings.test_schedule and (not status.test_due or earlier.get("test_schedule") != settings.test_schedule):
            status.test_due = next_run(settings.test_schedule)
        if earlier.get("repository") != settings.repository:
            status.repository_error = ""
            status.last_proof = 0
    return snapshots


def options() -> Json:
    """Return the argument spec of the module."""
    return {"backups": BACKUPS, "is_preview": {"type": "bool", "default": False}}
