# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why Docker has not allocated a subnet for a network. The API does not report the reason, only the log of the leader (moby/moby#34493)."""

from __future__ import annotations

import re
from collections.abc import Sequence

from ..._base.core.item import Item
from ..._base.core.values import overlap
from .model import shared_vnis, subnets_of
from .pools import DefaultPools


def describe_missing_subnet(requested: Item, current: Item, items: Sequence[Item], pools: DefaultPools | None, logged: str = "") -> str:
    """Describe what a network without a subnet waits for.

    Name the cause if the other networks of the swarm (`items`) or the log show it.
    """
    others = [item for item in items if item.id != current.id and item.values["scope"] == "swarm"]
    cause = _conflict(requested, others) or _pool_fault(requested, others, pools)
    if logged and not cause:
        cause = f'Docker reports "{logged}". Correct its entry, and remove it with `docker network rm {current.name}`'
    hint = f'search the log of the leader for "Failed allocation for network {current.id}"'
    return f"network {current.name} has no subnet yet: {cause or hint}"


def logged_reason(journal: str, network_id: str) -> str:
    """Return the newest error of the allocator for a network in the log of dockerd, or ""."""
    for line in reversed(journal.splitlines()):
        error = re.search(r'error="((?:[^"\\]|\\.)*)"', line)
        if error and network_id in line and "allocat" in line:
            return error[1].replace('\\"', '"')
    return ""


def _conflict(requested: Item, others: Sequence[Item]) -> str:
    for other in others:
        for subnet in subnets_of(requested):
            for used in subnets_of(other):
                if overlap(subnet, used):
                    return f"subnet {subnet} overlaps {used} of network {other.name}. Remove one of the two networks"
        vnis = shared_vnis(requested, other)
        if vnis:
            return f"VNI {vnis[0]} is in use by network {other.name}. Remove one of the two networks"
    return ""


def _pool_fault(requested: Item, others: Sequence[Item], pools: DefaultPools | None) -> str:
    if pools is None:
        return ""
    if not pools.size:
        return "the swarm has a default address pool without a subnet size, so Docker cannot allocate networks. Create the swarm again"
    if subnets_of(requested) or pools.free([subnet for other in others for subnet in subnets_of(other)]):
        return ""
    names = ", ".join(pools.subnets)
    return f"the default address pool {names} has no free /{pools.size}. Set a subnet outside of the pool, or remove networks"
