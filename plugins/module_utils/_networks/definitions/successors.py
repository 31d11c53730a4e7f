# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a network keeps when it is recreated: all options that are not set."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from ..._base.core.bridge_subnets import GWBRIDGE
from ..._base.core.item import Item
from ..._base.core.table import Json
from .check import check_network
from .model import MTU_OPTION, changes_of, hides_subnets, subnets_of
from .steps import network_body
from .subnets import complete_pools

OF_DOCKER = ("bridge", "host", "none", GWBRIDGE)
BESIDE_CONFIG = ("driver", "scope", "config_from", "internal", "attachable")
"""The Engine also shows the options of a config-only network on the networks that use it."""
AUTOMATIC_VNIS = range(4096, 5000)
"""Docker counts from 4096 upward. It does not record whether it has chosen a VNI."""


def kept_vnis(requested: Item, existing: Item) -> tuple[int, ...]:
    """Return the VNIs for the successor of an overlay network. Docker adds those that are missing.

    After a rolling replacement, a node can still have the interface of the old network. So the
    VNIs that Docker has probably chosen are not used again then.
    """
    vnis = existing.values["vnis"]
    if requested.values.get("replace") == "rolling" and all(vni in AUTOMATIC_VNIS for vni in vnis):
        return ()
    subnets = subnets_of(requested) or subnets_of(existing)
    by_subnet = dict(zip(subnets_of(existing), vnis))
    released = [vni for subnet, vni in by_subnet.items() if subnet not in subnets]
    kept = []
    for subnet in subnets:
        if subnet not in by_subnet and not released:
            break
        kept.append(by_subnet.get(subnet) or released.pop(0))
    return tuple(kept)


def can_recreate_locally(existing: Item) -> bool:
    """Return whether `replace` works for a network of one host."""
    return existing.values["scope"] == "local" and existing.name not in OF_DOCKER and not hides_subnets(existing.document)


def local_successor(requested: Item, existing: Item, has_new_config: bool = False) -> Item | None:
    """Return the network that replaces a local one, None if that stays. Raises SwarmError."""
    changes = changes_of(requested, existing) if requested.values.get("replace", "never") != "never" else ()
    if not can_recreate_locally(existing) or not (changes or has_new_config):
        return None
    kept = _own_options(existing, bool(requested.values.get("config_from")))
    values = {**kept, **requested.values}
    if "subnets" in requested.values:
        values["subnets"] = complete_pools(values["subnets"], existing.values["subnets"])
    elif "subnets" in kept:
        enabled = {False: values.get("enable_ipv4", True), True: values.get("enable_ipv6")}
        values["subnets"] = tuple(pool for pool in kept["subnets"] if enabled[":" in pool.subnet])
    successor = replace(requested, values=values)
    check_network(successor)
    return successor


def former_body(existing: Item) -> Json:
    """Return the body that creates a removed local network again."""
    return network_body(replace(existing, values=_own_options(existing)), Labels=dict(existing.document.get("Labels") or {}))


def _own_options(existing: Item, gets_config: bool = False) -> dict[str, Any]:
    """Return the options with which a local network was created."""
    values = {name: value for name, value in existing.values.items() if value}
    if gets_config or "config_from" in values:
        return {name: values[name] for name in BESIDE_CONFIG if name in values}
    if not values.pop("enable_ipv4", False):
        values["enable_ipv4"] = False
    if MTU_OPTION not in (existing.document.get("Options") or {}):
        values.pop("mtu", None)
    if "config_only" in values:
        del values["driver"]
    return values
