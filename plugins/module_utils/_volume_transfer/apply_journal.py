# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The journals of the switches on this host.

The journal of a service stays until the service has proved its new data. It then becomes the last switch of its backup, for an undo.
"""

from __future__ import annotations

import glob
import os
import time
from dataclasses import replace

from .._backup_program import apply_state as state
from .._backup_program.records import read_record
from .model import Journal


def unproved_path(name: str) -> str:
    """Name the file for the open switch of a service."""
    return f"{state.STATE}/{name}.switch.json"


def proved_path(backup: str) -> str:
    """Name the file for the last switch of a backup."""
    return f"{state.STATE}/{backup}/switch.json"


def read_journal(path: str) -> Journal | None:
    """Read a journal, None without the file. Raises Failed."""
    document = state.load(path)
    return read_record(Journal, document) if document else None


def _read_all(pattern: str) -> list[Journal]:
    return list(filter(None, map(read_journal, sorted(glob.glob(pattern)))))


def unproved_switches() -> list[Journal]:
    """Read the open switches of all services."""
    return _read_all(unproved_path("*"))


def proved_switches() -> list[Journal]:
    """Read the last switches of all backups."""
    return _read_all(proved_path("*"))


def note_attempt(attempt: Journal) -> None:
    """Record that a restore begins. If it fails, an undo must not take the restore before it for the one that the user means."""
    path = proved_path(attempt.switch.cause.backup)
    state.store(path, replace(read_journal(path) or attempt, is_followed=True, time=time.time()))


def forget_switches(service: str) -> None:
    """Remove the last switches of a service whose data is gone."""
    for journal in proved_switches():
        if journal.switch.service == service:
            os.unlink(proved_path(journal.switch.cause.backup))
