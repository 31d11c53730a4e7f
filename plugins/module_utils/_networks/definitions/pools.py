# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The default address pools of a swarm. A network without a subnet in the inventory gets one from them."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from ..._base.core.values import overlap

DEFAULT = "10.0.0.0/8"
"""The pool of a swarm that was created without one. The Engine does not return it."""


@dataclass(frozen=True)
class DefaultPools:
    """The pools in CIDR notation, and the prefix length of the subnets that Docker takes from them."""

    subnets: tuple[str, ...]
    size: int

    def __str__(self) -> str:
        return f"{', '.join(self.subnets)} with subnets of /{self.size}"

    def free(self, used: Sequence[str]) -> int:
        """Return the number of subnets that overlap none of the `used` ones."""
        return sum(_free(ipaddress.ip_network(pool), self.size, used) for pool in self.subnets)

    def first_free(self, used: Sequence[str]) -> str:
        """Return the first subnet that overlaps none of the `used` ones, or ""."""
        for pool in map(ipaddress.ip_network, self.subnets):
            step = 1 << (pool.max_prefixlen - self.size)
            first = int(pool.network_address)
            for end, begin, version in sorted(map(_range, used), key=lambda address_range: address_range[1]):
                if version == pool.version and begin < first + step and end >= first:
                    first = end // step * step + step
            if first + step - 1 <= int(pool.broadcast_address):
                return f"{ipaddress.ip_address(first)}/{self.size}"
        return ""

    def last_free(self, size: int, used: Sequence[str]) -> str:
        """Return the last subnet with the prefix length `size` that overlaps none of the `used` ones, or "".

        Docker allocates the first free subnets, so the last one rarely conflicts with a later network.
        """
        for pool in map(ipaddress.ip_network, self.subnets):
            step = 1 << (pool.max_prefixlen - size)
            first = int(pool.broadcast_address) + 1 - step
            # from the highest range down, so that one pass is enough. The route of a host can cover a whole pool
            for end, begin, version in sorted(map(_range, used), reverse=True):
                if version == pool.version and begin < first + step and end >= first:
                    first = begin // step * step - step
            if first >= int(pool.network_address):
                return f"{ipaddress.ip_address(first)}/{size}"
        return ""


@cache
def _range(subnet: str) -> tuple[int, int, int]:
    """Return the last and the first address as numbers, and the IP version. Each new network is compared with the same subnets."""
    network = ipaddress.ip_network(subnet)
    return int(network.broadcast_address), int(network.network_address), network.version


def read_default_pools(cluster: Mapping[str, Any]) -> DefaultPools:
    """Return the default pools from Swarm.Cluster of GET /info."""
    size = int(cluster.get("SubnetSize") or 0)
    pools = cluster.get("DefaultAddrPool") or ()
    if size and not pools:
        pools = (DEFAULT,)
    return DefaultPools(tuple(pools), size)


def _free(pool: ipaddress.IPv4Network | ipaddress.IPv6Network, size: int, used: Sequence[str]) -> int:
    step = 2 ** (pool.max_prefixlen - size)
    first, last = int(pool.network_address), int(pool.broadcast_address)
    occupied: set[int] = set()
    for subnet in used:
        other = ipaddress.ip_network(subnet)
        if overlap(str(pool), subnet):
            begin, end = max(first, int(other.network_address)), min(last, int(other.broadcast_address))
            occupied.update(range((begin - first) // step, (end - first) // step + 1))
    return int(2 ** (size - pool.prefixlen)) - len(occupied)
