# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Subnets compared with each other, and the parts of the address of a node."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from ..._base.core.values import host_part
from .ports import MANAGEMENT_PORT

Interfaces = Mapping[str, tuple[str, ...]]
"""The interfaces of a host with their addresses: {"eth0": ("10.0.0.11", "fe80::1")}."""


class _Range(NamedTuple):
    """A subnet with its IP version, and its first and last address as numbers."""

    version: int
    first: int
    last: int
    owner: str
    subnet: str


def is_address(text: str) -> bool:
    """Return whether a text is an IP address, with or without a port, and not a name."""
    try:
        ipaddress.ip_address(host_part(text))
    except ValueError:
        return False
    return True


def resolved(address: str, interfaces: Interfaces) -> str:
    """Return the address without its port. The name of an interface is replaced by the address of this interface."""
    host = host_part(address)
    usable = usable_addresses(interfaces.get(host, ()))
    return usable[0] if usable else host


def usable_addresses(addresses: Sequence[str]) -> list[str]:
    """Return the addresses of an interface that its name can stand for: the IPv4 ones, otherwise the IPv6 ones that are not link-local."""
    parsed = [ipaddress.ip_address(address) for address in addresses]
    ipv4 = [str(address) for address in parsed if address.version == 4]
    return ipv4 or [str(address) for address in parsed if not address.is_link_local]


def with_port(address: str, interfaces: Interfaces) -> str:
    """Return the resolved address with its port: "eth0" is "10.0.0.11:2377", "fd00::11" is "[fd00::11]:2377"."""
    host = resolved(address, interfaces)
    if ":" in host:
        host = f"[{host}]"
    return f"{host}:{port_part(address) or MANAGEMENT_PORT}"


def overlaps(subnets: Mapping[str, Sequence[str]]) -> list[tuple[str, str, str, str]]:
    """Return each pair of overlapping subnets of different owners: (owner, subnet, other owner, its subnet).

    Two subnets overlap only if one contains the first address of the other, so each is compared only with those that began before it.
    """
    places = {owner: place for place, owner in enumerate(subnets)}
    ranges = []
    for owner, own in subnets.items():
        for subnet in own:
            network = ipaddress.ip_network(subnet)
            ranges.append(_Range(network.version, int(network.network_address), int(network.broadcast_address), owner, subnet))
    found = []
    earlier: list[_Range] = []
    for current in sorted(ranges):
        earlier = [other for other in earlier if other.version == current.version and other.last >= current.first]
        for other in earlier:
            if other.owner != current.owner:
                pair = sorted([(places[current.owner], current.owner, current.subnet), (places[other.owner], other.owner, other.subnet)])
                found.append(pair)
        earlier.append(current)
    return [
        (owner, subnet, other_owner, other_subnet) for (_rank, owner, subnet), (_other_rank, other_owner, other_subnet) in sorted(found)
    ]


def port_part(address: str) -> str:
    """Return the port at the end of an address, or an empty string."""
    last = address.rpartition(":")[2]
    return last if last.isdigit() and (address.count(":") == 1 or "]:" in address) else ""


@dataclass(frozen=True)
class Addresses:
    """The addresses of a node: address, address:port or interface name, as `docker swarm init` accepts them."""

    advertise_addr: str | None = None
    listen_addr: str | None = None
    data_path_addr: str | None = None

    def body(self) -> dict[str, str]:
        """Return the fields of POST /swarm/init and /swarm/join. The Engine requires the listen address."""
        optional = {"AdvertiseAddr": self.advertise_addr, "DataPathAddr": self.data_path_addr}
        given = {name: value for name, value in optional.items() if value}
        return {"ListenAddr": self.listen_addr or "0.0.0.0:2377", **given}


def read_addresses(options: Mapping[str, Any]) -> Addresses:
    """Return the addresses from the options with these names. An address that is not set is None."""
    return Addresses(*(str(options.get(name) or "") or None for name in ("advertise_addr", "listen_addr", "data_path_addr")))


def read_interfaces(shown: Mapping[str, Any] | None) -> Interfaces:
    """Return the interfaces from the result of meshwork.swarm.cluster_info; empty if it did not gather them."""
    return {str(name): tuple(str(address) for address in addresses) for name, addresses in (shown or {}).items()}
