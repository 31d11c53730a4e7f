# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies `on_failure` to a changed service whose check fails only in the comparison at the end of a run."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict

from ....module_utils._base.core.table import Document, Json
from ....module_utils._services.http_checks.check_results import CheckResults
from ....module_utils._services.releases.on_failure import ROLLBACK_ALL
from ....module_utils._services.releases.release import Release
from ..._model.run import Run
from ..._results.common import SITE_PHASE, SITE_PLAN
from ..._results.objects import SERVICES_RESULT, STACKS_RESULT
from ..._stacks.failed_release import RunServices, end_failed_release, end_restart_or_rollback, read_release, undone_services
from .answers import compares, is_role_release, settings

SERVICES = {"role": "services", "tasks": "update"}
STACKS = {"role": "stacks", "tasks": "stacks"}
"""The files of tasks that deploy the services and the stacks."""


def with_unchecked(run: Run, result: Json) -> Json:
    """Add the updated services that stay after a failed task. The run does not reach its comparison, which would check them."""
    if not result.get("failed") or not run.plan:
        return result
    if run.result(SITE_PHASE)["role"] == "services" and STACKS in run.plan["_includes"]:
        names = ", ".join(stack.name for stack in settings(run).stacks)
        result = {**result, "msg": f"{result.get('msg')}\nThe run has not reached the services of these stacks: {names}."}
    if not compares(run):
        return result
    release = Release()
    release.add(read_release(result))
    if run.result(SITE_PHASE)["role"] == "stacks" and SERVICES in run.plan["_includes"]:
        release.add(release_of_files(run, [SERVICES]))
    staying = set(release.updated).difference(release.returned, release.failed)
    return {**result, "_unchecked": sorted(staying)} if staying else result


def unchecked_services(run: Run) -> list[str]:
    """Return the services of `with_unchecked`, in the tasks that follow the failure."""
    variables = run.site[run.caller or run.host]
    return list(variables.template(variables.raw.get("__checks_unchecked", [])))


def compared_services(run: Run, note: CheckResults) -> list[str] | None:
    """Return the services for which the comparison can blame this run; None for all."""
    if note.fingerprints:
        return unchecked_services(run) or None
    # The swarm had no service, or no manager answered. Then any other service can have been broken before.
    return release_of(run).created if run.plan else []


def released_services(run: Run) -> list[str]:
    """Return the services that this run created or updated."""
    release = release_of(run)
    return sorted({*release.created, *release.updated})


def services_to_verify(run: Run, taken_over: Collection[str]) -> list[str]:
    """Return the services whose release is proved if the comparison finds nothing worse."""
    return unchecked_services(run) or sorted({*taken_over, *release_of(run).unverified})


def end_with_failed_checks(run: Run, message: str, failing: Collection[str], run_services: RunServices) -> Json:
    """Roll back the `failing` services as their entries ask, and return the result of the task."""
    release = release_of(run)
    variables = settings(run)
    failure = {"msg": message, "_release": asdict(release)}
    ended = end_restart_or_rollback(failure, variables.services_list)
    if ended and not variables.stacks:
        return ended
    entries = _entries(run)
    groups = rollback_groups(entries, release, failing)
    members = [[service["name"] for service in services] for services in entries.values()]
    return end_failed_release(failure, groups, run_services, members, failing)


def stopped_by_rollback(run: Run, failing: Collection[str]) -> set[str]:
    """Return those of the `failing` services that `end_with_failed_checks` stops. To wait for them is no advice."""
    release = release_of(run)
    return undone_services(release, rollback_groups(_entries(run), release, failing)).intersection(failing)


def _entries(run: Run) -> dict[str, Sequence[Document]]:
    """Return the services by stack, "" for `swarm_services`."""
    variables = settings(run)
    return {"": variables.services_list, **{stack.name: stack.services for stack in variables.stacks}}


def release_of(run: Run) -> Release:
    """Return what this run did to services. The results of an earlier play do not count."""
    if is_role_release(run):
        return release_of_role(run)
    unchecked = unchecked_services(run)
    if unchecked:
        return Release(updated=unchecked)
    return release_of_files(run, run.result(SITE_PLAN)["_includes"])


def release_of_role(run: Run) -> Release:
    """Return what the role services or stacks did in a play of the user."""
    return release_of_files(run, [STACKS if "stacks" in run.roles else SERVICES])


def release_of_files(run: Run, files: Sequence[Document]) -> Release:
    """Return what these files of tasks did to services."""
    release = Release()
    if SERVICES in files:
        release.add(read_release(run.result(SERVICES_RESULT)))
    if STACKS in files:
        release.add(read_release(run.result(STACKS_RESULT)))
    return release


def rollback_groups(entries: Mapping[str, Sequence[Document]], release: Release, failing: Collection[str]) -> dict[str, list[str]]:
    """Return the services to roll back. They and the `entries` are by stack, "" for `swarm_services`."""
    groups: dict[str, list[str]] = {}
    for stack, services in entries.items():
        for service in services:
            name = service["name"]
            if name not in failing:
                continue
            if service.get("on_failure") == ROLLBACK_ALL and name in (*release.updated, *release.created):
                groups[stack] = [member["name"] for member in services]
                break
            if service.get("on_failure") == "rollback" and name in release.updated:
                groups.setdefault(stack, []).append(name)
    return groups
