# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy must find in the swarm, so that its plan needs no other host than the manager."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ....module_utils._base.core.constraint import canonical
from ....module_utils._base.core.table import Document

NEW_NETWORK = "a network is new"


@dataclass(frozen=True)
class Needs:
    """The `networks` of a deploy, the mounts and the placement of its `services`, the mode of its `ports`, and the number of `nodes`."""

    networks: Sequence[str] = ()
    services: Sequence[Document] = ()
    ports: Mapping[str, str] = field(default_factory=dict)
    nodes: int = 0

    def unmet(self, report: Document) -> list[str]:
        """Return why the plan needs the other hosts. `report` is that of the manager."""
        reasons = []
        existing = {network["name"] for network in report.get("networks", ())}
        if not existing.issuperset(self.networks):
            reasons.append(NEW_NETWORK)
        listed = {service["name"]: service for service in report.get("services", ())}
        if any(_needs_other_mounts(service, listed.get(service["name"], {})) for service in self.services):
            reasons.append("a service has new mounts")
        if any(_has_no_node(listed.get(service["name"], {})) for service in self.services):
            reasons.append("only the hosts know where a stopped service has its data")
        published = report.get("_published", self.ports)
        if any(published.get(port) != mode for port, mode in self.ports.items()):
            reasons.append("a published port is new")
        if len(report.get("nodes", ())) < self.nodes:
            reasons.append("the swarm has fewer nodes than the inventory")
        return reasons


def _needs_other_mounts(requested: Document, found: Document) -> bool:
    """Return whether a task can need a volume or a folder that no task has needed on its node."""
    if _sources(requested) - _sources(found):
        return True
    if not _sources(requested) or "placement" not in requested or requested.get("pinned"):
        return False
    return bool(_constraints(found) - _constraints(requested))


def _has_no_node(found: Document) -> bool:
    return bool(_sources(found)) and found.get("replicas") == 0 and not found.get("pinned")


def _sources(service: Document) -> set[str]:
    return {str(mount["source"]) for mount in service.get("mounts") or () if mount.get("source")}


def _constraints(service: Document) -> set[str]:
    placement = service.get("placement") or {}
    return set(map(canonical, placement.get("constraints") or ()))
