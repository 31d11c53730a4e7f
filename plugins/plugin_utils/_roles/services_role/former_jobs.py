# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warns about the jobs with a schedule that the inventory no longer has. After a rename, a job would run under both names."""

from __future__ import annotations

from collections.abc import Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import names
from .jobs import schedules


def former_job_warnings(run: Run, plans: Sequence[Json]) -> list[str]:
    """Return the warnings for the jobs that a manager has listed in its plan of the timers."""
    listings = (plan["results"].get("_jobs") for plan in plans if plan["phase"] == "job_timers")
    jobs = next(filter(None, listings), ())
    if not jobs or "action" in run.selection:
        return []
    acting = run.site[run.hosts.manager or run.host]
    listed = {*names(acting.services_list), *names(acting.stack_services)}
    former = [job for job in jobs if job["name"] not in listed]
    warnings = _of_stacks(acting, former) if run.selects("stacks") else {}
    if run.selects("services"):
        warnings.update(_of_services(acting, former, jobs))
    if not warnings:
        return []
    # a deploy sees only the entries that it has selected
    whole = Variables(acting.raw, acting.template)
    if whole.problems_of("services_list"):
        return []
    return [warning for name, warning in warnings.items() if name not in names(whole.services_list)]


def _of_stacks(acting: Variables, former: Sequence[Json]) -> dict[str, str]:
    """Return a warning by name for each job that is no longer in the files of a stack without `prune`."""
    removing = {entry["name"] for entry in acting.stacks_list if entry.get("prune") or entry.get("state") == "absent"}
    keeping = {stack.name for stack in acting.stacks} - removing
    warnings = {}
    for job in former:
        name = job["name"]
        if job["stack"] in keeping:
            reason = f"this job is no longer in the files of stack {job['stack']}, but still runs on its schedule"
            warnings[name] = f"service {name}: {reason}. Set `prune: true` for the stack, or run `docker service rm {name}`."
    return warnings


def _of_services(acting: Variables, former: Sequence[Json], jobs: Sequence[Json]) -> dict[str, str]:
    """Return a warning by name for each job that this collection created, if the run creates another one.

    Without a new job, nothing suggests a rename, and the plan lists the job among the objects that the inventory lacks.
    """
    created = [name for name in schedules(acting.services_list) if name not in names(jobs)]
    if not created or acting.services_exclusive:
        return {}
    variable = acting.source("services_list")
    reason = f"this job is not in {variable}, but still runs on its schedule, beside the new {list_names(created)}"
    warnings = {}
    for job in former:
        name = job["name"]
        if job["is_owned"]:
            fix = f"If you have renamed it, add `{{name: {name}, state: absent}}` to {variable}, and run the playbook site"
            warnings[name] = f"service {name}: {reason}. {fix}."
    return warnings
