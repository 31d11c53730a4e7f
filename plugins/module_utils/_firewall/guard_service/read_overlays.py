# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The overlay networks on this host. Docker gives each one a network namespace with a bridge and a VXLAN interface."""

from __future__ import annotations

import os
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from ..._base.core.errors import SwarmError
from ..._base.core.overlay_links import Links, is_endpoint, vnis_of, vxlan_of
from ..._base.kernel import netlink, nf_tables
from ..._base.kernel.mounted_namespaces import namespace_names, read_links
from ..._base.kernel.namespaces import in_namespace, namespace_path
from ..._cluster.membership.ports import IPSEC_MARK
from ..encryption.encryption_order import Tunnel
from .read_guard_tables import OF_NETWORK


class Overlay(NamedTuple):
    """The namespace of a network. `port` is the data path port.

    `identity` is its name with the MAC address of its VXLAN `interface`, since a later network can get the same VNI.
    It is `marked` if it has the table of the guard, and `tagged` if that is the table of this version.
    """

    namespace: str
    identity: str
    vnis: frozenset[int]
    marked: bool
    tagged: bool = False
    port: int = 0
    interface: str = ""


class OverlayWatch:
    """Reads the overlay networks again and again, and enters the namespace of each container only once."""

    def __init__(self) -> None:
        self.folders: list[str] = []
        """Where the namespaces are mounted."""
        self._endpoints: set[str] = set()

    def read(self) -> list[Overlay]:
        """Read the namespaces. Leaves out those without a VXLAN interface, and those that Docker has just removed."""
        names = set(namespace_names())
        # the folder of the last namespace also gets the next one
        self.folders = sorted({os.path.dirname(namespace_path(name)) for name in names}) or self.folders
        self._endpoints &= names
        found = []
        for name, links in read_links(sorted(names - self._endpoints)).items():
            if is_endpoint(links):
                self._endpoints.add(name)
            elif vnis_of(links):
                with suppress(SwarmError):
                    found.append(_read_overlay(name, links))
        return found


def _read_overlay(name: str, links: Links) -> Overlay:
    vxlan = links[vxlan_of(links)]
    with in_namespace(name):
        marked = bool(nf_tables.read_rules(OF_NETWORK))
        tagged = marked and nf_tables.is_complete(OF_NETWORK)
    return Overlay(name, f"{name} {vxlan['mac']}", vnis_of(links), marked, tagged, vxlan["port"], vxlan_of(links))


def read_overlays() -> list[Overlay]:
    """Read the overlay networks once."""
    return OverlayWatch().read()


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
