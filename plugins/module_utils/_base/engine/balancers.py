# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the namespaces of the load balancers of this node, such as the ingress sandbox, and the bridge that leads to that one."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from ..core.bridge_subnets import GWBRIDGE, bridge_interface, mesh_address
from ..core.docker_names import INGRESS_SANDBOX, balancer_name, is_balancer, network_vnis
from ..core.errors import SwarmError
from ..core.overlay_links import Links
from ..kernel.mounted_namespaces import namespace_names, overlay_namespaces, read_links
from ..kernel.namespaces import has_namespace
from ..system.docker_process import docker_pid
from ..system.host import Host
from .client import SOCKET, Engine
from .plain import UNIX, local_engine

OVERLAYS = {"filters": {"driver": ["overlay"]}}


def find_balancers(usual_names: Collection[str]) -> dict[str, str]:
    """Return the namespace of each load balancer that exists, by its usual name. Docker must run.

    It is the one with the endpoint that the API lists. The usual name only saves this search.
    """
    found = {name: name for name in usual_names if has_namespace(name)}
    missing = set(usual_names) - found.keys()
    namespaces = read_links(namespace_names()) if missing else {}
    vnis = overlay_namespaces(namespaces).keys()
    if not vnis:
        return found
    with suppress(SwarmError), local_engine() as engine:
        for network in engine.get("/networks", OVERLAYS) or ():
            usual = balancer_name(network["Id"], bool(network.get("Ingress")))
            if usual in missing and vnis & network_vnis(network):
                found[usual] = _namespace_with(_balancer_endpoints(engine, network["Id"]), namespaces)
    return {usual: name for usual, name in found.items() if name}


def find_balancer(usual_name: str) -> str:
    """Return the namespace of one load balancer, or the usual name if there is none."""
    return find_balancers([usual_name]).get(usual_name, usual_name)


def _balancer_endpoints(engine: Engine, network_id: str) -> list[Mapping[str, Any]]:
    endpoints = (engine.get(f"/networks/{network_id}") or {}).get("Containers") or {}
    return [endpoint for key, endpoint in endpoints.items() if is_balancer(key)]


def _namespace_with(endpoints: Collection[Mapping[str, Any]], namespaces: Mapping[str, Links]) -> str:
    addresses = {endpoint["MacAddress"]: endpoint["IPv4Address"] for endpoint in endpoints}
    for name, links in namespaces.items():
        if any(addresses.get(link["mac"]) in link["addresses"] for link in links.values()):
            return name
    return ""


def has_ingress_sandbox(engine: Engine) -> bool | None:
    """Return whether this node has its ingress sandbox. None if it knows no ingress network."""
    if has_namespace(INGRESS_SANDBOX):
        return True
    # only the API can show that the sandbox is missing, and not just its name
    ingress = next((network for network in engine.get("/networks", OVERLAYS) or () if network.get("Ingress")), None)
    return bool(_balancer_endpoints(engine, ingress["Id"])) if ingress else None


def read_mesh_address(engine: Engine) -> str:
    """Return the one address to which docker_gwbridge binds published ports, "" for all addresses."""
    return mesh_address(engine.get("/networks", {"filters": {"driver": ["bridge"]}}) or ())


def find_gwbridge(host: Host) -> str:
    """Return the interface of docker_gwbridge, "" if there is none. Only a running Engine knows that of one that was created by hand."""
    if host.exists(f"/sys/class/net/{GWBRIDGE}"):
        return GWBRIDGE
    # a connection to its socket would start a stopped Engine
    if host.exists(SOCKET.removeprefix(UNIX)) and docker_pid(host):
        with suppress(SwarmError), local_engine() as engine:
            networks = engine.get("/networks", {"filters": {"driver": ["bridge"]}}) or ()
            names = [bridge_interface(network) for network in networks if network["Name"] == GWBRIDGE]
            return next((name for name in names if host.exists(f"/sys/class/net/{name}")), "")
    return ""
