# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option `on_failure`: what happens if the tasks of an updated service do not run."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace
from typing import Any, Optional

from ..._base.core.errors import InvalidOption, at
from ..._base.core.item import Item
from ..._base.core.plan import Step, Verdict, Wait
from ..._base.core.table import Document, dig
from ..endpoints.port_change import PortChange, as_port_change
from ..local_data.data_steps import correction_of_rollback
from ..progress.service_progress import Progress
from ..registries.builds import with_earlier_build
from ..spec.auto_pin import has_auto_pin, with_pin_of
from ..spec.image_names import image_of
from ..spec.model import JOBS, forced_updates, with_forced
from ..spec.spec import has_placement, with_placement
from ..spec.writes import write_service
from .unverified import was_rolled_back

ROLLED_BACK = "rolled-back:"
"""What the step of a rollback waits for, with the name of the service after it."""
RUNS = "runs:"
"""The same for a rollback that is an update for Docker."""
ACTION = "update_config.failure_action"
ROLLBACK_ALL = "rollback_all"
"""The module rolls back the service that has failed. `ModuleRuns.run_release` on the controller then rolls back the others."""
ROLLBACKS = ("rollback", ROLLBACK_ALL)
POLICIES = ["fail", "pause", *ROLLBACKS]
WaysBack = Mapping[str, Optional[Document]]
"""The last working spec of the services for which it is not Docker's previous one. None if there is nothing to return to."""


def with_on_failure(item: Item, policy: str) -> Item:
    """Return the service with the failure_action for its `on_failure`: Docker pauses an update only with `failure_action: pause`.

    Raises InvalidOption if the two contradict each other, and for a job.
    """
    if policy in ("fail", ROLLBACK_ALL):
        return item
    if item.values.get("mode") in JOBS:
        raise InvalidOption(at(item.where, "on_failure"), "fail for a job, since jobs have no updates", policy)
    if policy == "rollback":
        return item
    requested = item.values.get(ACTION)
    if requested not in (None, "pause"):
        raise InvalidOption(at(item.where, "on_failure"), f"fail or rollback with `{ACTION}: {requested}`", policy)
    return replace(item, values={**item.values, ACTION: "pause"})


def plan_rollback(
    items: Sequence[Item],
    found: Sequence[Progress],
    policies: Mapping[str, str],
    updated: Container[str],
    created: Container[str],
    ways_back: WaysBack,
) -> tuple[list[Step], list[str]]:
    """Plan the rollbacks of `updated` services whose tasks do not run, and explanations for services without a rollback.

    `policies` has the `on_failure` of each service. If a service was neither updated nor `created` in this run, its tasks have failed for
    another reason, such as a lost node. A rollback that has already started is not repeated: it would restore the failed version.
    """
    by_name = {item.name: item for item in items}
    steps: list[Step] = []
    explanations: list[str] = []
    for progress in found:
        policy = policies.get(progress.name, "fail")
        if progress.name in updated and progress.canceled and progress.updating == "rollback_paused" and not ways_back.get(progress.name):
            steps.append(_complete_rollback(progress.name))
            continue
        if progress.job or policy == "fail" or progress.name not in by_name:
            continue
        service = by_name[progress.name]
        # Docker's own rollback can have returned to a release that never worked
        is_settled = not ways_back.get(progress.name) if was_rolled_back(service.document) else progress.done
        if is_settled:
            continue
        if policy in ROLLBACKS and progress.name in updated:
            if _can_return(service, ways_back):
                steps.append(_roll_back(service, progress, ways_back))
            else:
                explanations.append(f"Service {progress.name} is not rolled back, because Docker has no version of it that worked")
        elif policy in ROLLBACKS and progress.name in created:
            explanations.append(f"Service {progress.name} is new, so there is no previous version for a rollback")
        elif policy == "pause" and progress.name in updated and progress.updating != "paused":
            explanations.append(f"Docker pauses the update of service {progress.name} only when a task fails")
    return _together(steps), explanations


def _complete_rollback(name: str) -> Step:
    """Return the step for a rollback that Docker has begun, and then paused for a canceled task. Its wait continues it."""
    wait = Wait(f"the rollback of service {name} is complete")
    return Step("wait", f"service {name}", f"complete the rollback of service {name}", wait, awaits=f"{ROLLED_BACK}{name}", name=name)


def _together(rollbacks: Sequence[Step]) -> list[Step]:
    """Return rollbacks of which only the last one waits, for all of them. So one that fails does not leave the other services down."""
    if not rollbacks:
        return []
    last = replace(rollbacks[-1], awaits=" ".join(step.awaits for step in rollbacks))
    return [*(replace(step, awaits="") for step in rollbacks[:-1]), last]


def found_paused(items: Sequence[Item], found: Sequence[Progress], ways_back: WaysBack) -> list[Step]:
    """Plan the rollbacks of the `found` services, whose updates Docker paused before this run."""
    by_name = {item.name: item for item in items}
    paused = [service for service in found if service.stopped and _can_return(by_name[service.name], ways_back)]
    impact = "its update has failed, and the run fails afterwards"
    return _together([replace(_roll_back(by_name[service.name], service, ways_back), impact=impact) for service in paused])


def requested_rollbacks(items: Sequence[Item], found: Sequence[Progress], names: Sequence[str], ways_back: WaysBack) -> list[Step]:
    """Return the rollbacks of the named services, in this order. A second one would undo the first."""
    services = {item.name: item for item in items}
    progress = {service.name: service for service in found}
    steps = []
    for name in names:
        if name not in services or progress[name].job or was_rolled_back(services[name].document):
            continue
        if _can_return(services[name], ways_back):
            steps.append(_roll_back(services[name], progress[name], ways_back))
    return steps


def _can_return(service: Item, ways_back: WaysBack) -> bool:
    return bool(ways_back.get(service.name, service.document.get("PreviousSpec")))


def _roll_back(service: Item, found: Progress, ways_back: WaysBack) -> Step:
    call = write_service(service.document, service.document["Spec"], Verdict.KNOWN_SPEC, to_previous=True)
    description = f"roll back service {service.name} to its previous version"
    recorded = ways_back.get(service.name)
    if recorded:
        # the record is older than the pin that the update has given to the previous spec
        fallback = service.document.get("PreviousSpec") or {}
        if has_auto_pin(fallback):
            recorded = with_pin_of(recorded, fallback)
        service = replace(service, document={**service.document, "PreviousSpec": recorded})
        description = f"roll back service {service.name} to its last working version, {image_of(recorded)}"
    corrected = correction_of_rollback(service.document) or recorded
    previous = corrected or service.document.get("PreviousSpec") or service.document["Spec"]
    earlier_build = with_earlier_build(previous, service.document["Spec"])
    if earlier_build:
        previous = earlier_build
        description += ", with the digest of its earlier build"
    restored = {"Spec": with_placement(previous)}
    forced = with_forced(restored, forced_updates(service.document) + 1)["Spec"]
    update = as_port_change(write_service(service.document, forced, Verdict.KNOWN_SPEC), service.document)
    instead = Step("rollback", f"service {service.name}", description, update, awaits=f"{RUNS}{service.name}", name=service.name)
    # the load balancer of the previous ports has ended with their last task
    if isinstance(update, PortChange) and not found.old:
        return instead
    # Docker never completes the rollback of a global service without tasks
    if found.without_nodes:
        return instead
    # Docker's rollback would stop the tasks first, while an update follows update_config
    keeps_serving = 0 < found.running == found.requested and _starts_first(previous) and _starts_first(service.document["Spec"])
    if corrected or earlier_build or keeps_serving or (has_placement(service.document["Spec"]) and not has_placement(previous)):
        return replace(instead, call=write_service(service.document, restored["Spec"], Verdict.KNOWN_SPEC))
    return Step("rollback", f"service {service.name}", description, call, awaits=f"{ROLLED_BACK}{service.name}", name=service.name)


def _starts_first(spec: Mapping[str, Any]) -> bool:
    """Return whether a service updates with start-first, and has no settings of its own for a rollback."""
    return dig(spec, ("UpdateConfig", "Order")) == "start-first" and not spec.get("RollbackConfig")


def awaited_rollbacks(awaited: str) -> list[str]:
    """Return the services for whose rollbacks a step waits."""
    return [condition.partition(":")[2] for condition in awaited.split() if condition.startswith((ROLLED_BACK, RUNS))]


def open_rollbacks(awaited: str, found: Sequence[Progress]) -> list[Progress]:
    """Return the services whose rollback is not complete. Docker pauses that of a periodic job when its task ends with 0, too."""
    remaining = []
    for service in found:
        # a rollback with a cutover has no state in Docker, and a continued one has that of an update
        if f"{RUNS}{service.name}" in awaited.split() or service.periodic or not service.updating.startswith("rollback"):
            is_open = not service.done
        else:
            is_open = service.updating in ("rollback_started", "rollback_paused")
        if is_open:
            remaining.append(service)
    return remaining
