# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds a database on an anonymous volume. Each new task gets another one, so no restore reaches it."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from pathlib import Path

from .._backup_program.apply_programs import Container

DATABASE_FILES = ("PG_VERSION", "*/PG_VERSION", "*/docker/PG_VERSION", "ibdata1", "aria_log_control", "WiredTiger")


def anonymous_database(containers: Sequence[Container], replaced: Collection[str] = ()) -> str:
    """Return the path of such a volume in the containers, or "". A temporary task has its new storage at the `replaced` paths."""
    for container in containers:
        for mount in container["Mounts"]:
            if not re.fullmatch("[0-9a-f]{64}", mount.get("Name") or "") or mount["Destination"] in replaced:
                continue
            if any(any(Path(mount["Source"]).glob(pattern)) for pattern in DATABASE_FILES):
                return str(mount["Destination"])
    return ""


def anonymous_reason(service: str, path: str) -> str:
    """Say what is wrong, and how to fix it."""
    return (
        f"service {service} has its database on an anonymous volume at {path}, so each new task starts empty. "
        f"Save a dump of the running task, mount a volume at exactly {path}, and then restore a dump"
    )
