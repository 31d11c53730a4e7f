# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which services keep local data on certain nodes, and which data a host has before it joins."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence

from ..._base.core.table import Document, Json, dig
from ..._base.engine.client import Engine

_CONSTRAINTS = ("TaskTemplate", "Placement", "Constraints")
_REPLICAS = ("Mode", "Replicated", "Replicas")


def read_bound_services(engine: Engine) -> list[Json]:
    """List the replicated services that have constraints and local data."""
    specs = [service["Spec"] for service in engine.get("/services") or ()]
    bound = [_with_data(spec) for spec in specs if _can_be_bound(spec)]
    return [service for service in bound if service["sources"]]


def _can_be_bound(spec: Document) -> bool:
    has_mounts = dig(spec, ("TaskTemplate", "ContainerSpec", "Mounts"))
    return bool(has_mounts and dig(spec, _CONSTRAINTS) and dig(spec, _REPLICAS) is not None)


def _with_data(spec: Document) -> Json:
    # Python compiles these files in each run, and many swarms do not need them
    from ..._services.local_data.database_mounts import database_mounts
    from ..._services.spec.local_data import is_pinned, local_data

    return {
        "name": spec["Name"],
        "constraints": dig(spec, _CONSTRAINTS),
        "replicas": dig(spec, _REPLICAS),
        "is_pinned": is_pinned(spec),
        # the name of a volume with a template is not known before its task starts
        "sources": [data.source for data in local_data(spec) if "{{" not in data.source],
        "databases": [data.source for data in database_mounts(spec)],
    }


def read_volume_names(engine: Engine) -> list[str]:
    """Read the names of the local volumes. A host can have thousands of anonymous ones, which no entry mounts."""
    volumes = (engine.get("/volumes") or {}).get("Volumes") or ()
    return [volume["Name"] for volume in volumes if volume["Driver"] == "local" and not re.fullmatch("[0-9a-f]{64}", volume["Name"])]


def read_machine(engine: Engine, sources: Sequence[str]) -> Json:
    """Read the hostname of the future node, and which of these volumes and folders are missing or empty."""
    volumes = {volume["Name"]: volume for volume in engine.get("/volumes").get("Volumes") or ()}
    empty = []
    for source in sources:
        if source.startswith("/"):
            is_empty = _is_empty(source)
        elif source in volumes:
            # Docker mounts a volume with options only while a container uses it
            volume = volumes[source]
            is_empty = volume["Driver"] == "local" and not volume.get("Options") and _is_empty(volume["Mountpoint"])
        else:
            is_empty = True
        if is_empty:
            empty.append(source)
    return {"hostname": engine.get("/info")["Name"], "empty": empty}


def _is_empty(path: str) -> bool:
    """Return whether a path certainly has no data. A new file system has only lost+found."""
    try:
        with os.scandir(path) as entries:
            return all(entry.name == "lost+found" for entry in entries)
    except FileNotFoundError:
        return True
    except OSError:
        return False
