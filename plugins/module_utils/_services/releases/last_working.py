# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the last release that worked, for each service whose current one has not. It is the reference of the planner."""

from __future__ import annotations

from collections.abc import Callable

from ..._base.core.table import Document, dig
from ..planner.fingerprints import Earlier, changed_options, patched
from ..progress.service_progress import Progress
from .history import History
from .unverified import is_older, is_unfinished


def last_working(history: History, name: str, progress_of: Callable[[str], Progress]) -> Document | None:
    """Return the spec of the last release of a service that worked, or None if none has.

    A release that is older than a day has worked, unless tasks from before it still run. It can have served until an outage, and have
    data that its users would miss.
    """
    service = history.services[name]
    is_unverified = name in history.record.unverified and history.is_about_current_spec(name)
    release = history.record.unverified[name] if is_unverified else None
    began = release.time if release else dig(service, ("UpdateStatus", "StartedAt")) or ""
    if is_older(began, history.clock) and not progress_of(name).old:
        return history.spec(name)
    if release:
        is_same_service = release.service_id in ("", service["ID"])
        if release.earlier and is_same_service:
            return _restored(history, name, release.earlier)
        # a record without fingerprints only notes which checks of others the service has broken
        return None if release.fingerprints else history.spec(name)
    previous = service.get("PreviousSpec")
    if not previous or not is_unfinished(service) or progress_of(name).done:
        return history.spec(name)
    member = history.member(name)
    # a second bad release, a restart or a scale has replaced Docker's previous spec
    is_replaced = member.attempt or not changed_options(previous, service["Spec"])
    if is_replaced and member.before and not member.is_closed and history.runs(name, member.after):
        return _restored(history, name, Earlier(member.before.fingerprints[0], member.patch))
    return dict(previous)


def _restored(history: History, name: str, earlier: Earlier) -> Document:
    """Return an earlier spec. It has the current private values if Docker has lost the earlier ones, which no record has."""
    current = history.spec(name)
    return history.restored(name, earlier) or patched(current, earlier.patch, current)
