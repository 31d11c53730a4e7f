# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what only the node of a task knows: why its container has ended, and its full mounts."""

from __future__ import annotations

import os
import re
from collections import Counter
from contextlib import suppress
from pathlib import PurePosixPath
from typing import Any

from ..._backups.restic.apply_files import ORIGIN
from ..._base.core.credentials import without_credentials
from ..._base.core.errors import EngineError, EngineUnreachable
from ..._base.core.table import Document
from ..._cluster.membership.model import instant
from .errors import shortened
from .read_mounts import FileSystems, covering, is_empty, read_mounts, unseen_below

Shown = dict[str, Any]
TASK_ID, TASK = "com.docker.swarm.task.id", "com.docker.swarm.task.name"
MAX_ENDED, FOR_EACH_SLOT = 48, 2
"""Each container needs one call of the Engine."""
RETRIES = 3
"""The default of `--health-retries`."""


def read_ended(engine: Any, systems: FileSystems, clock: float) -> dict[str, Shown]:
    """Return the newest containers that have ended, by the ID of their task."""
    slots: Counter[str] = Counter()
    found: dict[str, Shown] = {}
    # the Engine lists the newest one first
    for listed in engine.get("/containers/json", {"filters": {"status": ["exited"], "label": [TASK_ID]}}) or ():
        slot = str(listed["Labels"].get(TASK) or "").rpartition(".")[0]
        slots[slot] += 1
        if slots[slot] <= FOR_EACH_SLOT and len(found) < MAX_ENDED:
            # the swarm can have removed it in the meantime
            with suppress(EngineError):
                container = engine.get(f"/containers/{listed['Id']}/json")
                found[listed["Labels"][TASK_ID]] = {**ending(container, clock), "full": full_mounts(engine, container, systems)}
    return found


def ending(container: Document, clock: float) -> Shown:
    """Return how a container has ended, how many seconds it `ran`, and how many ago. The output of its health check can be secret."""
    state: Document = container["State"]
    health: Document = state.get("Health") or {}
    retries = ((container.get("Config") or {}).get("Healthcheck") or {}).get("Retries") or RETRIES
    began, ended = (instant(str(state.get(key) or "")) or clock for key in ("StartedAt", "FinishedAt"))
    # Docker sets the status of each stopped container to unhealthy, so only the failed checks count
    unhealthy = int(health.get("FailingStreak") or 0) >= retries
    return {
        "exit_code": int(state.get("ExitCode") or 0),
        "out_of_memory": bool(state.get("OOMKilled")),
        "memory_limit": int((container.get("HostConfig") or {}).get("Memory") or 0),
        "failed_check": next((int(check["ExitCode"]) for check in reversed(health.get("Log") or ()) if unhealthy and check["ExitCode"]), 0),
        "ran": round(ended - began, 1),
        "age": round(clock - ended, 1),
    }


def full_mounts(engine: Any, container: Document, systems: FileSystems) -> dict[str, str]:
    """Return the writable mounts of a container on full file systems: the mount point on the host, by the path in the container."""
    mounts = [mount for mount in container.get("Mounts") or () if systems.full and mount.get("RW")]
    found = {str(mount["Destination"]): systems.full_at(_source(engine, mount)) for mount in mounts}
    return {path: place for path, place in found.items() if place}


def covered_mounts(engine: Any, container: Document, systems: FileSystems) -> list[Shown]:
    """Return the folders of a running container (`target`) whose `source` a later mount at `point` hides, on or below its mounts."""
    sources = {str(mount["Destination"]): _source(engine, mount) for mount in container.get("Mounts") or ()}
    sources = {target: source for target, source in sources.items() if source.startswith("/")}
    try:
        details = engine.get(f"/containers/{container['Id']}/json") if sources else {"State": {"Pid": 0}}
        # with the propagation rslave, the later mount is in the container, too
        seen = {mount.point: mount for mount in read_mounts(details["State"]["Pid"])} if details["State"]["Pid"] else {}
        resolved = {target: systems.resolved(source) for target, source in sources.items() if target in seen}
    except (EngineError, OSError):
        # it has stopped in the meantime
        return []
    found = []
    for target, source in resolved.items():
        point = covering(systems.mounts, source, seen[target])
        if point:
            found.append({"target": target, "source": sources[target], "point": point})
        elif _wants_mounts_below(engine, details, source, target):
            below = unseen_below(systems.mounts, source, target, seen)
            found += [{"target": path, "source": below_point, "point": below_point} for path, below_point in below.items()]
    return found


def _wants_mounts_below(engine: Any, container: Document, source: str, target: str) -> bool:
    """Return whether a mount needs the file systems below it.

    Programs that watch the host mount /, /run or the folder of Docker, where file systems come and go.
    """
    watched = (str(engine.get("/info").get("DockerRootDir") or ""), "/run")
    mounts = (container.get("HostConfig") or {}).get("Mounts") or ()
    single = any(mount.get("Target") == target and (mount.get("BindOptions") or {}).get("NonRecursive") for mount in mounts)
    return not single and not any(PurePosixPath(folder).is_relative_to(source) for folder in watched)


def read_volumes(engine: Any, systems: FileSystems) -> dict[str, Shown]:
    """Return the named volumes on the disk of this host: when each was `created`, whether it is `empty`, and the `origin` of its data."""
    return {
        str(volume["Name"]): {
            "created": instant(str(volume.get("CreatedAt") or "")) or 0.0,
            "empty": is_empty(str(volume["Mountpoint"])),
            "origin": _origin(str(volume["Mountpoint"])),
        }
        for volume in engine.get("/volumes").get("Volumes") or ()
        if volume.get("Driver") == "local" and not volume.get("Options") and not re.fullmatch("[0-9a-f]{64}", volume["Name"])
        if not systems.can_hang(systems.resolved(volume["Mountpoint"]))
    }


def _origin(folder: str) -> str:
    try:
        return os.getxattr(folder, ORIGIN).decode()
    except OSError:
        return ""


def read_troubled(engine: Any, clock: float) -> dict[str, Shown]:
    """Return the standalone containers that do not run, or are unhealthy, by their name."""
    found: dict[str, Shown] = {}
    hangs = False
    for query in ({"status": ["created", "restarting", "exited", "dead"]}, {"health": ["unhealthy"]}):
        for listed in engine.get("/containers/json", {"all": True, "filters": {**query, "is-task": ["false"]}}) or ():
            name = str((listed.get("Names") or [""])[0]).lstrip("/")
            found.setdefault(name, {"state": str(listed["State"])})
            if hangs or len(found) > MAX_ENDED:
                continue
            try:
                container = engine.get(f"/containers/{listed['Id']}/json")
            except EngineUnreachable:
                # a container that starts on a share that hangs is locked, although the Engine works
                hangs = True
                continue
            except EngineError:
                continue
            error = shortened(without_credentials(str(container["State"].get("Error") or "")))
            restart = str((container["HostConfig"].get("RestartPolicy") or {}).get("Name") or "no")
            found[name].update(ending(container, clock), error=error, restart=restart)
    return found


def _source(engine: Any, mount: Document) -> str:
    """Return the path of a mount on the host. A volume with options is mounted only while a container runs."""
    if mount.get("Type") != "volume":
        return str(mount.get("Source") or "")
    try:
        volume = engine.get(f"/volumes/{mount['Name']}") if mount.get("Driver") == "local" else {}
    except EngineError:
        return ""
    options, path = volume.get("Options") or {}, str(volume.get("Mountpoint") or "")
    if "bind" in str(options.get("o") or ""):
        return str(options.get("device") or "")
    return path if not options or (options.get("type") == "tmpfs" and os.path.ismount(path)) else ""
