# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Puts new data in place of the current data, or takes that back.

The entry in the history is written first. So a later task can take the switch back, and so can the next run after
a power failure in the middle of it.
"""

from __future__ import annotations

import os
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from ..._base.core.table import Json
from ..._base.core.waiting import look_until
from ..restic import apply_files as files
from ..restic import apply_state as state
from ..restic.apply_programs import POLL_SECONDS, Programs
from ..restic.apply_storage import Staging, Storage, beside
from ..restic.job import RESTORE
from ..restic.model import Failed
from ..restic.records import read_record
from .apply_history import new_stamp, open_entry, record
from .history import next_stamp
from .model import KEPT, VOID, Journal, Switch

PARTIAL = ".partial"
STOP_SECONDS = 120
BACKUP_SECONDS = 60
"""How long the stopped service waits for a backup that has begun just before its stop."""


class Switcher:
    """The switch of one service on this host."""

    def __init__(self, switch: Switch, seconds: float) -> None:
        self._switch = switch
        self.programs = Programs(seconds)
        self.storage = Storage(self.programs, f"{RESTORE}-{switch.name}")

    def _journal(self) -> Journal | None:
        return open_entry(self._switch.name)

    def half_switched(self) -> tuple[str, ...]:
        """List the sources of a switch that was interrupted. A part of their data is elsewhere."""
        journal = self._journal()
        return journal.sources if journal and not journal.is_complete else ()

    def await_stop(self) -> None:
        """Wait for the end of the service's containers. The manager forgets a task before that."""
        seconds = STOP_SECONDS if self._switch.stops else 0
        look_until(lambda: self.programs.tasks(self._switch.service), lambda tasks: not tasks, seconds, POLL_SECONDS)

    def await_backup(self) -> None:
        """Wait for the end of a running backup, so that the downtime does not include it. Raises Busy."""
        with state.alone(self.programs, self._switch.name):
            pass

    def _incoming(self, path: str) -> str:
        stamp = self._switch.cause.replaced
        return beside(path, f"replaced-{stamp}") if stamp else Staging.of(path).ready

    def forward(self) -> list[str]:
        """Put the new data in place. Returns where the replaced data is. Raises Failed."""
        paths = [self.storage.reach(source) for source in self._switch.sources]
        for path in paths:
            if not os.path.lexists(self._incoming(path)):
                raise Failed(f"the new data of {path} is gone. Run this again")
        # data that was never validated must not become the data to which a rollback returns
        self.back()
        stamp = _unused_stamp(paths, new_stamp(self._switch), self._switch.cause.replaced)
        journal = Journal(self._switch.sources, stamp, switch=self._switch, time=time.time())
        self.await_stop()
        kept = {}
        with state.alone(Programs(BACKUP_SECONDS), self._switch.name):
            self.storage.check_unused(journal.sources)
            record(self._switch.name, journal)
            for source, path in zip(journal.sources, paths):
                replaced = beside(path, f"replaced-{journal.stamp}")
                self.programs.run("sync", "--file-system", os.path.dirname(replaced))
                _take_out(path, replaced)
                _put_in(self._incoming(path), path)
                self.programs.run("sync", "--file-system", path)
                if files.has_content(replaced):
                    kept[source] = replaced
            record(self._switch.name, replace(journal, is_complete=True, saved=tuple(kept)))
        return list(kept.values())

    def back(self) -> list[str]:
        """Bring the replaced data back. Returns where the new data is, to which clients can have written."""
        journal = self._journal()
        if journal is None:
            return []
        self.await_stop()
        kept = []
        with state.alone(self.programs, self._switch.name):
            self.storage.check_unused(journal.sources)
            record(self._switch.name, replace(journal, is_complete=False))
            for path in filter(None, map(self.storage.reach, journal.sources)):
                replaced = beside(path, f"replaced-{journal.stamp}")
                failed = beside(path, f"failed-{journal.stamp}")
                if os.path.lexists(replaced):
                    _take_out(path, failed)
                    os.rename(replaced, replaced + PARTIAL)
                if os.path.lexists(replaced + PARTIAL):
                    _put_in(replaced + PARTIAL, path)
                if journal.switch.cause.replaced:
                    _put_away(failed, beside(path, f"replaced-{journal.switch.cause.replaced}"))
                self.programs.run("sync", "--file-system", os.path.dirname(replaced))
                if files.has_content(failed):
                    kept.append(failed)
            record(self._switch.name, replace(journal, is_complete=False, outcome=VOID))
        return kept

    def settle(self) -> None:
        """Roll half of a switch back. A complete one stays open until `confirm`."""
        journal = self._journal()
        if journal and not journal.is_complete:
            self.back()
        elif journal and not journal.switch.name:
            # version 1.4.0 did not record where the service came from
            self.confirm()

    def confirm(self) -> str:
        """End the switch, because the service works with its new data. Returns its stamp."""
        journal = self._journal()
        if journal is None or not journal.is_complete:
            return ""
        switch = replace(journal.switch, unconfirmed=self._switch.unconfirmed)
        record(self._switch.name, replace(journal, switch=switch, outcome=KEPT))
        self.programs.run("sync", "--file-system", state.STATE)
        for path in filter(None, map(self.storage.peek, journal.sources)):
            # this fails unless the replaced folder is empty
            with suppress(OSError):
                os.rmdir(beside(path, f"replaced-{journal.stamp}"))
        return journal.stamp


def set_aside(path: str) -> str:
    """Empty a folder, and return where its files are."""
    stamp = _unused_stamp([path], next_stamp(time.time(), ""))
    aside = beside(path, f"failed-{stamp}")
    os.makedirs(aside, 0o700)
    _move_entries(path, aside)
    return aside


def _unused_stamp(paths: Sequence[str], stamp: str, undone: str = "") -> str:
    """Find the first stamp from this one on that no saved data has. A name that exists would be taken for a step that is done."""
    for _second in range(60):
        names = (f"replaced-{stamp}", f"failed-{stamp}")
        if stamp != undone and not any(os.path.lexists(beside(path, name)) for path in paths for name in names):
            return stamp
        stamp = next_stamp(0, stamp)
    raise Failed("saved copies have the current time in their names. Check the clock of this host")


def _put_away(data: str, saved: str) -> None:
    """Give the data of a failed undo its earlier name. In a mount point, a part of it can still be there."""
    if not os.path.lexists(data):
        return
    if not os.path.lexists(saved):
        os.rename(data, saved)
        return
    for name in files.data_names(data):
        os.rename(f"{data}/{name}", f"{saved}/{name}")
    os.rmdir(data)


def _take_out(path: str, aside: str) -> None:
    """Move the data of a path away. `aside` exists only when it has all of it."""
    if os.path.lexists(aside) or not os.path.lexists(path):
        return
    if path not in files.mount_points():
        os.rename(path, aside)
        return
    Path(aside + PARTIAL).mkdir(exist_ok=True)
    _move_entries(path, aside + PARTIAL)
    os.rename(aside + PARTIAL, aside)


def _put_in(data: str, path: str) -> None:
    """Move data to a path whose own data was taken out."""
    if path not in files.mount_points():
        os.rename(data, path)
        return
    _move_entries(data, path)
    # it can still have the lost+found of another disk
    if not os.listdir(data):
        os.rmdir(data)


def _move_entries(source: str, target: str) -> None:
    status = os.stat(source)
    files.copy_attributes(source, target)
    for name in files.data_names(source):
        os.rename(f"{source}/{name}", f"{target}/{name}")
    os.utime(target, ns=(status.st_atime_ns, status.st_mtime_ns))


def replace_data(module: Any) -> Json:
    """Put the new data in place."""
    switch = read_record(Switch, module.params["switch"])
    kept = Switcher(switch, module.params["seconds"]).forward()
    return {"lines": [f"What {switch.target.host} had before is in {path}." for path in kept]}


def revert_data(module: Any) -> Json:
    """Bring the replaced data back."""
    switch = read_record(Switch, module.params["switch"])
    try:
        kept = Switcher(switch, module.params["seconds"]).back()
    except (Failed, OSError) as error:
        raise Failed(
            f"the replaced data of {', '.join(switch.sources)} cannot be brought back: {error}. "
            "It is in a folder replaced-TIME beside the new data. Remove the cause, and run this again"
        ) from None
    return {"whereabouts": " ".join(f"The new data is in {path} on {switch.target.host}." for path in kept)}


def confirm_data(module: Any) -> Json:
    """Confirm the switch, so that the new data stays."""
    Switcher(read_record(Switch, module.params["switch"]), module.params["seconds"]).confirm()
    return {}


STEPS = {"replace": replace_data, "revert": revert_data, "confirm": confirm_data}
