# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the volumes of this host, their containers, and the requested paths."""

from __future__ import annotations

import grp
import os
import platform
import pwd
import socket
import stat
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.table import read, show
from ..._base.engine.client import Engine
from ..._networks.attachments.aside import entry_name
from ..._networks.definitions.read_overlays import container_name
from ..spec.placement import has_platform, meets
from .model import OF_USER, User, parse_users, read_volume, service_user
from .plan import Folder, Holder, RequestedVolumes, Volumes

OF_ENGINE = (
    "/var/run/docker",
    "/run/docker",
    "/var/lib/docker",
    "/etc/docker",
    "/run/containerd",
    "/var/run/containerd",
    "/usr/bin/docker",
)
"""The beginnings of paths that come with Docker."""


def read_volumes(engine: Engine, requested: RequestedVolumes, installed: bool) -> Volumes:
    """Read the volumes and folders. If Docker is not `installed` yet, its own paths are not checked."""
    items = [read_volume(document) for document in (engine.get("/volumes") or {}).get("Volumes") or ()]
    paths = [item.name for item in requested.folders]
    paths += [path for _name, path in requested.sources()]
    if not installed:
        paths = [path for path in paths if not path.startswith(OF_ENGINE)]
    elif not engine.on_this_host:
        paths = []
    removes = any(item.state == "absent" for item in requested.volumes)
    return Volumes(
        {item.name: item for item in items},
        read_holders(engine) if removes else {},
        _paths(paths),
        _ids(requested.folders),
        (os.geteuid(), os.getegid()),
    )


def read_holders(engine: Engine) -> dict[str, list[Holder]]:
    """Read the containers that mount each volume."""
    found: dict[str, list[Holder]] = {}
    for container in engine.get("/containers/json", {"all": "true"}) or ():
        labels = container.get("Labels") or {}
        owners = tuple(f"{kind} {labels[label]}" for kind, label in (("service", SERVICE_LABEL), ("stack", STACK_LABEL)) if label in labels)
        ended = SERVICE_LABEL in labels and container["State"] in ("exited", "dead", "created")
        # a container that was set aside goes with its entry
        owners = owners or (f"container {entry_name(container_name(container), container['Id'])}",)
        for mount in container.get("Mounts") or ():
            found.setdefault(mount.get("Name"), []).append(Holder(container["Id"], owners, ended, container["State"] == "created"))
    return found


def _paths(paths: Iterable[str]) -> dict[str, Folder | None]:
    found: dict[str, Folder | None] = {}
    for path in paths:
        try:
            status = os.stat(path)
        except (FileNotFoundError, NotADirectoryError):
            found[path] = None
        except (OSError, ValueError):
            continue
        else:
            found[path] = Folder(status.st_uid, status.st_gid, stat.S_IMODE(status.st_mode), stat.S_ISDIR(status.st_mode))
    return found


def _ids(folders: Sequence[Item]) -> dict[tuple[str, str], int]:
    found = {}
    for option, entry_of in (("owner", pwd.getpwnam), ("group", grp.getgrnam)):
        for name in {item.values[option] for item in folders if option in item.values}:
            with suppress(KeyError, ValueError):
                found[option, name] = int(name) if name.isdecimal() and int(name) < 2**32 - 1 else int(entry_of(name)[2])
    return found


def read_volume_users(engine: Engine, info: Mapping[str, Any], site: Mapping[str, Any]) -> tuple[User, ...] | None:
    """Read the services whose tasks could start on this host. A manager lists them, and a worker depends on the `site`."""
    swarm = info.get("Swarm") or {}
    if site.get("services") is not None:
        return users_here(parse_users(site["services"]), info, site.get("node", {}))
    if not swarm.get("ControlAvailable"):
        return () if swarm.get("LocalNodeState", "inactive") == "inactive" else None
    services = [{"name": service["Spec"]["Name"], **show(OF_USER, read(OF_USER, service))} for service in engine.get("/services") or ()]
    labels = next((node["Spec"].get("Labels") for node in engine.get("/nodes") or () if node["ID"] == swarm["NodeID"]), None)
    return users_here(parse_users([*map(service_user, services)]), info, {"role": "manager", "labels": labels})


def users_here(users: Iterable[User], info: Mapping[str, Any], node: Mapping[str, Any]) -> tuple[User, ...]:
    """Return the users that can run on this host. Its Engine has answered with `info`, and `node` has what only managers know about it."""
    swarm = info.get("Swarm") or {}
    description = {
        "Hostname": info.get("Name") or socket.gethostname(),
        "Platform": {"OS": info.get("OSType") or "linux", "Architecture": info.get("Architecture") or platform.machine()},
        "Engine": {"Labels": dict(label.partition("=")[::2] for label in info.get("Labels") or ())},
    }
    document = {"Description": description, "Spec": {"Labels": node.get("labels")}, "Status": {"Addr": swarm.get("NodeAddr")}}
    here = Item("", {"role": node.get("role")}, id=str(swarm.get("NodeID") or ""), document=document)
    suitable = []
    for user in users:
        if user.values.get("replicas") == 0 or not has_platform(user.values.get("placement.platforms") or (), here):
            continue
        if all(meets(constraint, here) for constraint in user.values.get("placement.constraints") or ()):
            suitable.append(user)
    return tuple(suitable)
