# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The overlay networks on this host. Docker gives each one a network namespace with a bridge and a VXLAN interface."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from contextlib import closing, suppress
from typing import Any, NamedTuple

from ..._base.core.errors import SwarmError
from ..._base.engine.client import SOCKET
from ..._base.engine.plain import PlainEngine, unix_socket
from ..._base.kernel import netlink, nf_tables
from ..._base.kernel.namespaces import DOCKER_NAMESPACES, in_namespace
from ..._cluster.membership.ports import IPSEC_MARK
from ..encryption.encryption_order import Tunnel
from .read_guard_tables import OF_NETWORK

ENGINE_SECONDS = 30.0
"""A manager without a majority needs 20 s to list its networks."""
_NAMESPACE = re.compile(r"\d+-(\w+)")


class Overlay(NamedTuple):
    """The namespace of a network. `network` is the start of its ID. `port` is the data path port.

    It is `marked` if it has the table of the guard, and `tagged` if that is the table of this version.
    """

    namespace: str
    network: str
    vnis: frozenset[int]
    marked: bool
    tagged: bool = False
    port: int = 0


class Network(NamedTuple):
    """What the Engine knows about a network."""

    id: str
    name: str
    encrypted: bool


def read_overlays() -> list[Overlay]:
    """Read the namespaces. Leaves out those that Docker has not mounted yet, or has just removed."""
    found = []
    for name in os.listdir(DOCKER_NAMESPACES) if os.path.isdir(DOCKER_NAMESPACES) else ():
        match = _NAMESPACE.fullmatch(name)
        if not match:
            continue
        with suppress(SwarmError), in_namespace(name):
            links = [link for link in netlink.links().values() if "vni" in link]
            vnis = frozenset(link["vni"] for link in links)
            port = next((link["port"] for link in links), 0)
            marked = bool(nf_tables.read_rules(OF_NETWORK))
            tagged = marked and nf_tables.is_complete(OF_NETWORK)
            found.append(Overlay(name, match[1], vnis, marked, tagged, port))
    return found


def read_ends(action: int = netlink.ALLOW) -> frozenset[tuple[str, str]]:
    """Return the source and the destination of each IPsec policy with Docker's mark. Empty if the kernel has no IPsec."""
    try:
        return frozenset((policy["from"], policy["to"]) for policy in netlink.ipsec_policies(action) if policy["mark"] == IPSEC_MARK)
    except OSError:
        return frozenset()


def read_tunnels(family: int) -> list[Tunnel]:
    """Return the ways to the nodes with which this host shares an encrypted network."""
    ends = sorted(end for end in read_ends() if (":" in end[0]) == (family == 6))
    interfaces = {}
    for name, link in (netlink.links() if ends else {}).items():
        interfaces.update({address.partition("/")[0]: name for address in link["addresses"]})
    return [Tunnel(source, destination, interfaces.get(source, "")) for source, destination in ends]


def read_lost_tunnels(overlays: Sequence[Overlay]) -> set[str]:
    """Return the nodes on these networks for which the kernel lacks the IPsec policy or its state.

    Docker changes the forwarding entry and the policy one after the other. So only a lasting result counts.
    """
    nodes: set[str] = set()
    for overlay in overlays:
        with suppress(SwarmError), in_namespace(overlay.namespace):
            # The kernel also learns entries, which outlast their tasks.
            of_docker = set(netlink.neighbors().values())
            nodes.update(node for mac, node in netlink.forwarding().items() if mac in of_docker)
    if not nodes:
        return nodes
    try:
        states = {(state["to"], state["spi"]) for state in netlink.ipsec_states()}
        policies = [policy for policy in netlink.ipsec_policies() if policy["mark"] == IPSEC_MARK]
    except OSError:
        return set()
    return nodes - {policy["to"] for policy in policies if (policy["to"], policy["spi"]) in states}


def read_networks() -> list[Network]:
    """Ask the Engine. The option `encrypted` counts with any value, also "false". Raises SwarmError."""
    with closing(PlainEngine(SOCKET, lambda: unix_socket(SOCKET, ENGINE_SECONDS))) as engine:
        listed = engine.get("/networks", {"filters": {"driver": ["overlay"]}})
    return [Network(network["Id"], network["Name"], "encrypted" in (network.get("Options") or {})) for network in listed or ()]


def network_of(overlay: Overlay, networks: list[Network]) -> Network | None:
    """Return the network to which a namespace belongs."""
    return next((network for network in networks if network.id.startswith(overlay.network)), None)


def read_encrypted_vnis() -> set[int]:
    """Return the VNIs of the encrypted networks that this host uses now. Raises SwarmError."""
    overlays = read_overlays()
    encrypted = [network for network in read_networks() if network.encrypted] if overlays else []
    return {vni for overlay in overlays if network_of(overlay, encrypted) for vni in overlay.vnis}


def read_options_in_use() -> dict[str, Any]:
    """Return the options of the module `firewall` that the networks on this host need, without asking Docker."""
    overlays = read_overlays()
    options: dict[str, Any] = {}
    for overlay in overlays:
        if overlay.port:
            options["data_path_port"] = overlay.port
    if overlays and (read_ends() or any(overlay.marked for overlay in overlays)):
        options["encrypted"] = True
    return options
