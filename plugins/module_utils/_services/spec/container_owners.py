# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who owns a container. Docker cannot change a label, so a file on the host has the owners that came after the creation."""

from __future__ import annotations

from ..._base.core.table import Document
from .takeover import DEFINED_BY, Definer

OWNERS_FILE = "/var/lib/meshwork-swarm/container-owners.json"
FORMAT = "container-owners"


def container_definer(name: str, identity: str, labels: Document | None, taken_over: Document | None) -> Definer:
    """Return who has defined a container. `taken_over` is from the file, and has the `id` and `defined_by` for each name."""
    record = (taken_over or {}).get(name, {})
    if record.get("id") == identity:
        return Definer.parse(record["defined_by"])
    return Definer.parse((labels or {}).get(DEFINED_BY))
