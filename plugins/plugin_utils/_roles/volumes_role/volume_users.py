# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services that keep a volume with `state: absent` from being removed. A worker does not know them, so a manager lists them."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._services.volumes.model import service_user
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.common import VOLUMES_SERVICES
from ..entries import absent


def removes_volumes(run: Run) -> bool:
    """Return whether a host of the run has a volume with `state: absent`."""
    return any(absent(run.site[name].volumes_list) for name in run.active)


@module_task(only_reads=True)
def read_volume_users(run: Run) -> Json | None:
    """Return what a manager reads for the volumes of all hosts."""
    return {"gather": ["services"]} if removes_volumes(run) else None


def volume_users(run: Run, defined: Sequence[Json], changed: Collection[str]) -> Json:
    """Return the services for the module `volumes`, however many tasks they have, and also for a drained node.

    The plan takes those that are `defined` in the inventory in place of those that the run will have `changed`. The run reads them again.
    """
    listed = run.result(VOLUMES_SERVICES).get("services")
    if listed is None:
        return {"needs_services": bool(run.site.groups.managers)}
    if run.planning:
        kept = [
            service for service in listed if f"service {service['name']}" not in changed and f"stack {service.get('stack')}" not in changed
        ]
        listed = [*kept, *defined]
    return {"services": [service for service in map(service_user, listed) if service["mounts"]]}
