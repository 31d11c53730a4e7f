# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for the timers of jobs with a schedule.

The roles services and stacks install the timers of the jobs that they deploy. Each manager needs them, also outside of the play.
"""

from collections.abc import Iterable
from dataclasses import replace

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.spec.schedule import SCHEDULE_LABEL
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..exclusive import exclusive_options


def schedules(services: Iterable[Json]) -> dict[str, str]:
    """Return the schedule of each entry that has one."""
    found = {}
    for service in services:
        labels = service.get("labels") or {}
        if SCHEDULE_LABEL in labels and service.get("state") != "absent":
            found[service["name"]] = str(labels[SCHEDULE_LABEL])
    return found


def has_schedules(own: Variables) -> bool:
    """Return whether any service or stack of these variables has a job with a schedule."""
    return bool(schedules(own.services_list)) or any(schedules(stack.services) for stack in own.stacks)


@module_task()
def install_job_timers(run: Run) -> Json | None:
    """Return what the run does to the jobs of the swarm. A deploy without a schedule leaves the timers to site."""
    if run.host not in run.site.groups.managers:
        return {"is_manager": False} if run.own.is_whole else None
    acting = run.site[run.hosts.manager or run.host]
    if not (acting.is_whole or has_schedules(acting)):
        return None
    services = list(acting.services_list) if run.selects("services") else []
    pruned = []
    if run.selects("stacks"):
        services += acting.stack_services
        pruned = [stack["name"] for stack in acting.stacks_list if stack.get("prune") is not False or stack.get("state") == "absent"]
    scheduled = schedules(services)
    unchanged = [service["name"] for service in services if _keeps_labels(service)]
    exclusive: Json = {"exclusive": False}
    if run.selects("services"):
        exclusive = exclusive_options(replace(run, host=run.hosts.manager or run.host), "services")
    return {
        "schedules": scheduled,
        "unscheduled": sorted({service["name"] for service in services}.difference(scheduled, unchanged)),
        "unchanged": unchanged,
        "pruned": pruned,
        **exclusive,
        "only_listed": not acting.is_whole,
        "notifications": run.own.value("swarm_job_notifications") or [],
    }


def omitted_timers(run: Run) -> list[str]:
    """Warn if the run deploys a job with a schedule, and its options keep it from the timers of a manager."""
    if not run.selects("services") and not run.selects("stacks"):
        return []
    skips_all = "services" in run.skipped_tags
    omitted = [name for name in run.site.groups.managers if skips_all or name not in run.targeted]
    if not omitted or not has_schedules(run.own):
        return []
    option = "--skip-tags services" if skips_all else "--limit"
    return [f"{list_names(omitted)}: because of {option}, these managers get no new timer for a job with a schedule. Run again without it."]


def _keeps_labels(service: Json) -> bool:
    return service.get("labels") is None and service.get("state") != "absent"


@decision()
def choose_timer_managers(run: Run) -> Json:
    """Return the managers that get the timers, and warn about the others."""
    if not (run.changes_swarm and (role_schedules(run) or _removed(run))):
        return {"managers": []}
    managers = run.site.groups.managers
    excluded = [name for name in managers if not run.may_change(name)]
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
