# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installs and removes the timers of the backups of this host."""

from __future__ import annotations

import inspect
import json
import shutil
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from .._core.commands import Command, Commands, RemoveFile, RemoveFolder, WriteFile
from .._core.errors import SwarmError, sentence
from .._core.formats import KEY
from .._core.item import Item
from .._core.lock_holder import run_option
from .._core.plan import Plan, Step
from .._core.work import Reconciliation
from .._services.read_filesystems import filesystems
from .._system.host import Host
from . import apply_backup as program
from .model import BACKUPS, PROGRAM, UNITS, parse_backups, unit, unit_files
from .plan import SetTimer, Timers, plan_backups

RELOAD = Command(("systemctl", "daemon-reload"))
REPOSITORY_SECONDS = 120


@contextmanager
def reported(where: str) -> Iterator[None]:
    """Turns the errors of the program of the timers, and those of files, into errors of a module."""
    try:
        yield
    except (program.Failed, OSError) as error:
        raise SwarmError(f"{where}: {sentence(str(error), capital=False)}") from None


class BackupsWork(Reconciliation[Timers]):
    """The requested backups."""

    def __init__(self, module: Any) -> None:
        self.requested = parse_backups(module.params["backups"])
        self._host = Host(timeout=180)

    def _files(self, item: Item) -> dict[str, str]:
        return {PROGRAM: inspect.getsource(program), **unit_files(item.values, sys.executable)}

    def read(self) -> Timers:
        with reported("swarm_backups"):
            settings = {path.stem: program.load(str(path)) or {} for path in sorted(Path(program.SETTINGS).glob("*.json"))}
        present = [item for item in self.requested if item.state == "present"]
        complete = frozenset(item.name for item in present if item.name in settings and self._is_complete(item))
        schedules = {}
        for item in (each for each in present if each.name not in complete):
            try:
                program.next_run(program.Programs(60), item.values["schedule"])
            except program.Failed as error:
                schedules[item.name] = str(error)
        return Timers(settings, complete, self._host.has("restic"), schedules, filesystems())

    def _is_complete(self, item: Item) -> bool:
        if Path(program.SETTINGS, f"{item.name}.json").stat().st_mode & 0o077 or not Path(program.STATE, item.name, "status.json").exists():
            return False
        if any(self._host.read(path) != text for path, text in self._files(item).items()):
            return False
        state = self._host.run(Command(("systemctl", "show", "--property=ActiveState,UnitFileState", unit(item.name, "timer"))))
        return set(state.output.split()) == {"ActiveState=active", "UnitFileState=enabled"}

    def plan(self, found: Timers) -> Plan[Timers]:
        return plan_backups(self.requested, found)

    def apply(self, step: Step) -> None:
        if not isinstance(step.call, SetTimer):
            raise SwarmError("restic is not installed on this host. Install it, or use the role volume_backups.")
        with reported(step.item):
            (self._remove if step.action == "remove" else self._install)(step.call.item)

    def _install(self, item: Item) -> None:
        """The settings come last, so an interrupted run has the same step again, and a wrong password replaces no right one."""
        backup, timer = program.Backup(item.values, REPOSITORY_SECONDS), unit(item.name, "timer")
        open_repository(backup)
        path = f"{program.SETTINGS}/{item.name}.json"
        # a change of other options must not hide that a backup is overdue
        if "due" not in backup.status() or (program.load(path) or {}).get("schedule") != item.values["schedule"]:
            backup.record(due=program.next_run(backup, item.values["schedule"]))
        files = [WriteFile(path, text) for path, text in self._files(item).items()]
        self._host.do(Commands((*files, RELOAD, *(Command(("systemctl", verb, timer)) for verb in ("enable", "restart")))))
        program.save(path, json.dumps(item.values, sort_keys=True))

    def _remove(self, item: Item) -> None:
        timer, service = (unit(item.name, kind) for kind in ("timer", "service"))
        for name, words in ((timer, ("disable", "--now")), (service, ("stop",))):
            if self._host.exists(f"{UNITS}/{name}"):
                self._host.do(Commands((Command(("systemctl", *words, name)), RemoveFile(f"{UNITS}/{name}"))))
        self._host.output(RELOAD)
        # this fails unless the last backup has failed
        self._host.run(Command(("systemctl", "reset-failed", service)))
        self._host.do(Commands((RemoveFile(f"{program.STATE}/{item.name}/status.json"), RemoveFolder(f"{program.STATE}/{item.name}"))))
        self._host.remove(RemoveFile(f"{program.SETTINGS}/{item.name}.json"))
        if not any(Path(program.SETTINGS).glob("*.json")):
            shutil.rmtree(program.CACHE, ignore_errors=True)
            self._host.do(Commands((RemoveFile(PROGRAM), RemoveFolder(program.SETTINGS))))

    def show(self, state: Timers) -> Mapping[str, Any]:
        return {
            name: {key: value for key, value in each.items() if value and key not in (KEY, "name")} for name, each in state.settings.items()
        }


def open_repository(backup: program.Backup) -> None:
    """Check the repository and its password, and create it if there is none. The timer never does: it would hide a lost one."""
    try:
        backup.restic("cat", "config", "--no-lock")
    except program.Failed as error:
        try:
            # this refuses a repository that exists
            backup.restic("init")
        except program.Failed as second:
            raise program.Failed(f"this host cannot open the repository: {error}. It cannot create it either: {second}") from None


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    return {"backups": BACKUPS, **run_option()}
