# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads overlay networks from the Engine of a host, which can be a manager or a worker."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..._base.core.docker_names import endpoint_vtep
from ..._base.core.errors import EngineError, EngineUnreachable
from ..._base.core.table import Document
from ..._base.engine.client import Engine
from .model import read_network, subnets_of
from .traits import networks_of

NOT_FOUND = 404
ATTACHMENTS = {"runtime": ["attachment"]}
"""The filter of GET /tasks for the attachments of containers. Without it, the list omits them (moby daemon/cluster/tasks.go)."""


def overlays(engine: Engine) -> dict[str, Any]:
    """Return the addresses of all nodes (`peers`), and the names of the encrypted networks.

    Every node is on the ingress network, so this network lists all peers. A worker lists other networks only if it runs tasks on them.
    """
    networks = engine.get("/networks", {"filters": {"driver": ["overlay"]}}) or ()
    ingress = next((str(network["Id"]) for network in networks if network.get("Ingress")), "")
    ipv6 = [network for network in map(_ipv6_subnets, networks) if network["subnets"]]
    report: dict[str, Any] = {}
    if ipv6:
        report["_ipv6"] = ipv6
    settings = next((read_network(network) for network in networks if network["Id"] == ingress), None)
    report["_ingress_mtu"] = settings.values["mtu"] if settings else None
    report["_ingress_subnets"] = list(subnets_of(settings)) if settings else []
    endpoints = read_endpoints(engine, ingress) if ingress else {}
    report["peers"] = sorted(set(_addresses(endpoints)))
    if data_paths := set(report["peers"]).difference(_addresses({"Peers": endpoints.get("Peers")})):
        report["_only_data_path"] = sorted(data_paths)
    report["encrypted"] = sorted(str(network["Name"]) for network in networks if read_network(network).values["encrypted"])
    return report


def _ipv6_subnets(network: Mapping[str, Any]) -> dict[str, Any]:
    subnets = [subnet for subnet in subnets_of(read_network(network)) if ":" in subnet]
    return {"id": str(network["Id"]), "name": str(network["Name"]), "subnets": subnets}


def with_services(engine: Engine, networks: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return add the names of their `services` to networks with an `id`. It needs a live manager."""
    users: dict[str, set[str]] = {}
    for service in engine.get("/services") or ():
        targets = [network["Target"] for network in networks_of(service["Spec"])]
        # the definition does not name the ingress network
        targets += [vip["NetworkID"] for vip in (service.get("Endpoint") or {}).get("VirtualIPs") or ()]
        for target in targets:
            users.setdefault(target, set()).add(service["Spec"]["Name"])
    return [{**network, "services": sorted(users.get(network["id"], ()))} for network in networks]


def read_endpoints(engine: Engine, network: str) -> Mapping[str, Any]:
    """Return the network with its peers and endpoints on all nodes, or {} if it was removed in the meantime.

    If the Engine cannot list the endpoints, the network has only its peers, and `ServicesUnknown`.
    Raises EngineError and EngineUnreachable.
    """
    try:
        found: Mapping[str, Any] = engine.get(f"/networks/{network}", {"verbose": "true"})
    except EngineUnreachable:
        # The handler panics if the gossip has a service for which the Engine has no load balancer on this network, and dockerd closes the
        # connection (moby, libnetwork/service_common.go: getLBIndex; seen with Engine 26.1 after a restart and after a join).
        return {**engine.get(f"/networks/{network}"), "ServicesUnknown": True}
    except EngineError as error:
        if error.status != NOT_FOUND:
            raise
        return {}
    return found


def read_vteps(engine: Engine, network: str) -> dict[str, str]:
    """Return the VTEP of each endpoint that the Engine knows on a network, by its address."""
    return {str(endpoint["EndpointIP"]): endpoint_vtep(endpoint) for endpoint in _endpoints(read_endpoints(engine, network))}


def _endpoints(network: Mapping[str, Any]) -> Iterator[Document]:
    for service in (network.get("Services") or {}).values():
        yield from service.get("Tasks") or ()


def _addresses(network: Mapping[str, Any]) -> Iterator[str]:
    """Yield the addresses of the peers (for gossip) and of the endpoints on each node (for the traffic of containers)."""
    found = [peer.get("IP") for peer in network.get("Peers") or ()]
    found += map(endpoint_vtep, _endpoints(network))
    for address in found:
        try:
            yield str(ipaddress.ip_address(str(address)))
        except ValueError:  # "unknown" until the gossip has the address
            continue


def network_names(engine: Engine, listed: Sequence[Document], services: Sequence[Document]) -> dict[str, str]:
    """Return the names of the networks of a swarm by ID: the `listed` ones, and the predefined ones that `services` use.

    No list contains the predefined networks, so each needs its own call (moby daemon/cluster/networks.go: filterPredefinedNetworks).
    """
    names = {str(network["Id"]): str(network["Name"]) for network in listed}
    targets = {str(network["Target"]) for service in services for network in networks_of(service["Spec"])}
    for target in sorted(targets - set(names)):
        try:
            names[target] = str(engine.get(f"/networks/{target}").get("Name") or target)
        except EngineError as error:
            if error.status != NOT_FOUND:
                raise
    return names


def attachments(engine: Engine) -> Sequence[Document]:
    """Return the attachments of standalone containers to swarm-wide networks, on all nodes. The swarm manages them as tasks."""
    found = engine.get("/tasks", {"filters": ATTACHMENTS}) or ()
    return [task for task in found if task["Spec"].get("NetworkAttachmentSpec") and task.get("DesiredState") == "running"]


def container_name(container: Document) -> str:
    """Return the name of a container from an entry of GET /containers/json."""
    return str((container.get("Names") or [container["Id"]])[0]).lstrip("/")
