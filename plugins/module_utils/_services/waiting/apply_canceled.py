# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Completes the updates that Engine 29 stops only because it has canceled the start of a task itself (see `was_canceled`)."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from ..._base.core.errors import OutOfSequence
from ..._base.core.plan import Verdict
from ..._base.core.table import Document
from ..._cluster.membership.apply_manager import ManagerWork
from ..endpoints.stopped import WAS_STOPPED
from ..planner.fingerprints import changed_options
from ..progress.service_progress import STOPPED_UPDATES, Progress
from ..spec.writes import write_service

REPEATS = 3
"""How often a run sends an update again that Docker has rolled back."""


def continue_update(work: ManagerWork[Any], service: Document, found: Progress) -> tuple[Progress, bool]:
    """Continue an update or a rollback that Docker has paused only for canceled tasks. Returns the progress, and whether it did.

    It continues only when all new tasks count as running, so a bad release stops no further task.
    """
    # the way back from a cutover is in the previous spec, which another update replaces
    if not found.canceled or found.updating not in STOPPED_UPDATES or found.ended or WAS_STOPPED in service:
        return found, False
    in_progress = replace(found, updating="updating")
    if found.failed or found.stages:
        return in_progress, False
    return in_progress, _send(work, service, service["Spec"])


def continued_warning(name: str) -> str:
    return (
        f"service {name}: Docker canceled the start of a task and paused the update, which this run has continued. "
        "`docker service rollback` cannot undo this release. Use the playbook rollback, or deploy the earlier release."
    )


class SentUpdates:
    """The updates of services that a module other than `services` has sent, and waits for."""

    def __init__(self, work: ManagerWork[Any]) -> None:
        self._work = work
        self._specs: dict[str, tuple[Document, Document]] = {}
        """The spec of each service (ID) before and after its last update."""
        self._repeats: dict[str, int] = {}

    def note(self, service: Document, spec: Document) -> None:
        """Note that the run has given a service this spec."""
        self._specs[service["ID"]] = (service["Spec"], spec)
        self._repeats[service["ID"]] = 0

    def continued(self, service: Document, found: Progress) -> Progress:
        """Return the progress of a service, after continuing or repeating its update if canceled tasks have stopped it."""
        # a continued rollback would look like a successful update
        if service["ID"] not in self._specs or not found.canceled or found.updating == "rollback_paused":
            return found
        if found.updating == "rollback_completed":
            return self._repeat(service, found)
        return continue_update(self._work, service, found)[0]

    def _repeat(self, service: Document, found: Progress) -> Progress:
        before, after = self._specs[service["ID"]]
        is_changed_by_others = changed_options(before, service["Spec"]) or before["Mode"] != service["Spec"]["Mode"]
        if is_changed_by_others or self._repeats[service["ID"]] >= REPEATS:
            return found
        has_sent = _send(self._work, service, after)
        self._repeats[service["ID"]] += int(has_sent)
        return replace(found, updating="updating")


def _send(work: ManagerWork[Any], service: Document, spec: Document) -> bool:
    """Send an update. Returns False if the service has changed, so that the next read decides again."""
    work.confirm_locks()
    try:
        work.engine.do(write_service(service, spec, Verdict.KNOWN_SPEC))
    except OutOfSequence:
        return False
    return True
