# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the containers of this host."""

from __future__ import annotations

import errno
import os
import socket
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.item import Item, owned
from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine
from ..._base.system.host import Host
from ..._hosts.daemon.config_file import DEFAULT_FILE, read_settings
from ..._networks.attachments.aside import entry_name
from ..._networks.definitions.read import inspect_object
from ..._networks.definitions.read_containers import without_automatic_addresses
from ..._networks.definitions.read_overlays import container_name
from ..images.read import read_images
from ..spec.read_container_owners import read_taken_over
from . import boot
from .plan import Containers, is_running
from .ports import Binding
from .spec import read_container

SOCKETS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
DEFAULTS = "daemon defaults"
"""The key of the result among the documents of a host."""
DEFAULT_KEYS = ("log-opts", "default-ulimits", "default-shm-size", "default-runtime", "default-network-opts")


class ContainerReader:
    """Each requested container needs its own call, since the list has few of their options. Each image is read once."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._host = str(engine.get("/info").get("Name") or "")
        self._images: dict[str, Mapping[str, Any]] = {}

    def all(self, entries: Sequence[Item]) -> Containers:
        """Read the containers of these entries, and what they depend on, except for networks."""
        by_name = {entry.name: entry for entry in entries}
        items = {}
        others = []
        for listed in self._engine.get("/containers/json", {"all": "true"}) or ():
            entry = by_name.get(entry_name(container_name(listed), listed["Id"]))
            if entry:
                items[container_name(listed)] = self.one(listed["Id"], entry)
            else:
                others.append(listed)
        ports = {container_name(container): _ports(container) for container in others}
        others_owned = any(owned(container.get("Labels") or {}) for container in others)
        return Containers(
            items,
            images=frozenset(read_images(self._engine, False).ids),
            ports=ports,
            unavailable=_unavailable(entries, items) if self._engine.on_this_host else {},
            others_owned=others_owned,
            sharing=self._sharing(entries, others),
            unit=_unit() if self._engine.on_this_host else None,
            taken_over=_taken_over(self._engine),
        )

    def _sharing(self, entries: Sequence[Item], others: Sequence[Json]) -> dict[str, Document]:
        """Read the other running containers that have a volume or a folder of an entry. The list lacks their command."""
        sources = {mount.get("source") for entry in entries for mount in entry.values.get("mounts") or ()} - {None, ""}
        found = {}
        for listed in others:
            mounted = {mount.get("Name") or mount.get("Source") for mount in listed.get("Mounts") or ()}
            is_sharing = listed["State"] == "running" and mounted & sources
            if is_sharing and (document := inspect_object(self._engine, f"/containers/{listed['Id']}/json")):
                found[container_name(listed)] = read_container(document, self._image(str(document["Image"])), {}, self._host).document
        return found

    def one(self, identity: str, entry: Item) -> Item:
        """Read a container for the comparison with its entry."""
        document = self._engine.get(f"/containers/{identity}/json")
        if self._engine.on_this_host:
            document = without_automatic_addresses(document)
        return read_container(document, self._image(str(document["Image"])), entry.values, self._host)

    def _image(self, identity: str) -> Mapping[str, Any]:
        if identity not in self._images:
            self._images[identity] = inspect_object(self._engine, f"/images/{identity}/json") or {}
        return self._images[identity]


def _ports(listed: Mapping[str, Any]) -> list[Binding]:
    ports = [port for port in listed.get("Ports") or () if port.get("PublicPort")]
    return [Binding(port["PrivatePort"], port["Type"], str(port["PublicPort"]), port.get("IP") or "") for port in ports]


def _unavailable(entries: Sequence[Item], existing: Mapping[str, Item]) -> dict[Binding, str]:
    """Return the new ports that the kernel would refuse, such as those of the routing mesh, each with the reason."""
    held = [port for item in existing.values() if is_running(item) for port in item.values["publish"]]
    found = {}
    for port in (port for entry in entries if entry.state == "present" for port in entry.values.get("publish", ())):
        if port.protocol == "sctp" or any(map(port.collides, held)):
            continue
        family, kind = socket.AF_INET6 if ":" in port.host_ip else socket.AF_INET, SOCKETS[port.protocol]
        try:
            with socket.socket(family, kind) as test:
                # closed connections do not block a TCP port. For UDP, this option would share the port
                test.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, port.protocol == "tcp")
                test.bind((port.host_ip, int(port.published or 0)))
        except OSError as error:
            reasons = {
                errno.EADDRINUSE: f"port {port.published}/{port.protocol} is in use by a service or a program of this host",
                errno.EADDRNOTAVAIL: f"host_ip {port.host_ip} is not an address of this host",
            }
            found.update({port: reasons[error.errno]} if error.errno in reasons else {})
    return found


def _taken_over(engine: Engine) -> Json | None:
    """Return the recorded owners. None if the module could not record a new one."""
    return read_taken_over() if engine.on_this_host and os.geteuid() == 0 else None


def _unit() -> str | None:
    host = Host()
    if not host.exists("/run/systemd/system"):
        return None
    return (host.exists(boot.LINK) and host.read(boot.PATH)) or ""


def read_defaults() -> Json:
    """Read what daemon.json adds to each new container and network. The API does not show it. Empty if the file cannot be read."""
    try:
        settings = read_settings(Host().read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError:
        return {}
    return {key: settings[key] for key in DEFAULT_KEYS if settings.get(key)}
