# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The unverified releases of earlier runs that the plan takes over. The comparison at the end of the run judges them."""

from dataclasses import replace

from ...module_utils._services.http_checks.check_results import CheckResults
from ...module_utils._services.releases.unverified import Unverified, before_releases
from .._model.run import Run
from .._roles.checks_role.answers import is_role_release, old_failures
from .._roles.checks_role.failed_checks import release_of, release_of_role
from .host_results import host_results


def unverified_services(run: Run) -> list[str]:
    """Return the services of the run that were unverified when it was planned."""
    return sorted(_planned_records(run))


def resumed_note(run: Run, note: CheckResults) -> CheckResults:
    """Return the note of a run with the answers from before the unverified releases."""
    unverified = sorted({*unverified_services(run), *release_of(run).resumed})
    return replace(note, answers=before_releases(note.answers, _planned_records(run)), unverified=unverified)


def _planned_records(run: Run) -> dict[str, Unverified]:
    if is_role_release(run):
        return {record["service"]: Unverified(before=record["before"]) for record in release_of_role(run).baselines}
    if not run.plan:
        return {}
    records = {}
    for result in host_results(run).values():
        for plan in result.get("plans", {}).values():
            for service, before in plan.get("unproved", {}).items():
                records[service] = Unverified(before=before)
    for service in old_failures(run):
        records.pop(service, None)
    return records
