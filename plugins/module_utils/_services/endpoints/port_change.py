# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes of published ports. Two faults of Docker are in their way.

An Engine has one load balancer for each service and list of ports (moby libnetwork: serviceKey). That of the new ports cannot add the
virtual IP while an old task has it, so it never starts, and all ports close with the last old task. So the service gets a new virtual IP.

A task whose placement differs from that of its service is not replaced for new ports (swarmkit: IsTaskDirty). So the update is forced.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..._base.core.table import Document, Json, dig
from ..spec.model import forced_updates, is_job, with_forced
from ..spec.ports import read_ports
from ..spec.suspended_ports import has_suspended_ports, mesh_ports
from ..spec.tasks import ingress_networks, moved_tasks
from ..spec.writes import ServiceWrite, write_service


@dataclass(frozen=True)
class PortChange(ServiceWrite):
    """An update of a service that needs a new virtual IP on the ingress network first."""


def as_port_change(write: ServiceWrite, service: Document, stale: bool = False) -> ServiceWrite:
    """Return an update, as a PortChange if it is one. If the service is `stale`, tasks have other ports than its current spec."""
    before = read_ports(mesh_ports(service["Spec"].get("EndpointSpec")))
    after = read_ports(mesh_ports(write.body.get("EndpointSpec")))
    changes_ports = before and after and (stale or before != after)
    return write.as_kind(PortChange) if changes_ports and not is_job(service) else write


def forced(spec: Document) -> Json:
    """Return the spec with one more forced update, so that Docker replaces all tasks."""
    document = {"Spec": spec}
    return dict(with_forced(document, forced_updates(document) + 1)["Spec"])


def for_all_tasks(call: ServiceWrite, service: Document, moved: Collection[str]) -> ServiceWrite:
    """Return an update of the ports of a service, forced if its tasks have `moved`. Docker skips these, also to suspend the ports."""
    skips = service["Spec"]["Name"] in moved
    matters = has_suspended_ports(service["Spec"]) or _ports(call.body) != _ports(service["Spec"])
    return write_service(service, forced(call.body), call.verdict) if skips and matters else call


def skipped_tasks(service: Document, tasks: Sequence[Document]) -> list[Document]:
    """Return the running tasks that Docker would not replace for a change of the ports alone."""
    return [] if is_job(service) or has_suspended_ports(service["Spec"]) else moved_tasks(service, tasks)


def has_old_ports(service: Document, task: Document, announced: Collection[str] | None) -> bool:
    """Return whether one of the `skipped_tasks` has missed a change of the ports.

    `announced` are its ports in the gossip, None if unknown.
    """
    spec, previous = service["Spec"], service.get("PreviousSpec")
    if previous and _ports(previous) != _ports(spec):
        return True
    if bool(ingress_networks(task)) != bool(mesh_ports(spec.get("EndpointSpec"))):
        return True
    published = {f"Target: {port['TargetPort']}, Publish: {port.get('PublishedPort')}" for port in mesh_ports(service.get("Endpoint"))}
    return announced is not None and set(announced) != published


def _ports(spec: Document) -> object:
    return read_ports(dig(spec, ("EndpointSpec", "Ports")) or ())
