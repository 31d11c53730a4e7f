# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the steps of a replacement wait for."""

from __future__ import annotations

from dataclasses import replace

from ..._base.core.errors import NotReady
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.plan import Step, Wait
from ..._networks.definitions.model import Networks, is_allocated
from ..._services.spec.model import stopping_seconds
from .model import NetworkService, UsedNetworks

REMOVED, ALLOCATED, UPDATED = "gone:", "allocated:", "updated:"
"""The conditions that steps wait for, followed by the name of the network or service."""
ROLLED_BACK = ("rollback_completed", "rollback_paused")
"""The update states after a failure with `failure_action: rollback`. All tasks run, but on their previous networks."""


def with_wait(step: Step, service: NetworkService) -> Step:
    """Return the step, followed by a wait until the tasks of its service are replaced."""
    return replace(step, awaits=UPDATED + service.progress.name, parts=service.batches, stopping=stopping_seconds(service.document))


def update_wait(service: NetworkService) -> Step:
    """Return the step that waits for an update which has begun earlier."""
    item = f"service {service.progress.name}"
    condition = f"the update of {item} is complete"
    return with_wait(Step("wait", item, f"wait until {condition}", Wait(condition)), service)


def subnet_wait(network: Item) -> Step:
    condition = f"network {network.name} has a subnet"
    return Step("wait", f"network {network.name}", f"wait until {condition}", Wait(condition), awaits=ALLOCATED + network.name)


def is_settled(awaited: str, current: Networks) -> bool:
    """Return whether the condition of a step is true. Raises NotReady if Docker has paused or rolled back the update."""
    kind, _colon, name = awaited.partition(":")
    if kind + ":" == UPDATED:
        service = _awaited_service(awaited, current)
        if service and (service.progress.stopped or service.progress.updating in ROLLED_BACK):
            verb = "rolled back" if service.progress.updating in ROLLED_BACK else "paused"
            raise NotReady(f"Docker {verb} an update. {service}. {_advice(service)}")
        return service is None or (service.settled and service.progress.done)
    if kind + ":" == ALLOCATED:
        return any(item.name == name and item.values["scope"] == "swarm" and is_allocated(item) for item in current.items)
    return all(name not in (item.id, item.name) for item in current.items)


def _advice(service: NetworkService) -> str:
    """Return how to continue after a failed update. Its cause can be on a node, so the entry can be right."""
    name = service.progress.name
    change = "deploy it first with `site --tags services` or the role services"
    if STACK_LABEL in (service.spec.get("Labels") or {}):
        # a deploy of the stack would continue the replacement before it updates any service
        change = f"make it in the Compose file, and first with `docker service update {name}`"
    return (
        f"`docker service ps --no-trunc {name}` shows the cause. "
        "Run the same command again to retry the update and continue the replacement. "
        f"If the service needs a change, {change}."
    )


def describe_wait(awaited: str, current: Networks) -> str:
    """Return the progress of the service that a step waits for."""
    service = _awaited_service(awaited, current)
    return str(service) if service else ""


def _awaited_service(awaited: str, current: Networks) -> NetworkService | None:
    kind, _colon, name = awaited.partition(":")
    return current.services.get(name) if kind + ":" == UPDATED and isinstance(current, UsedNetworks) else None
