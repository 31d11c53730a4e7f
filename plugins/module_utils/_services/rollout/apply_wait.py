# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""One look of the wait: what is not done yet, and what ends a release that is."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.errors import NotReady, SwarmError
from ..planner.model import Services, updating
from ..progress.service_progress import Progress, not_started, unfinished
from ..releases.on_failure import ROLLBACKS, awaited_rollbacks, open_rollbacks
from ..waiting.apply_canceled import continue_update, continued_warning
from .apply_stops import record_starts
from .read_awaited import hopeless_failures, why_left_out, with_absent_nodes
from .work import Rollout


def pending(run: Rollout, found: Services) -> Sequence[str]:
    """Return what the run still waits for. If that is nothing, complete its releases."""
    run.look_for_others(found)
    stopping = run.waiting.removed_tasks(run.engine, run.deadline, run.now()) if run.state.removed and run.waits else ()
    if stopping:
        return stopping
    changed = run.state.changed
    names = [name for name in run.awaited if name in changed or not run.context.only_changed]
    # an old release that fails its checks must not stop the later changes of a playbook
    resumed = () if run.verification.is_compared else run.state.resumed
    checked = () if run.context.skip_checks else (*run.state.updated, *run.state.created, *resumed)
    protected = [name for name in run.state.updated if run.on_failure.get(name) in ROLLBACKS]
    progress = run.others.judged(run.progress(names), protected)
    run.waiting.left_out = [service.name for service in progress if not service.overruled and why_left_out(run, service, found)]
    names = [name for name in names if name not in run.waiting.left_out]
    progress = [service for service in progress if service.name not in run.waiting.left_out]
    progress = [with_absent_nodes(run, service, found) for service in progress]
    progress = [_continued(run, service) if service.name in run.state.updated else service for service in progress]
    # in a plan, this failure would stop all other work
    progress = progress if run.checking else list(map(run.listed.with_dead_nodes, progress))
    run.waiting.look(run.engine, run.listed, progress, checked, hopeless_failures(run), run.now())
    run.waiting.read_health_checks(run.engine, run.here)
    run.waiting.read_port_causes(run.engine, run.here)
    run.state.replacing.update({name: run.clock for name, seen in run.state.replacing.items() if seen is None})
    try:
        left = unfinished(run.waiting.found, run.state.released)
    except NotReady:
        if not run.checking:
            run.waiting.find_causes(run.engine, run.listed)
        left = unfinished(run.waiting.found, run.state.released)
    left += not_started(found.items, run.state.replacing, run.clock)
    if not left and not run.checking:
        harm = run.cutovers.harm(run.listed)
        run.cutovers.complete(run.listed)
        run.verification.complete(set(names).difference(run.failing_checks))
        record_starts(run)
        if run.waits:
            run.history.close(names)
        if harm:
            raise SwarmError(harm)
    return left


def is_settled(run: Rollout, awaited: str, found: Services) -> bool:
    """Return whether the update or the rollbacks that a step awaits have ended."""
    names = awaited_rollbacks(awaited)
    if not names:
        name = awaited.removeprefix("updated:")
        return name in found.stuck or not any(updating(item) for item in found.items if item.name == name)
    progress = [continue_update(run, run.listed.by_name[service.name], service)[0] for service in run.progress(names)]
    remaining = open_rollbacks(awaited, progress)
    run.verification.forget(set(names).difference(service.name for service in remaining))
    if remaining and all(service.updating == "rollback_paused" for service in remaining):
        raise NotReady(f"Docker has paused the rollback of service {', '.join(service.name for service in remaining)}, too")
    return not remaining


def wait_status(run: Rollout, awaited: str, found: Services) -> str:
    remaining = open_rollbacks(awaited, run.progress(awaited_rollbacks(awaited)))
    return "; ".join(f"the rollback of {service}" for service in remaining)


def _continued(run: Rollout, found: Progress) -> Progress:
    # a continued rollback would look like a successful update, so the run first fails
    if found.updating != "paused":
        return found
    progress, has_continued = continue_update(run, run.listed.by_name[found.name], found)
    if has_continued:
        run.state.replacing[found.name] = None
        run.module.warn(continued_warning(found.name))
    return progress


def is_unchanged(run: Rollout) -> bool:
    # the wait for an old failure ends without a change of a task
    if any(not (service.done or service.monitor_left) and service.name in run.state.old_failures for service in run.waiting.found):
        return False
    # the monitor time of a task ends without a change of the task
    monitored = max((service.monitor_left for service in run.waiting.found), default=0)
    if monitored and run.now() >= run.read_at + monitored:
        return False
    return run.listed.still_starting({service.name for service in run.waiting.found if not service.done}, bool(monitored))
