# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option `restore_on_create`: site creates the service without replicas, restores, and scales it up.

A label has the replicas meanwhile, so the next run continues after an interruption.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..._base.core.plan import Step
from ..._base.core.table import Document, dig
from ..._services.spec.local_data import AWAITS_LABEL
from .service import read_stopped, update_step, without_label


def awaits_restore(spec: Document) -> bool:
    """Return whether site created a service for a restore, and nothing has started it since."""
    return AWAITS_LABEL in (spec.get("Labels") or {}) and not dig(spec, ("Mode", "Replicated", "Replicas"))


def due_backups(backups: Mapping[str, str], services: Sequence[Document]) -> list[str]:
    """List the backups whose service has not started yet. `backups` has the service of each."""
    started = {service["Spec"]["Name"] for service in services if not awaits_restore(service["Spec"])}
    return [name for name, service in backups.items() if service not in started]


def restore_step(backup: str, service: str) -> Step:
    """Describe a restore in the plan of the site."""
    description = f"restore backup {backup} before service {service} first starts, if it has a snapshot and the node has no data"
    return Step("restore", f"backup {backup}", description, "the role restore_volume")


def look_step(backup: str, service: str) -> Step:
    """Describe the test of a backup without `restore_on_create`."""
    description = f"check that backup {backup} has no snapshot before service {service} first starts"
    return Step("check", f"backup {backup}", description, "restic snapshots")


def release_step(service: Document) -> Step:
    """Plan the first start of a service that awaits its restore."""
    spec = without_label(service["Spec"], AWAITS_LABEL)
    spec["Mode"] = {"Replicated": {"Replicas": read_stopped(service["Spec"], AWAITS_LABEL).replicas}}
    return update_step(service, spec, f"start service {spec['Name']}")
