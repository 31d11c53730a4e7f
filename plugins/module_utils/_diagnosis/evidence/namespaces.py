# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which of the namespaces in the evidence of a host belongs to a network. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ..._base.core.docker_names import INGRESS_SANDBOX, balancer_name
from ..._base.core.overlay_links import Links, vnis_of
from ..._base.core.table import Document

NETWORK, BALANCER, CONTAINER = "network", "balancer", "container"
Namespaces = Mapping[str, Document]


def overlay_of(network: Document, namespaces: Namespaces) -> str:
    """Return the namespace with a VXLAN interface of the network, or else one that only has its gateway. "" if there is none."""
    damaged = ""
    for name, state in namespaces.items():
        if state["kind"] != NETWORK:
            continue
        vnis = vnis_of(state["links"])
        if vnis.intersection(network["vnis"]):
            return name
        if not vnis and links_with(state, network["gateways"]):
            damaged = name
    return damaged


def balancer_of(network: Document) -> str:
    """Return the name of the namespace with the load balancer of a network. It need not exist."""
    return str(network.get("balancer") or balancer_name(network["id"], network["ingress"]))


def sandbox_of(networks: Mapping[str, Document], namespaces: Namespaces) -> Document | None:
    """Return the ingress sandbox. It can outlast its network."""
    name = next((balancer_of(network) for network in networks.values() if network["ingress"]), INGRESS_SANDBOX)
    return namespaces.get(name)


def is_overlay_hidden(network: Document, namespaces: Namespaces) -> bool:
    """Return whether the namespace of a network was not found, although it probably exists.

    The kernel deletes both ends of a veth pair with the namespace of one. So a connected endpoint shows that the other end exists.
    """
    if overlay_of(network, namespaces):
        return False
    links = [link for state in namespaces.values() for link in links_with(state, network["endpoints"])]
    sees_networks = any(state["kind"] != CONTAINER for state in namespaces.values())
    return not sees_networks or any(link["carrier"] for link in links)


def is_balancer_hidden(network: Document, namespaces: Namespaces) -> bool:
    """Return whether the load balancer of a network was not found, although the API lists it and it is still connected."""
    endpoints = network["endpoints"]
    if balancer_of(network) in namespaces or all(endpoint["name"] for endpoint in endpoints.values()):
        return False
    overlay = overlay_of(network, namespaces)
    if not overlay:
        return not any(state["kind"] == BALANCER for state in namespaces.values())
    connected = [link for link in namespaces[overlay]["links"].values() if link["kind"] == "veth" and link["carrier"]]
    return len(connected) >= len(endpoints)


def is_hidden(network: Document, namespaces: Namespaces) -> bool:
    """Return whether the evidence lacks a namespace of a network that probably works."""
    return is_overlay_hidden(network, namespaces) or is_balancer_hidden(network, namespaces)


def bridges_of(links: Links) -> dict[int, str]:
    """Return the names of the bridges by their index. dockerd creates one for each subnet."""
    return {link["index"]: name for name, link in links.items() if link["kind"] == "bridge"}


def bridge_of(links: Links, port: str) -> str:
    """Return the name of the bridge that has this port, or else of the first one. "" if there is none."""
    bridges = bridges_of(links)
    return bridges.get(links.get(port, {}).get("master", 0)) or min(bridges.values(), default="")


def links_with(state: Document, addresses: Collection[str]) -> list[Document]:
    return [link for link in state["links"].values() if any(own.partition("/")[0] in addresses for own in link["addresses"])]
