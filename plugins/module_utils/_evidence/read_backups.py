# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status of the backups of this host."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from typing import Any

from .._volume_backups import apply_backup as program


def read_backups(clock: float, services: Collection[str]) -> list[dict[str, Any]]:
    """One entry for each backup, without its credentials. `services` have a container here. Times are in seconds since 1970."""
    found = []
    for path in sorted(Path(program.SETTINGS).glob("*.json")):
        settings: dict[str, Any] = {}
        try:
            settings = program.load(str(path)) or {}
            status = program.load(f"{program.STATE}/{path.stem}/status.json") or {}
        except (program.Failed, OSError) as error:
            status = {"error": str(error), "last_attempt": clock}
        service, success = settings.get("service", ""), status.get("last_success")
        found.append(
            {
                "name": path.stem,
                "service": service,
                "has_data": service in services if service else bool(success or status.get("error")),
                "last_success": success,
                "age": None if success is None else max(clock - success, 0),
                "last_attempt": status.get("last_attempt"),
                "error": status.get("error", ""),
                "overdue": clock > status.get("due", 0) + settings.get("timeout", 0),
                "snapshot": status.get("snapshot", ""),
            }
        )
    return found
