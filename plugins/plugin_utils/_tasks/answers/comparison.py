# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What one task of the role checks compares: its mode, its baseline and its request."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from dataclasses import dataclass, replace
from enum import Enum, auto

from ....module_utils._base.core.lock_holder import LOST
from ....module_utils._services.http_checks.check_results import CheckRequest, CheckResults
from ....module_utils._services.releases.release import Release
from ..._model.run import Run
from ..._plan.phases import PHASES
from ..._plan.verification import resumed_note, unverified_services
from ..._results.common import SITE_PLAN
from ..._results.objects import CHECKS_NOTES
from ..._roles.checks_role import answers as rules
from ..._roles.checks_role import faults, released_ports
from ..._roles.checks_role.demands import demanding_note
from ..._roles.checks_role.failed_checks import compared_services, release_of, release_of_role, services_to_verify, unchecked_services
from ..._roles.move_volume_role.tasks import with_stored_baseline
from ..._runtime.lock_keeper import LockState

WHOLE_RUN = "run"


class Mode(Enum):
    """For whom the answers count."""

    SITE_RELEASE = auto()
    """The release of `site`, or of a playbook that deploys."""
    ROLE_RELEASE = auto()
    """The release of the role services or stacks in a play of the user."""
    OPERATION = auto()
    """Any other work, and a task that only reads. It rolls nothing back."""

    @classmethod
    def of(cls, run: Run, scope: str) -> Mode:
        """Return the mode of a task. An operation inside of `site` has a `scope` of its own."""
        if scope != WHOLE_RUN:
            return cls.OPERATION
        if rules.is_role_release(run):
            return cls.ROLE_RELEASE
        return cls.SITE_RELEASE if run.plan else cls.OPERATION


@dataclass(frozen=True)
class Comparison:
    """The answers after some work, against those before it."""

    run: Run
    scope: str
    mode: Mode

    @property
    def is_release(self) -> bool:
        """Whether the answers verify a release, or roll it back."""
        return self.mode is not Mode.OPERATION

    @property
    def reports_faults(self) -> bool:
        """Whether checks can fail the run although they are not worse than before. After a failure, it has its cause already."""
        return self.is_release and not unchecked_services(self.run) and bool(rules.checked_services(self.run) or rules.url_checks(self.run))

    def noted(self) -> CheckResults:
        """Return what the first task of this scope has noted."""
        return CheckResults.read(self.run.result(CHECKS_NOTES)["notes"][self.scope])

    def baseline(self, noted: CheckResults | None = None) -> CheckResults:
        """Return what answered before this run, and before the unverified releases that it takes over."""
        baseline = with_stored_baseline(self.run, noted or self.noted())
        return resumed_note(self.run, baseline) if self.is_release else baseline

    def request(self, removes_nodes: bool) -> CheckRequest:
        """Return the request that waits until nothing is worse than in the baseline."""
        run = self.run
        baseline = self.baseline()
        demanding = demanding_note(run, baseline, release_of(run) if self.is_release else Release())
        request = rules.comparing_request(run, demanding, removes_nodes)
        if self.is_release:
            request = released_ports.with_released_ports(run, request)
        elif self.scope == WHOLE_RUN and baseline.stopped:
            request = released_ports.with_started_ports(request)
        if self.reports_faults:
            seconds = min(faults.REPEAT_SECONDS, request.seconds) if rules.is_whole_site(run) else 0
            request = replace(request, checked=rules.checked_services(run), repeat_seconds=seconds)
        if self.mode is Mode.ROLE_RELEASE:
            release = release_of_role(run)
            return replace(request, only_services=[*release.updated, *release.created, *release.resumed])
        if request.only_services is not None:
            return request
        return replace(request, only_services=compared_services(run, baseline), ports=not unchecked_services(run))

    def changes_swarm(self) -> bool:
        """Return whether the run changes more than single hosts."""
        if not self.run.live_manager:
            return False
        if self.mode is not Mode.SITE_RELEASE:
            return True
        roles = {file["role"] for file in self.run.result(SITE_PLAN)["_includes"] if file["tasks"] != "await"}
        return any(phase.manager and phase.role in roles for phase in PHASES)

    def services_to_verify(self) -> list[str]:
        """Return the services whose release is verified if nothing is worse."""
        # without the lock, a record can be that of another run's release
        _since, lock = LockState().read()
        if not self.is_release or lock == LOST:
            return []
        return services_to_verify(self.run, unverified_services(self.run))
