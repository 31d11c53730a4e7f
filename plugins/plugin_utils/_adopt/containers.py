# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of the standalone containers and of the volumes of one host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ...module_utils._containers.model import CONTAINER, parse_containers
from ...module_utils._containers.mounts import ANONYMOUS
from ...module_utils._containers.spec import read_container
from ...module_utils._core.item import STACK_LABEL, Item
from ...module_utils._core.table import Json, show
from ...module_utils._volumes.model import VOLUME, parse_volumes, read_volume
from .model import Host, accepted, filled, without_defaults
from .services import short_service

PROJECT_LABEL = "com.docker.compose.project"
KNOWN = {row.keys[1] for row in CONTAINER if row.keys[0] == "HostConfig"} | {"NetworkMode", "Binds", "Tmpfs", "ConsoleSize", "CgroupnsMode"}
OF_DAEMON: Mapping[str, tuple[Any, ...]] = {
    "ShmSize": (64 * 2**20,),
    "Runtime": ("runc",),
    "IpcMode": ("private", "shareable"),
    "MemorySwappiness": (-1,),
}
"""Fields of HostConfig without an option, with the values that Docker fills in."""


def host_objects(name: str, host: Host, notes: list[str]) -> Json:
    """The variables swarm_volumes and swarm_containers of a host."""
    listed = sorted(map(read_volume, host.get("/volumes").get("Volumes") or ()), key=lambda item: item.name)
    # the tasks of a stack create its volumes
    named = [item for item in listed if not ANONYMOUS.fullmatch(item.name) and STACK_LABEL not in item.values["labels"]]
    volumes = [_volume(item, f"{name}: volume {item.name}", notes) for item in named if not item.document.get("ClusterVolume")]
    documents = sorted((host.get(f"/containers/{each['Id']}/json") for each in host.get("/containers/json")), key=lambda each: each["Name"])
    items = [read_container(each, host.get(f"/images/{each['Image']}/json") or {}, host=host.membership.hostname) for each in documents]
    containers = [_container(item, host, f"{name}: container {item.name}", notes) for item in items]
    return filled({"swarm_volumes": volumes, "swarm_containers": [*filter(None, containers)]})


def _volume(item: Item, where: str, notes: list[str]) -> Json:
    def check(each: Item) -> None:
        parse_volumes([{"name": each.name, **show(VOLUME, each.values)}])

    return {"name": item.name, **accepted(VOLUME, item, without_defaults(VOLUME, item.values, {}), check, where, notes)}


def _container(item: Item, host: Host, where: str, notes: list[str]) -> Json:
    """The entry of a container; empty if it gets none."""

    def check(each: Item) -> None:
        parse_containers([{"name": each.name, **show(CONTAINER, each.values)}])

    settings = item.document["HostConfig"]
    if PROJECT_LABEL in item.values["labels"] or settings.get("AutoRemove"):
        reason = "it is temporary (--rm)" if settings.get("AutoRemove") else "`docker compose` manages it"
        notes.append(f"{where}: {reason}. It has no entry, and stays as it is.")
        return {}
    unknown = [key for key, value in settings.items() if value and key not in KNOWN and value not in OF_DAEMON.get(key, ())]
    unknown += ["MaximumRetryCount"] if (settings.get("RestartPolicy") or {}).get("MaximumRetryCount") else []
    unknown += ["NetworkMode"] if str(settings.get("NetworkMode")).startswith("container:") else []
    if unknown:
        notes.append(f"{where}: the inventory has no option for {', '.join(sorted(unknown))}. The value stays.")
    defaults = {"restart": "unless-stopped", "init": False, "logging.driver": host.get("/info")["LoggingDriver"]}
    options = accepted(CONTAINER, item, without_defaults(CONTAINER, item.values, defaults), check, where, notes)
    state = {} if item.document["State"].get("Running") else {"state": "stopped"}
    return {"name": item.name, **state, **short_service(options)}
