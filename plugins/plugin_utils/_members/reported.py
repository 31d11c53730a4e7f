# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of a play as they report themselves, and the nodes that the swarm lists."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ...module_utils._base.core.clocks import usual_clock
from ...module_utils._cluster.membership.addresses import Addresses, Interfaces, read_addresses, read_interfaces
from ...module_utils._cluster.membership.certificate import Certificate
from ...module_utils._cluster.membership.model import Membership, read_shown_membership

CLOCK_WARNING = 60.0
"""Seconds of difference for a warning. With NTP, clocks differ by milliseconds, and reading a clock over SSH takes a few seconds."""


@dataclass(frozen=True)
class ReportedHost:
    """One host, from the result of meshwork.swarm.cluster_info.

    `requested` are the addresses in the inventory. `manager` is true for hosts in the managers' group. `interfaces` are empty if they were
    not gathered, because the inventory has no interface names.
    """

    name: str
    membership: Membership
    clock_offset: float | None = None
    address_here: bool | None = None
    interface: str = ""
    manager_addr: str = ""
    manager_addr_here: bool | None = None
    interfaces: Interfaces = field(default_factory=dict)
    requested: Addresses = field(default_factory=Addresses)
    manager: bool = False
    is_restoring: bool = False
    addresses: frozenset[str] = frozenset()
    """Those on its interfaces, if they were gathered."""

    @property
    def member(self) -> bool:
        """Return whether the host is in a swarm, or is joining one."""
        return self.membership.state != "inactive"

    @property
    def swarm(self) -> str:
        """Return the ID of its swarm; empty if it is not known."""
        certificate = self.membership.certificate
        return self.membership.cluster_id or (certificate.swarm_id if certificate else "")


@dataclass(frozen=True)
class ReportedCluster:
    """All hosts of a play, the name of the live manager that the play uses (empty without one), and the nodes that it lists.

    `unlock_key` is true if the user has set one. `addresses` are those of all hosts in the inventory, including hosts that do not answer.
    """

    hosts: tuple[ReportedHost, ...]
    manager: str = ""
    nodes: tuple[Mapping[str, Any], ...] = ()
    unlock_key: bool = False
    addresses: frozenset[str] = frozenset()

    @cached_property
    def sources(self) -> Mapping[str, str]:
        """Return the address from which the managers see the connections of each node, by its ID."""
        return {str(node["id"]): str(node["address"]) for node in self.nodes}

    @cached_property
    def advertisers(self) -> Mapping[str, Sequence[ReportedHost]]:
        """Return the members by their advertised address."""
        found: dict[str, list[ReportedHost]] = {}
        for host in self.hosts:
            if host.member:
                found.setdefault(host.membership.node_addr, []).append(host)
        return found

    @cached_property
    def ids(self) -> frozenset[str]:
        """Return the IDs of the nodes in the swarm."""
        return frozenset(str(node["id"]) for node in self.nodes)

    @property
    def live_manager(self) -> ReportedHost | None:
        return next((host for host in self.hosts if host.name == self.manager), None)

    @cached_property
    def raft(self) -> tuple[str, ...]:
        """Return the addresses of the managers as the live manager has them; empty without one."""
        return tuple(address for _id, address in self.live_manager.membership.managers) if self.live_manager else ()

    def owner_of(self, address: str) -> ReportedHost | None:
        """Return the host that has an address on an interface."""
        advertising = [host for host in self.advertisers.get(address, ()) if host.address_here]
        return next(iter(advertising or [host for host in self.hosts if address in host.addresses]), None)

    def is_only_manager(self, host: ReportedHost) -> bool:
        """Return whether a host is a manager, and neither it nor the other hosts show another one."""
        if host.membership.role != "manager" or len(host.membership.managers) > 1:
            return False
        return host.membership.live_manager or not any(other.membership.role == "manager" for other in self.hosts if other is not host)

    @cached_property
    def reference(self) -> ReportedHost | None:
        """Return the host with the reference clock: a manager, or a host with the usual time if most clocks differ from it."""
        manager = self.live_manager or next((host for host in self.hosts if host.manager), None)
        clocks = {host.name: host.clock_offset for host in self.hosts if host.clock_offset is not None}
        if manager is None or manager.clock_offset is None:
            return manager
        own = manager.clock_offset
        differing = sum(abs(offset - own) >= CLOCK_WARNING for offset in clocks.values())
        if 2 * differing <= len(clocks):
            return manager
        name = usual_clock(clocks)
        return next(host for host in self.hosts if host.name == name)

    @property
    def swarm(self) -> str:
        """Return the ID of the swarm in which the hosts should be: the one of the live manager, otherwise the one with most hosts."""
        if self.live_manager:
            return self.live_manager.swarm
        counts = Counter(host.swarm for host in self.hosts if host.member and host.swarm)
        return max(counts, key=lambda swarm: counts[swarm], default="")


def read_host(document: Mapping[str, Any]) -> ReportedHost:
    """Return a host from its `name`, `manager`, the requested addresses, and the result of meshwork.swarm.cluster_info (`info`).

    Raises KeyError or TypeError if a value is missing.
    """
    info: Mapping[str, Any] = document["info"]
    facts: Mapping[str, Any] = info["host"]
    certificate = Certificate(**facts["certificate"]) if facts["certificate"] else None
    return ReportedHost(
        name=str(document["name"]),
        membership=read_shown_membership(info["membership"], facts["clock"], certificate),
        clock_offset=facts["clock_offset"],
        address_here=facts["address_here"],
        interface=str(facts["address_interface"]),
        manager_addr=str(facts["manager_addr"]),
        manager_addr_here=facts["manager_addr_here"],
        interfaces=read_interfaces(info.get("interfaces")),
        requested=read_addresses(document),
        manager=bool(document["manager"]),
        is_restoring=bool(facts.get("_is_restoring")),
        addresses=frozenset((info.get("addresses") or {}).get("addresses") or ()),
    )
