# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nameservers that a task cannot reach, because its route to them leads into an overlay network (moby/moby#34841)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from ipaddress import ip_address, ip_network

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig
from ..._networks.definitions.capacity import NetworkSpace
from ..._networks.definitions.traits import Traits, networks_of
from .suspended_ports import mesh_ports


def _virtual_ips(services: Collection[Item]) -> set[str]:
    """Return the addresses at which one of these services can be the nameserver of others."""
    listed = [vip for service in services for vip in dig(service.document, ("Endpoint", "VirtualIPs")) or ()]
    return {str(vip.get("Addr")).partition("/")[0] for vip in listed}


def hidden_nameservers(
    where: str, spec: Document, traits: Mapping[str, Traits], spaces: Mapping[str, NetworkSpace], services: Collection[Item]
) -> Iterator[Problem]:
    """Yield a problem for each such server. On an attachable network, a container can have its address."""
    servers = dig(spec, ("TaskTemplate", "ContainerSpec", "DNSConfig", "Nameservers"))
    if not servers:
        return
    names = [network["Target"] for network in networks_of(spec)]
    if mesh_ports(spec.get("EndpointSpec")):
        names += [name for name, network in traits.items() if network.ingress]
    for name in names:
        network = traits.get(name)
        if not network or network.driver != "overlay" or network.attachable or name not in spaces:
            continue
        for server in servers:
            subnet = next((pool.subnet for pool in spaces[name].pools if _is_inside(server, pool.subnet)), "")
            if subnet and (network.ingress or server not in _virtual_ips(services)):
                reason = f"its nameserver {server} is in the subnet {subnet} of network {name}, so the queries of its tasks never get there"
                fix = (
                    "Give swarm_ingress another subnet, or publish the ports in host mode"
                    if network.ingress
                    else f"Give {name} another subnet"
                )
                yield Problem(where, reason, fix)


def _is_inside(address: str, subnet: str) -> bool:
    with suppress(ValueError):
        return ip_address(address) in ip_network(subnet)
    return False
