# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decides to which data undo_restore returns."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .._backup_program.model import Failed
from .._core.errors import SwarmError
from .model import UNCHANGED, UNDO, Journal, Location, LocationRequest, RestoreRequest


def last_switch(request: LocationRequest) -> Journal:
    """Choose the last switch of the backup, or the one that the user has named. It is empty if no host knows it."""
    for journal in sorted(request.proved, key=lambda journal: -journal.time):
        if request.replaced in ("", journal.stamp, journal.switch.cause.replaced):
            return journal
    return Journal()


def is_current(journal: Journal, home: str) -> bool:
    """Whether this switch is the last thing that has happened to the data, which is on the node with the ID `home`."""
    is_there = not journal.switch.pins or home in ("", journal.switch.target.id)
    return bool(journal.stamp) and not journal.is_followed and is_there


def is_done(journal: Journal, wanted: str) -> bool:
    """Whether this switch is the requested undo. A repeated command must not bring the restored data back."""
    cause = journal.switch.cause
    return cause.purpose == UNDO and wanted in ("", cause.replaced) and not journal.is_followed


def undo_node(request: LocationRequest, home: str, ready: Collection[str]) -> str:
    """Return the ID of the node with the earlier data, "" for that of the service. Raises SwarmError."""
    journal = last_switch(request)
    switch = journal.switch
    if not (switch.pins and home):
        return switch.target.id
    is_meant = request.replaced or not journal.is_followed
    if not (is_meant and switch.moves and home == switch.target.id) or is_done(journal, request.replaced):
        return ""
    if switch.source.id not in ready:
        raise SwarmError(
            f"service {switch.service}: its earlier data is on {switch.source.host or 'a lost node'}, which is not ready in the swarm. "
            f"Start that node, or restore another snapshot. {UNCHANGED}."
        )
    return switch.source.id


def choose_copy(request: RestoreRequest, location: Location, copies: Mapping[str, Collection[str]]) -> str:
    """Return the stamp of the switch to revert. `copies` has the sources with saved data on the target, by stamp. Raises Failed."""
    last = location.last_switch
    stamp = request.replaced or last.stamp
    returns = last.switch.moves and (last.switch.source.id, last.switch.target.id) == (location.target.id, location.source.id)
    if not request.replaced and not is_current(last, location.source.id):
        reason = "its last restore has replaced no data" if last.is_followed else "no host has a record of a restore of the current data"
    elif stamp in copies and stamp == last.stamp and set(last.saved) - set(copies[stamp]) and not returns:
        missing = ", ".join(sorted(set(last.saved) - set(copies[stamp])))
        raise Failed(f"the folder replaced-{stamp} of {missing} is gone, so the earlier data is incomplete. {UNCHANGED}")
    elif returns or stamp in copies:
        return stamp
    else:
        reason = f"there is no earlier data, because the folder replaced-{stamp} is empty or gone"
    fix = "Use restore_volume with another snapshot"
    if copies:
        fix = f"To return to a saved copy, set restore_volume_replaced to one of {', '.join(sorted(copies))}"
    raise Failed(f"{reason}. {fix}. {UNCHANGED}")
