# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How packets leave a container and the host: MTUs, routes and VXLAN forwarding."""

from __future__ import annotations

from collections.abc import Iterable

from . import netlink, routes
from .namespaces import in_namespace


def egress_interfaces(addresses: Iterable[str]) -> dict[str, str]:
    """Return the interface towards each address that has a route."""
    return {address: path.interface for address, path in routes.paths(addresses).items()}


def vteps(namespace: str) -> dict[str, str]:
    """Return the VTEP of each remote endpoint of an overlay network, by its address. Raises SwarmError.

    For each remote endpoint, dockerd writes a permanent neighbor (address to MAC) and a permanent FDB entry (MAC to VTEP) into the
    namespace of the network (moby, libnetwork/drivers/overlay/peerdb.go).
    """
    with in_namespace(namespace):
        macs, vtep_of = netlink.neighbors(), netlink.forwarding()
    return {address: vtep_of[mac] for address, mac in macs.items() if mac in vtep_of}
