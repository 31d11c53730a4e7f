# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for the timers of jobs with a schedule."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.spec.schedule import SCHEDULE_LABEL
from ..._model.run import Run
from ..._model.tasks import module_task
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
        return None if run.selection else {"is_manager": False}
    acting = run.site[run.hosts.manager or run.host]
    if run.selection and not has_schedules(acting):
        return None
    services = list(acting.services_list) if run.selects("services") else []
    pruned = []
    if run.selects("stacks"):
        services += acting.stack_services
        pruned = [stack["name"] for stack in acting.stacks_list if stack.get("prune") or stack.get("state") == "absent"]
    scheduled = schedules(services)
    unchanged = [service["name"] for service in services if _keeps_labels(service)]
    exclusive: Json = {"exclusive": False}
    if run.selects("services"):
        exclusive = exclusive_options(replace(run, host=run.hosts.manager or run.host), "services")
    unchanged += exclusive.pop("_declared", ())
    return {
        "schedules": scheduled,
        "unscheduled": sorted({service["name"] for service in services}.difference(scheduled, unchanged)),
        "unchanged": unchanged,
        "pruned": pruned,
        **exclusive,
        "only_listed": bool(run.selection),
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
    return service.get("labels") is None and not service.get("exact") and service.get("state") != "absent"
