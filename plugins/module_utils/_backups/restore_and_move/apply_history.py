# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The part of each service's history that this host stores. The files of versions up to 1.5.0 join it with its next change."""

from __future__ import annotations

import glob
import os
import time
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from ..._base.old_formats.restores import LAST_SWITCH, OPEN_SWITCH, entries_of_backup
from ..restic import apply_state as state
from ..restic.records import read_record
from .history import in_order, last_stamp, next_stamp
from .model import OPEN, VOID, Journal, Switch

HISTORY = ".history.json"
MAX_ENTRIES = 100


@dataclass(frozen=True)
class History:
    """The content of the file."""

    switches: tuple[Journal, ...] = ()


def _files_of_backups() -> dict[str, list[Journal]]:
    """Read the last switch of each backup, as version 1.5.0 stored it, by path."""
    files = {path: entries_of_backup(state.load(path) or {}, next_stamp) for path in glob.glob(f"{state.STATE}/*/{LAST_SWITCH}")}
    return {path: [read_record(Journal, entry) for entry in entries] for path, entries in files.items()}


def _old_files(name: str) -> dict[str, list[Journal]]:
    """Read what earlier versions stored about a service, by path."""
    files = {}
    for path, entries in _files_of_backups().items():
        if entries and entries[0].switch.name == name:
            files[path] = entries
    journal_path = f"{state.STATE}/{name}{OPEN_SWITCH}"
    document = state.load(journal_path)
    if not document:
        return files
    journal = read_record(Journal, document)
    for path, entries in files.items():
        # the restore that had begun is this open one
        files[path] = [entry for entry in entries if entry.outcome != VOID or entry.switch.cause.backup != journal.switch.cause.backup]
    return {**files, journal_path: [journal]}


def read_history(name: str) -> tuple[Journal, ...]:
    """Read the entries of a service, or of a backup without one. Raises Failed."""
    stored = read_record(History, state.load(f"{state.STATE}/{name}{HISTORY}") or {}).switches
    # a run can end between the first write of the history and the removal of the old files
    stamps = {entry.stamp for entry in stored}
    entries = list(stored)
    for old_entries in _old_files(name).values():
        entries += [entry for entry in old_entries if entry.stamp not in stamps]
    return in_order(entries)


def read_histories() -> dict[str, tuple[Journal, ...]]:
    """Read the entries of all services, by name. Raises Failed."""
    names: set[str] = set()
    for suffix in (HISTORY, OPEN_SWITCH):
        names.update(path.name.removesuffix(suffix) for path in Path(state.STATE).glob(f"*{suffix}"))
    for entries in _files_of_backups().values():
        names.update(entry.switch.name for entry in entries)
    return {name: read_history(name) for name in sorted(names)}


def _write_history(name: str, entries: Iterable[Journal]) -> None:
    state.store(f"{state.STATE}/{name}{HISTORY}", History(in_order(entries)[-MAX_ENTRIES:]))
    for path in _old_files(name):
        os.unlink(path)


def open_entry(name: str) -> Journal | None:
    """Read the switch that no run has kept or reverted yet. A host has at most one for a service."""
    return next((entry for entry in read_history(name) if entry.outcome == OPEN), None)


def record(name: str, entry: Journal) -> None:
    """Add an entry, or update the one with its stamp."""
    others = [other for other in read_history(name) if other.stamp != entry.stamp]
    _write_history(name, [*others, entry])


def new_stamp(switch: Switch) -> str:
    """Return a stamp that follows all entries of the service."""
    return next_stamp(time.time(), max(switch.after, last_stamp(read_history(switch.name))))


def record_attempt(switch: Switch) -> None:
    """Record that a restore begins. If it fails, an undo must not take the restore before it for the one that the user means."""
    attempt = Journal(stamp=new_stamp(switch), switch=switch, time=time.time(), outcome=VOID)
    entries = []
    for entry in read_history(switch.name):
        # failed runs must not push the switches out of the history
        if entry.outcome != VOID or entry.switch.cause.backup != switch.cause.backup:
            entries.append(entry)
    _write_history(switch.name, [*entries, attempt])


def forget_switches(service: str) -> None:
    """Remove the completed switches of a service whose data is gone."""
    entries = read_history(service)
    if entries:
        _write_history(service, [entry for entry in entries if entry.outcome == OPEN])
