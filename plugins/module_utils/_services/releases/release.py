# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run has done to services, so that a failed release can be described and rolled back."""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import TypedDict

from ..._base.core.plan import Step
from ..planner.old_objects import ContentRemoval
from ..registries.logins import NewCredentials
from ..spec.local_data import written_data
from ..spec.model import is_job
from ..spec.schedule import schedule_of


class ReleaseBaseline(TypedDict):
    """Which ports and checks of a `service` have passed `before` its unverified release."""

    service: str
    before: dict[str, bool]


@dataclass
class Release:
    """The names of services, each list in the order of the steps. It is the return value `_release`.

    `updated` omits those that only got new credentials. `returned` are back on their previous
    version, by the run or by Docker. `stuck` are those of them whose tasks do not run. `failed` were not done when the run ended.
    `unverified` still have their record, which a later task removes after the verification.
    `scheduled` are the updated jobs with a schedule, which an update does not start.
    `need_timers` are the new ones.
    `resumed` have the unverified release of an earlier run, and this run cannot roll it back.
    `overruled` are the failed ones that another client changed during the wait. No rollback touches them.
    """

    updated: list[str] = field(default_factory=list)
    created: list[str] = field(default_factory=list)
    removed: list[str] = field(default_factory=list)
    jobs: list[str] = field(default_factory=list)
    returned: list[str] = field(default_factory=list)
    stuck: list[str] = field(default_factory=list)
    failed: list[str] = field(default_factory=list)
    unverified: list[str] = field(default_factory=list)
    scheduled: list[str] = field(default_factory=list)
    need_timers: list[str] = field(default_factory=list)
    resumed: list[str] = field(default_factory=list)
    overruled: list[str] = field(default_factory=list)
    baselines: list[ReleaseBaseline] = field(default_factory=list)
    """For the comparison in a role, which has no plan to take them from."""
    with_data: list[str] = field(default_factory=list)
    """The created services that write data. No rollback interrupts their first start."""
    started: list[str] = field(default_factory=list)
    """The updated services that had 0 replicas, and now have more."""

    def note(self, step: Step) -> None:
        """Add the service that a step creates, updates or removes."""
        if not step.name or step.action not in ("create", "update", "remove") or isinstance(step.call, ContentRemoval):
            return
        if step.action == "remove":
            self.removed.append(step.name)
        elif is_job({"Spec": step.call.body}):
            if not schedule_of({"Spec": step.call.body}):
                self.jobs.append(step.name)
            elif step.action == "create":
                self.need_timers.append(step.name)
            elif not isinstance(step.call, NewCredentials):
                self.scheduled.append(step.name)
        elif step.action == "create":
            self.created.append(step.name)
            if written_data(step.call.body):
                self.with_data.append(step.name)
        elif not isinstance(step.call, NewCredentials):
            self.updated.append(step.name)

    def add(self, later: Release) -> None:
        """Add the services of a later run of the module."""
        for part in fields(self):
            getattr(self, part.name).extend(getattr(later, part.name))
