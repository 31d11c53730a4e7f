# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The overlay networks on this host. Docker gives each one a network namespace with a bridge and a VXLAN interface."""

from __future__ import annotations

import os
import re
from contextlib import closing, suppress
from typing import NamedTuple

from .._base.core.errors import SwarmError
from .._base.engine.client import SOCKET
from .._base.engine.plain import PlainEngine, unix_socket
from .._base.kernel import netlink
from .._base.kernel.namespaces import DOCKER_NAMESPACES, in_namespace
from .._cluster.membership.ports import IPSEC_MARK
from .encryption_order import Tunnel

TABLE = "meshwork_encryption"
"""The table of the guard in the namespace of an encrypted network."""
ENGINE_SECONDS = 30.0
"""A manager without a majority needs 20 s to list its networks."""
_NAMESPACE = re.compile(r"\d+-(\w+)")


class Overlay(NamedTuple):
    """The namespace of a network. `network` is the start of its ID. It is `marked` if it has the table of the guard."""

    namespace: str
    network: str
    vnis: frozenset[int]
    marked: bool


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
            vnis = frozenset(link["vni"] for link in netlink.links().values() if "vni" in link)
            marked = any(chain["table"] == TABLE for chain in netlink.nftables_chains())
            found.append(Overlay(name, match[1], vnis, marked))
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
