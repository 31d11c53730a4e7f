# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The end of a release that has failed: `on_failure: rollback_all`, and what stays on the new version.

The services of a stack start in several runs of the module `services`, so only the controller knows
all that a release has changed.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ...module_utils._base.core.errors import sentence
from ...module_utils._base.core.table import Json
from ...module_utils._services.releases.on_failure import ROLLBACK_ALL
from ...module_utils._services.releases.release import Release
from .._compose.options import DEPLOY_OPTIONS
from .._runtime.applied import SWARM, note_restored
from .._runtime.results import merge_results

type RunServices = Callable[[Json], Mapping[str, Any]]
"""Runs the module `services` with these options, and returns its result."""


def read_release(result: Mapping[str, Any]) -> Release:
    """Return what the run of a module did to services."""
    return Release(**result.get("_release", {}))


def listed_group(entries: Sequence[Mapping[str, Any]], release: Release) -> dict[str, list[str]]:
    """Return all entries of the module `services` as one group, if a changed one with `rollback_all` has failed."""
    changed = {*release.updated, *release.created, *release.jobs}
    for entry in entries:
        # no service has failed if Docker has refused a step
        failed = not release.failed or entry["name"] in changed.intersection(release.failed)
        if failed and entry.get("on_failure") == ROLLBACK_ALL:
            return {"": [str(service["name"]) for service in entries]}
    return {}


def end_restart_or_rollback(result: Json, entries: Sequence[Mapping[str, Any]]) -> Json | None:
    """Return the failure of the playbook restart or rollback with what it has done; None for the entries of a deploy."""
    release = read_release(result)
    changed = {*release.updated, *release.scheduled}.difference(release.returned)
    if entries and all(entry.get("_earlier_release") for entry in entries):
        done = "These services have the earlier release now: {}.\nTo undo the rollback, deploy the newer release again."
    elif entries and all(entry.get("force") and set(entry) <= {"name", "stack", "force", *DEPLOY_OPTIONS} for entry in entries):
        done = "These services were restarted, with the same release as before: {}."
        changed -= set(release.failed)
    else:
        return None
    failure = sentence(str(result.get("msg") or "The run has failed"), capital=False)
    return {**result, "msg": f"{failure}\n{done.format(', '.join(sorted(changed)))}"} if changed else result


def end_failed_release(
    result: Json,
    groups: Mapping[str, Collection[str]],
    run_services: RunServices,
    stacks: Sequence[Collection[str]] = (),
    failing: Collection[str] | None = None,
) -> Json:
    """Roll back each group of services, and return the result with a message about all that has changed.

    `groups` has the names of services by their stack, which is empty for those of `swarm_services`.
    `stacks` has the services of each stack in the run. `failing` are those with a failed check, if no module has failed.
    """
    release = read_release(result)
    lines = [sentence(str(result.get("msg") or "The release has failed"), capital=False)]
    reverted = Release()
    groups = {stack: set(group).difference(release.overruled) for stack, group in groups.items()}
    runs = [_rollback_options(release, stack, group) for stack, group in groups.items()]
    runs += [_job_options(release, stack, group) for stack, group in groups.items()]
    for options in runs:
        if not options["services"] and not options["_roll_back"]:
            continue
        rollback = run_services(options)
        reverted.add(read_release(rollback))
        result = merge_results(result, {key: rollback[key] for key in ("changed", "steps", "diff") if key in rollback})
        if rollback.get("failed") or rollback.get("unreachable"):
            lines.append(f"The rollback has failed, too: {rollback.get('msg')}")
    reverted.returned += reverted.scheduled
    restored = {*release.returned, *reverted.returned, *reverted.removed}.difference(release.stuck, reverted.stuck)
    note_restored(SWARM, [f"service {name}" for name in restored])
    gone = {*release.returned, *release.failed, *reverted.returned, *reverted.removed}
    staying = [name for name in (*release.updated, *release.created, *release.scheduled, *release.resumed) if name not in gone]
    lines += _outcome_lines(release, reverted, staying)
    # the earlier release is no help if it had the same fault
    is_worse = failing is None or bool(failing)
    # nor does it help a service that it did not have
    only_new_fail = bool(release.failed) and set(release.failed) <= set(release.created)
    if is_worse and not only_new_fail and not groups and set(staying).intersection(release.updated):
        # after a moved tag, the files of the earlier release are those of the failed one
        lines.append("To return, run the playbook rollback, or deploy the earlier release.")
        # it creates no removed service again
        if not release.removed and _reach_of_rollback_all(release, stacks, failing).intersection(staying, release.updated):
            lines[-1] += " `on_failure: rollback_all` does that automatically."
    if len(lines) == 1:
        return result
    release.add(reverted)
    return {**result, "msg": "\n".join(lines), "_release": asdict(release)}


def _outcome_lines(release: Release, reverted: Release, staying: Sequence[str]) -> list[str]:
    """Return one line for each thing that happened to services, with their names."""
    rolled_back = "Also rolled back" if release.returned or release.failed else "Rolled back"
    removed = [name for name in release.removed if name not in release.created]
    jobs = [name for name in release.jobs if name not in release.failed]
    outcomes = {
        rolled_back: [name for name in reverted.returned if name not in reverted.stuck],
        "New, and removed again": reverted.removed,
        "These services stay on the new release": staying,
        "These services stay removed": removed,
        "These jobs have started, and are not undone": jobs,
    }
    return [f"{heading}: {', '.join(sorted(set(names)))}." for heading, names in outcomes.items() if names]


def _reach_of_rollback_all(release: Release, stacks: Sequence[Collection[str]], failing: Collection[str] | None) -> set[str]:
    """Return the services that `rollback_all` would roll back. It needs a service of their stack that has changed and failed."""
    changed = {*release.updated, *release.created, *release.jobs}
    if failing is None:
        # no service has failed if Docker has refused a step
        failing = release.failed or changed
    reach: set[str] = set()
    for members in stacks or [changed]:
        if changed.intersection(failing, members):
            reach.update(members)
    return reach


def undone_services(release: Release, groups: Mapping[str, Collection[str]]) -> set[str]:
    """Return the services whose new tasks the rollback of these groups stops."""
    runs = [_rollback_options(release, stack, group) for stack, group in groups.items()]
    return {name for run in runs for name in (*run["_roll_back"], *(removal["name"] for removal in run["services"]))}


def _job_options(release: Release, stack: str, group: Collection[str]) -> Json:
    """Return the options of the module `services` that undo the release for the jobs with a schedule in a group.

    Each run of such a job replaces its previous spec in Docker, so it returns by the record of its release.
    """
    names = [name for name in dict.fromkeys(release.scheduled) if name in group]
    return {"services": [{"name": name, "stack": stack, "_earlier_release": True} for name in names], "_roll_back": [], "_warned": True}


def _rollback_options(release: Release, stack: str, group: Collection[str]) -> Json:
    """Return the options of the module `services` that undo the release for a group, the last change first."""
    updated = [name for name in dict.fromkeys(reversed(release.updated)) if name in group]
    removals = []
    # A first release has nothing to return to, and a new service can be the successor of a removed one.
    if updated and not release.removed:
        # the plan allows a new service with data only beside updates of our own labels
        new = [name for name in release.created if name in group and name not in release.with_data]
        removals = [{"name": name, "state": "absent", "stack": stack} for name in new]
    return {"services": removals, "_roll_back": [name for name in updated if name not in release.returned]}
