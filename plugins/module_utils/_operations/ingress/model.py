# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ingress network, and the bypass that carries its published ports while it is replaced."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from ..._base.core.item import Item
from ..._cluster.nodes.model import Nodes
from ..._networks.definitions.model import NETWORK, Networks
from ..._networks.definitions.pools import DefaultPools
from ..._networks.definitions.subnets import SWARM_POOLS
from ..._services.progress.service_progress import Progress

INGRESS = tuple(
    replace(row, kind=SWARM_POOLS) if row.option == "subnets" else row
    for row in NETWORK
    if row.option in ("subnets", "encrypted", "mtu", "driver_opts", "labels")
)


@dataclass(frozen=True)
class RequestedIngress:
    """The requested ingress network. With `in_use`, it is replaced even if services publish ports through it.

    With `resume_only`, the current network stays, and only suspended ports are restored. If there is no network, it is created.
    """

    network: Item
    in_use: bool = False
    resume_only: bool = False


@dataclass(frozen=True)
class Bypass:
    """The temporary `networks` of the bypass, and the `services` that are connected to them.

    The rest is only read if something must change: the IDs of the nodes that run its `containers`, the `tasks` on its networks (service,
    hostname), the default address `pools`, and whether Docker uses `nftables`.
    """

    networks: tuple[Item, ...] = ()
    services: tuple[Item, ...] = ()
    containers: frozenset[str] = frozenset()
    tasks: tuple[tuple[str, str], ...] = ()
    pools: DefaultPools = field(default_factory=lambda: DefaultPools((), 0))
    nftables: bool = False


@dataclass(frozen=True)
class Ingress:
    """The ingress network (None if the swarm has none), the other networks, and the services with published or suspended ports.

    `old_ids` are the IDs of removed ingress networks that the Engine still lists. The rest is only read if something must change: the
    nodes, the tasks that still use the network ("web on node2 (running)"), the tasks that no update replaces (hostname, service), and the
    progress of the services. `broken_nodes` are the IDs of the nodes that have not set up the network.
    """

    network: Item | None
    others: Networks = field(default_factory=Networks)
    services: tuple[Item, ...] = ()
    old_ids: tuple[str, ...] = ()
    nodes: Nodes = ()
    users: tuple[str, ...] = ()
    stuck: tuple[tuple[str, str], ...] = ()
    progress: tuple[Progress, ...] = ()
    broken_nodes: tuple[str, ...] = ()
    bypass: Bypass = field(default_factory=Bypass)

    @property
    def all_services(self) -> tuple[Item, ...]:
        """Return also the services that only the bypass concerns, because their ports were removed after an interruption."""
        by_id = {service.id: service for service in self.services + self.bypass.services}
        return tuple(by_id.values())

    @property
    def publishing(self) -> tuple[Item, ...]:
        """Return the services that publish ports through the network."""
        return tuple(service for service in self.services if service.values["publish"])

    @property
    def suspended(self) -> tuple[Item, ...]:
        """Return the services whose ports are suspended."""
        return tuple(service for service in self.services if service.values["suspended"] and not service.values["publish"])
