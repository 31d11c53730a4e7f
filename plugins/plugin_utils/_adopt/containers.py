# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of the standalone containers and of the volumes of one host."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.item import STACK_LABEL, Item, owned
from ...module_utils._base.core.table import Json, dig, show
from ...module_utils._base.core.values import size
from ...module_utils._networks.attachments.aside import entry_name
from ...module_utils._services.containers.model import CONTAINER, parse_containers
from ...module_utils._services.containers.mounts import ANONYMOUS, other_options
from ...module_utils._services.containers.ports import ENDPOINTS
from ...module_utils._services.containers.spec import FIXED_MAC, LOG_DRIVER, LOG_OPTIONS, ULIMITS, read_container
from ...module_utils._services.volumes.model import VOLUME, parse_volumes, read_volume
from .model import NO_ENTRY, Host, accepted, filled, of_compose, without_defaults
from .services import short_service

KNOWN = {row.keys[1] for row in CONTAINER if row.keys[0] == "HostConfig"} | {"NetworkMode", "Binds", "Tmpfs", "ConsoleSize", "CgroupnsMode"}
OF_DAEMON: Mapping[str, tuple[Any, ...]] = {
    "ShmSize": (64 * 2**20,),
    "Runtime": ("runc",),
    "IpcMode": ("private", "shareable"),
    "MemorySwappiness": (-1,),
}
"""Fields of HostConfig without an option, with the values that Docker fills in."""


def host_objects(name: str, host: Host, mounted: Collection[str], notes: list[str]) -> Json:
    """Return the variables swarm_volumes and swarm_containers of a host. `mounted` are the volumes of the services."""
    listed = sorted(map(read_volume, host.get("/volumes").get("Volumes") or ()), key=lambda item: item.name)
    named = [item for item in listed if not ANONYMOUS.fullmatch(item.name)]
    volumes = [_volume(item, f"{name}: volume {item.name}", notes) for item in named if _is_own(item, name, mounted, notes)]
    if len(named) < len(listed):
        notes.append(f"{name}: anonymous volumes ({len(listed) - len(named)}) have no entry. A recreated container keeps its own.")
    documents = sorted(
        (host.get(f"/containers/{listed['Id']}/json") for listed in host.get("/containers/json")), key=lambda document: document["Name"]
    )
    items = [
        read_container(document, host.get(f"/images/{document['Image']}/json") or {}, host=host.membership.hostname)
        for document in documents
    ]
    containers = [_container(item, host, f"{name}: container {item.name}", notes) for item in items]
    return filled({"swarm_volumes": volumes, "swarm_containers": [*filter(None, containers)]})


def _is_own(volume: Item, host: str, mounted: Collection[str], notes: list[str]) -> bool:
    """Return whether a volume gets an entry. The tasks of a stack create its volumes from the Compose file."""
    where, stack = f"{host}: volume {volume.name}", volume.values["labels"].get(STACK_LABEL)
    if volume.document.get("ClusterVolume"):
        notes.append(f"volume {volume.name}: the inventory has no form for a cluster volume (CSI). {NO_ENTRY}")
        return False
    if stack and volume.name not in mounted:
        notes.append(f"{where}: it belongs to stack {stack}, but no service mounts it. {NO_ENTRY}")
    return not stack and not of_compose(volume, where, notes)


def _volume(item: Item, where: str, notes: list[str]) -> Json:
    def check(volume: Item) -> None:
        parse_volumes([{"name": volume.name, **show(VOLUME, volume.values)}])

    return {"name": item.name, **accepted(VOLUME, item, without_defaults(VOLUME, item.values, {}), check, where, notes)}


def _container(item: Item, host: Host, where: str, notes: list[str]) -> Json:
    """Return the entry of a container; empty if it gets none."""

    def check(container: Item) -> None:
        parse_containers([{"name": container.name, **show(CONTAINER, container.values)}])

    if of_compose(item, where, notes):
        return {}
    if _why_temporary(item):
        notes.append(f"{where}: {_why_temporary(item)}. {NO_ENTRY}")
        return {}
    unknown = _without_option(item, host)
    if unknown:
        notes.append(f"{where}: the inventory has no option for {', '.join(unknown)}. The value stays.")
    item = _without_daemon(item, host)
    defaults = {"restart": "unless-stopped", "init": False, "logging.driver": host.get("/info")["LoggingDriver"]}
    if LOG_DRIVER in (item.document["Config"].get("Labels") or {}):
        del defaults["logging.driver"]
    options = accepted(CONTAINER, item, without_defaults(CONTAINER, item.values, defaults), check, where, notes)
    state = {} if item.document["State"].get("Running") else {"state": "stopped"}
    # an exact entry without networks means the network bridge
    if not item.values["networks"]:
        options = {**options, "exact": False}
    return {"name": item.name, **state, **short_service(options)}


def _why_temporary(item: Item) -> str:
    """Return why a container is no part of the host, "" if it is. One that was stopped on purpose still has its restart policy."""
    state = item.document["State"]
    if item.document["HostConfig"].get("AutoRemove"):
        return "it is temporary (--rm)"
    if entry_name(item.name, item.id) != item.name:
        return "it is left from a recreation, and `site` removes it"
    wanted = item.values["restart"] in ("always", "unless-stopped") or owned(item.document["Config"].get("Labels") or {})
    if state.get("Status") in ("dead", "removing") or not (state.get("Running") or wanted):
        return f"it is {state.get('Status') or 'not running'}, and Docker does not start it again"
    return ""


def _without_option(item: Item, host: Host) -> list[str]:
    """Return the settings of a container for which an entry has no form."""
    settings = item.document["HostConfig"]
    own = {"ShmSize": size(host.defaults.get("default-shm-size", 0)), "Runtime": host.defaults.get("default-runtime")}
    found = [key for key, value in settings.items() if value and key not in KNOWN and value not in (*OF_DAEMON.get(key, ()), own.get(key))]
    if (settings.get("RestartPolicy") or {}).get("MaximumRetryCount"):
        found.append("MaximumRetryCount")
    if str(settings.get("NetworkMode")).startswith("container:"):
        found.append("NetworkMode")
    endpoints = dig(item.document, ENDPOINTS).values()
    if any(endpoint.get(FIXED_MAC) for endpoint in endpoints) or item.document["Config"].get("MacAddress"):
        found.append("MacAddress")
    mount_options = [f"{','.join(words)} of the mount {target}" for target, words in other_options(item.document).items()]
    return sorted(found) + mount_options


def _without_daemon(item: Item, host: Host) -> Item:
    """Return the container without the options of logs and the ulimits that come from daemon.json, unless its entry has requested them."""
    labels, values = item.document["Config"].get("Labels") or {}, item.values
    logs = host.defaults.get("log-opts", {}) if values["logging.driver"] == host.get("/info")["LoggingDriver"] else {}
    logs = {name: value for name, value in logs.items() if name not in labels.get(LOG_OPTIONS, "").split()}
    listed = host.defaults.get("default-ulimits", {})
    limits = []
    for name, fields in listed.items():
        lowercase = {key.lower(): value for key, value in fields.items()}
        limits.append({"name": name, **lowercase})
    limits = [limit for limit in limits if limit["name"] not in labels.get(ULIMITS, "").split()]
    own = {
        "logging.options": {name: value for name, value in values["logging.options"].items() if logs.get(name) != value},
        "ulimits": tuple(limit for limit in values["ulimits"] if limit not in limits),
    }
    return replace(item, values={**values, **own})
