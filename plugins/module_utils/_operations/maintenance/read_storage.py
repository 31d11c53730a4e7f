# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the services with their tasks, and what this host knows about its storage."""

from __future__ import annotations

import os
import stat
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ..._base.engine.client import Engine
from ..._services.local_data.read_filesystems import filesystems
from ..._services.spec.local_data import Storage
from .workload import Service, read_services

OWN_MOUNTS = ("overlay", "nsfs", "proc", "sysfs", "cgroup", "cgroup2", "tmpfs", "devpts", "mqueue")
"""A host has some of these for each container."""


def read_storage(engine: Engine) -> dict[str, Any]:
    """Return the fields of Storage, for another module. The options of a volume can have a password, so only their kind is left."""
    listed = (engine.get("/volumes") or {}).get("Volumes") or ()
    volumes = {}
    for volume in listed:
        if volume["Driver"] != "local" or volume.get("Options"):
            volumes[volume["Name"]] = {"Driver": volume["Driver"], "Options": _kind(volume.get("Options") or {})}
    mounts = filesystems() if engine.on_this_host else {}
    containers = (engine.get("/containers/json") or ()) if engine.on_this_host else ()
    sources = {str(mount["Source"]) for container in containers for mount in container.get("Mounts") or () if mount.get("Type") == "bind"}
    # a path on a share whose server is down would block
    local = [path for path in sorted(sources) if path.startswith(("/run/", "/var/", "/tmp/"))]
    return {
        "volumes": volumes,
        "filesystems": {point: kind for point, kind in mounts.items() if kind not in OWN_MOUNTS},
        "sockets": list(filter(_is_socket, local)),
        "docker_root": engine.get("/info").get("DockerRootDir") or "",
    }


def _kind(options: Mapping[str, str]) -> dict[str, str]:
    words = ["addr=" if word.startswith("addr=") else word for word in str(options.get("o") or "").split(",")]
    kept = [word for word in words if word in ("bind", "rbind", "addr=")]
    return {"type": options.get("type", ""), "o": ",".join(kept), "device": options.get("device", "") if set(kept) - {"addr="} else ""}


def _is_socket(path: str) -> bool:
    with suppress(OSError):
        return stat.S_ISSOCK(os.stat(path).st_mode)
    return False


def list_services(engine: Engine, storage: Mapping[str, Mapping[str, Any]] | None = None) -> tuple[Service, ...]:
    """Return the services with their tasks. `storage` has that of some nodes by ID. The other nodes count as set up like this manager."""
    services = engine.get("/services") or ()
    tasks = engine.get("/tasks", {"filters": {"desired-state": ["ready", "running"]}}) or ()
    known = {node: Storage(**fields) for node, fields in (storage or {}).items()}
    found = read_services(services, tasks, known)
    if any(service.data and service.placed.keys() - known.keys() for service in found):
        return read_services(services, tasks, {**known, "": Storage(**read_storage(engine))})
    return found
