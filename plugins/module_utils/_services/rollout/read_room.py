# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The running tasks that decide whether a deploy has room for its new ones."""

from __future__ import annotations

from dataclasses import replace

from ..._base.core.item import Item
from ..._cluster.nodes.model import takes_tasks
from ..planner.model import RequestedServices, Services
from ..planner.new_tasks import NoRoom
from ..planner.plan import plan_services
from ..spec.room import Workload
from ..spec.scheduling import needs_room
from ..spec.tasks import is_running
from .work import Rollout

ORDER = "update_config.order"


def read_running(run: Rollout, found: Services) -> tuple[Workload, ...]:
    """Return the requested services that can lack room, and the others that take it. Most runs have none."""
    if not found.nodes or (run.watch and run.watch.applied):
        return ()
    entries = {entry.name: entry for entry in run.requested.items if entry.state == "present"}
    all_active = all(map(takes_tasks, found.nodes))
    limited = set()
    for service in found.items:
        if service.name in entries and (not all_active or needs_room({**service.values, **entries[service.name].values})):
            limited.add(service.name)
    if not limited:
        return ()
    services = [service for service in found.items if service.name in limited or needs_room(service.values)]
    tasks = run.listed.tasks([service.id for service in services])
    return tuple(Workload(service.document, tuple(filter(is_running, tasks[service.id]))) for service in services)


def with_room_in_incident(run: Rollout, found: Services) -> RequestedServices:
    """Return the request in which a restart or a rollback has the order stop-first, if start-first would never end."""
    requested = run.requested
    urgent = {entry.name for entry in requested.items if requested.rolls_back or (entry.name in requested.force and not entry.values)}
    # the wait compares the entry with what this run has sent
    names = {service.name for service in found.items if service.name in run.state.updated and service.values[ORDER] == "stop-first"}
    if urgent.difference(run.state.updated).intersection(service.name for service in found.running):
        problems = plan_services(requested, found).problems
        names.update(problem.service for problem in problems if isinstance(problem, NoRoom) and problem.stop_first_helps)
    names &= urgent
    if not names:
        return requested
    return replace(requested, items=tuple(_stopping_first(entry) if entry.name in names else entry for entry in requested.items))


def _stopping_first(entry: Item) -> Item:
    return replace(entry, values={**entry.values, ORDER: "stop-first"})
