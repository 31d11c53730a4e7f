# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the running containers of this host with their addresses and listening ports, for the isolation tests of `verify`."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing

from ..._base.core.docker_names import SERVICE_LABEL
from ..._base.core.errors import SwarmError
from ..._base.core.item import owned
from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine
from ..._base.kernel.namespaces import Namespace
from ..._base.kernel.ports import listening
from ..._networks.definitions.read_overlays import container_name

GATEWAY = "docker_gwbridge"
MODE_OPTION = "com.docker.network.bridge.gateway_mode_ipv4"
INSPECTED = 50
"""Each container needs a call of its own for its namespace. So only the ports of this many are read."""


def read_endpoints(engine: Engine) -> Json:
    """Return the `containers`: one task of each service, and all others. `ports` are the TCP ports that this host opens or publishes."""
    networks = {str(network["Name"]): network for network in engine.get("/networks") or ()}
    gateway = (engine.get(f"/networks/{networks[GATEWAY]['Id']}").get("Containers") or {}) if GATEWAY in networks else {}
    listed = sorted(engine.get("/containers/json") or (), key=container_name)
    published = {port["PublicPort"] for document in listed for port in document.get("Ports") or () if port.get("PublicPort")}
    chosen = {_kind(document): document for document in reversed(listed) if document["State"] == "running"}
    containers = [_container(document, gateway.get(document["Id"]) or {}) for document in reversed(list(chosen.values()))]
    managed = [container for container in containers if container["service"] or container["owned"]]
    for container in managed[:INSPECTED]:
        container["ports"] = _container_ports(engine, container["id"])
    ports = published.union(_tcp_ports(listening()))
    return {
        "containers": containers,
        "networks": {name: _network(network) for name, network in networks.items()},
        "ports": sorted(ports),
    }


def _kind(document: Document) -> tuple[str, ...]:
    """Return a key that is the same for the tasks of a service with the same networks. One of them stands for all."""
    networks = (document.get("NetworkSettings") or {}).get("Networks") or {}
    return ((document.get("Labels") or {}).get(SERVICE_LABEL) or document["Id"], *sorted(networks))


def _network(document: Document) -> Json:
    """Describe a network. Docker lets other networks reach the containers of a `routed` bridge."""
    routed = (document.get("Options") or {}).get(MODE_OPTION) in ("routed", "nat-unprotected")
    return {"driver": str(document.get("Driver") or ""), "internal": bool(document.get("Internal")), "routed": routed}


def _container(document: Document, gateway: Document) -> Json:
    labels = document.get("Labels") or {}
    networks = (document.get("NetworkSettings") or {}).get("Networks") or {}
    return {
        "id": str(document["Id"]),
        "name": container_name(document),
        "service": str(labels.get(SERVICE_LABEL) or ""),
        "owned": owned(labels),
        "addresses": {name: str((endpoint or {}).get("IPAddress") or "") for name, endpoint in networks.items()},
        "gateway_address": str(gateway.get("IPv4Address") or "").partition("/")[0],
        "ports": [],
    }


def _container_ports(engine: Engine, container_id: str) -> list[int]:
    """Return the TCP ports of a container: none if it stopped in the meantime, or if this user cannot enter its namespace."""
    try:
        path = engine.get(f"/containers/{container_id}/json")["NetworkSettings"].get("SandboxKey") or ""
        with closing(Namespace(path)) as namespace, namespace.entered():
            return _tcp_ports(listening())
    except SwarmError:
        return []


def _tcp_ports(sockets: Mapping[str, Sequence[str]]) -> list[int]:
    return [int(name.partition("/")[0]) for name, addresses in sockets.items() if name.endswith("/tcp") and not _only_loopback(addresses)]


def _only_loopback(addresses: Iterable[str]) -> bool:
    return all(ipaddress.ip_address(address.removeprefix("::ffff:")).is_loopback for address in addresses)
