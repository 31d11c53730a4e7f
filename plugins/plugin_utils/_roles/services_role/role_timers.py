# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The timers of the jobs that the role services or stacks deploys. Each manager needs them, also outside of the play."""

from __future__ import annotations

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from .jobs import schedules


@decision()
def choose_timer_managers(run: Run) -> Json:
    """Return the managers that get the timers, and warn about the others."""
    if not (run.own_play and run.changes_swarm and (role_schedules(run) or _removed(run))):
        return {"managers": []}
    managers = run.site.groups.managers
    excluded = [name for name in managers if not run.own_play.allows(name)]
    silent = [name for name in managers if run.live_manager and name not in (*run.reports, *excluded)]
    chosen = [name for name in managers if name not in (*excluded, *silent)]
    if _removed(run):
        # a timer without its job does nothing
        return {"managers": chosen}
    no_timer = "these managers get no new timer for a job with a schedule"
    warnings = []
    if excluded:
        warnings.append(f"{list_names(excluded)}: because of --limit, {no_timer}. Run again without it.")
    if silent:
        warnings.append(f"{list_names(silent)}: {no_timer}, because they did not answer. Run again when they do.")
    return {"managers": chosen, "warnings": warnings}


@module_task()
def install_role_timers(run: Run) -> Json:
    """Return the options that leave the timers of all other jobs alone."""
    if _removed(run):
        # a job that was recreated still has its schedule
        return {"unscheduled": sorted(set(_removed(run)).difference(role_schedules(run))), "only_listed": True}
    notifications = run.own.value("swarm_job_notifications") or []
    return {"schedules": role_schedules(run), "only_listed": True, "notifications": notifications}


def role_schedules(run: Run) -> dict[str, str]:
    """Return the schedule of each job that the role deploys."""
    acting = run.site[run.hosts.manager or run.host]
    return schedules(acting.stack_services if "stacks" in run.roles else acting.services_list)


def _removed(run: Run) -> list[str]:
    """Return the services that the deploy has removed. Empty before it."""
    return list(run.variable("__services_removed"))


def missing_timers(result: Json) -> list[str]:
    """Return a warning if a user's task with a module has created a job with a schedule."""
    jobs = result.get("_release", {}).get("need_timers")
    fix = "Deploy it with the role services or stacks, or run the playbook site."
    return [f"{list_names(jobs)}: a module installs no timer, so a new job with a schedule does not run. {fix}"] if jobs else []
