# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A job that the run removes later is no obstacle to the replacement of its network: it goes first."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from ..._base.core.plan import Call, Step
from ..._base.core.stack import stack_of
from ..._base.core.table import Document
from ..._services.spec.model import is_job
from .model import UsedNetworks


@dataclass(frozen=True)
class Removals:
    """The run removes the `absent` services, and those of the `pruned` stacks that are not `kept`."""

    absent: Sequence[str] = ()
    pruned: Sequence[str] = ()
    kept: Collection[str] = ()

    def includes(self, service: Document) -> bool:
        name = service["Spec"]["Name"]
        return name in self.absent or (stack_of(service) in self.pruned and name not in self.kept)


def without_removed_jobs(current: UsedNetworks, removals: Removals) -> tuple[UsedNetworks, list[Step]]:
    """Return the networks without these jobs, and the steps that remove them."""
    services = {}
    steps = []
    for name, service in current.services.items():
        if is_job(service.document) and removals.includes(service.document):
            call = Call("DELETE", f"/services/{service.document['ID']}")
            steps.append(Step("remove", f"service {name}", f"remove job {name} before its network is replaced", call))
        else:
            services[name] = service
    return replace(current, services=services), steps
