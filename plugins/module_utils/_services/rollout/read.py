# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a run reads before each plan: the services, their records and their data."""

from __future__ import annotations

import secrets
from dataclasses import replace

from ..._networks.definitions.capacity import with_planned_subnets
from ..planner.model import RequestedServices, Services
from ..planner.plan import find_removed
from ..progress.read import ServiceList
from ..releases.read_history import Records
from ..secrets.digest import SALT_BYTES
from ..spec.model import forced_updates
from .apply_stops import with_starts
from .read_room import read_running, with_room_in_incident
from .work import Rollout


def read_swarm(run: Rollout) -> Services:
    """Read the swarm, and complete the request with what only the swarm knows."""
    if not run.on_manager():
        return Services()
    run.read_at = run.now()
    run.listed = ServiceList(run.engine)
    run.records = Records(run.engine, run.listed, run.clock)
    run.requested, services = run.history.read(run.listed, run.records, run.images.as_written(run.requested))
    run.requested = with_starts(run)
    run.broken = services.broken
    services = replace(services, spaces=with_planned_subnets(services.spaces, run.context.subnets))
    former = {item.name: item for item in services.items if item.name in run.requested.recreate}
    present = [item for item in run.requested.items if item.state == "present"]
    logins = run.requested.logins.with_labels(present, {item.name: item for item in services.items}, secrets.token_bytes(SALT_BYTES))
    run.requested = replace(run.requested, former={**run.requested.former, **former}, logins=logins)
    # an entry that only scales a service, or waits for it, replaces no task
    defined = {item.name for item in present if {"image", "publish"} & set(item.values)}.difference(run.state.updated, run.state.created)
    if run.to_force is not None:
        run.overdue = run.listed.overdue(defined, run.clock, run.requested.wait_timeout or 0) if run.waits else {}
        forced, run.to_force = {*run.to_force, *run.overdue}, None
        run.state.forced.update({item.name: forced_updates(item.document) + 1 for item in services.items if item.name in forced})
    removed, _unlisted = find_removed(run.requested, services)
    settles = bool(run.state.updated or run.state.created or run.state.removed)
    services = replace(services, data=run.data.read(run.listed.documents, run.listed.tasks, [*present, *removed], settles))
    run.verification.read(run.records)
    run.must_stay = run.verification.needs_memory()
    stuck = run.listed.stuck(run.of_entries(services), run.clock)
    services = replace(services, stuck=stuck, unverified=run.verification.recorded)
    if not (run.watch and run.watch.applied):
        services = replace(services, stale=run.listed.stale(defined, run.announced))
    run.state.forced.update(run.images.forced_by_builds(run.requested, services))
    services = replace(services, running=read_running(run, services))
    run.requested = with_room_in_incident(run, services)
    run.requested = _with_builds(run, services)
    services = run.images.with_configs(services)
    # a run without steps plans again during its wait
    if run.others.has_looked:
        run.look_for_others(services)
    return services


def _with_builds(run: Rollout, found: Services) -> RequestedServices:
    """Return the request with its builds. A new build can run a job again, which then gets the release of the services."""
    suspects = run.progress([*found.worked]) if run.images.asks else []
    failing = {service.name for service in suspects if service.stopped or (service.failed and not service.done)}
    chosen = run.images.with_builds(run.requested, found, failing)
    with_reruns = run.history.with_reruns(chosen, found)
    return chosen if with_reruns is chosen else run.images.with_builds(with_reruns, found, failing)
