# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the allowed clients of a published port that are in a subnet of Docker (moby/moby#24220).

The load balancer and the tasks are connected to these subnets, so their replies never leave the host.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from ipaddress import IPv4Network
from itertools import product
from typing import NamedTuple

from ...module_utils._base.core.bridge_subnets import GWBRIDGE, SMALLEST_SUMMARY, ipv4
from ...module_utils._firewall.rules.model import Published

INGRESS = "the ingress network"
FIXES = {
    INGRESS: "Set another subnet in swarm_ingress, and run with `-e ingress_replace=in_use`",
    GWBRIDGE: "Set another subnet in swarm_gwbridge, and run with `-e host_gwbridge_replace=drained`",
}


class HiddenClients(NamedTuple):
    """A `source` of the limit of a `port` that overlaps the `subnet` of a `network`."""

    port: str
    source: IPv4Network
    network: str
    subnet: IPv4Network

    @property
    def is_whole(self) -> bool:
        """Whether no client of the source gets an answer."""
        return self.source.subnet_of(self.subnet)

    @property
    def is_summary(self) -> bool:
        """Whether the source is so wide that the subnet probably has no clients."""
        return not self.is_whole and self.source.num_addresses >= SMALLEST_SUMMARY

    @property
    def reason(self) -> str:
        return f"swarm_published allows {self.source}, but clients in {self.subnet} get no answer, because {self.network} has this subnet"

    @property
    def fix(self) -> str:
        return FIXES[self.network]


def hidden_clients(
    limits: Iterable[Published], gwbridge: Sequence[str], ingress: Sequence[str], on_ingress: Collection[tuple[int, str]]
) -> Iterator[HiddenClients]:
    """Compare the limits of a host with the subnets of both networks.

    `on_ingress` has all ports of the services that use the routing mesh, also those in host mode.
    """
    in_mesh = set(on_ingress)
    for limit in limits:
        sources = [source for source in ipv4(limit.sources[4]) if source.prefixlen]
        for source, subnet in product(sources, ipv4(gwbridge)):
            if source.subnet_of(subnet) and not _admits_containers(source, subnet):
                yield HiddenClients(limit.subject, source, GWBRIDGE, subnet)
        if in_mesh.isdisjoint((port, limit.protocol) for port in limit.ports):
            continue
        for source, subnet in product(sources, ipv4(ingress)):
            if source.overlaps(subnet):
                yield HiddenClients(limit.subject, source, INGRESS, subnet)


def _admits_containers(source: IPv4Network, gwbridge: IPv4Network) -> bool:
    """Return whether a source means the host or its containers, which get the first addresses of the bridge."""
    return gwbridge.network_address + 1 in source
