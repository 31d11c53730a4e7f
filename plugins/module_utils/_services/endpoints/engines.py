# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the Engines of a swarm get wrong, by their versions. Each node has its own DNS server and routing mesh."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.engine_changes import BINDS_MESH_PORTS
from ..._base.core.item import Item
from ..._cluster.nodes.model import engine_of, ready

Version = tuple[int, ...]
Versions = tuple[tuple[Version, Version], ...]
"""Ranges, each with its first version and the first one after it."""
OLDEST = (0,)
NOT_FIXED = (10**6,)
"""A range ends only at a release that is known to be without the fault."""

KEEPS_OLD_ALIASES: Versions = ((OLDEST, (29, 5)),)
"""DNS has the aliases of the first task (moby/moby#52236)."""
NEEDS_FREE_PORT: Versions = ((BINDS_MESH_PORTS, NOT_FIXED),)
SHARES_PORT_RULES: Versions = (((25, 0, 13), (26,)), ((29,), (29, 8)))
"""Two targets of one published port have the same rules, which the first one to end deletes (moby: filterPortConfigs)."""
CLOSES_OTHER_PORTS: Versions = (((25, 0, 13), (26,)), ((29,), (29, 8)))
"""The jump to DOCKER-INGRESS is missing for a moment when a port opens (moby: initIngressConfiguration)."""
MISCOUNTS_TASKS: Versions = (((29,), NOT_FIXED),)
"""A task that fails at its port leaves its overlay network twice, so the node removes the network under other tasks (moby: sbJoin)."""
DROPS_DATAGRAMS: Versions = ((OLDEST, (28,)),)
"""The same in FORWARD, when a node gets a network (moby: arrangeIngressFilterRule)."""
HAS_INGRESS_CHAIN: Versions = ((OLDEST, (29, 8)),)
"""DOCKER-INGRESS exists only for IPv4, and accepts a port at any address."""
BLOCKS_OWN_NODE: Versions = (((29, 8), (29, 10)),)
"""A task does not always reach a port of the routing mesh at an address of its own node (moby/moby#53723, #54006)."""


def includes(versions: Versions, version: Version) -> bool:
    """Return whether a version is in one of these ranges."""
    return any(first <= version < end for first, end in versions)


def nodes_with(versions: Versions, nodes: Sequence[Item]) -> list[Item]:
    """Return the ready nodes that have one of these versions."""
    return [node for node in nodes if ready(node) and includes(versions, engine_of(node))]
