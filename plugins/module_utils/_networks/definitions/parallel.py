# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Protects services that are on a parallel network, because the replacement of a network was interrupted.

If another module changed their networks, they could no longer reach the services that have not moved yet. All other options can change:
a new image is often what lets the replacement continue.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ..._base.core.errors import about
from ..._base.core.item import JOURNAL, Item
from .model import Networks

PARALLEL_LABEL = JOURNAL + "parallel-to"
"""The label of a parallel network with the name of the network that it replaces for a while."""
BYPASS_LABEL = JOURNAL + "ingress-bypass"
"""The label of the networks that carry published ports while the ingress network is replaced."""
INGRESS = "ingress"


def without_moving_options(
    items: Sequence[Item], existing: Mapping[str, Item], parallel: Mapping[str, str]
) -> tuple[tuple[Item, ...], list[str]]:
    """Drop the options that a replacement changes from the requested services on its network, and warn about each.

    `existing` are the services of the swarm by name. `parallel` has the name of the replaced network by the name of its parallel network.
    """
    result = []
    warnings = []
    for item in items:
        service = existing.get(item.name) if item.state == "present" else None
        names = [network["name"] for network in service.values["networks"]] if service else []
        replaced = next((parallel[name] for name in names if name in parallel), "")
        # the bypass of the ingress network changes only the networks
        changed = ("networks",) if replaced == INGRESS else ("networks", "hosts", "update_config")
        protected = [option for option in item.values if option.partition(".")[0] in changed]
        if replaced and protected:
            item = replace(item, values={option: value for option, value in item.values.items() if option not in protected})
            shown = " and ".join(dict.fromkeys(option.partition(".")[0] for option in protected))
            reason = f"{shown} are not compared until the interrupted replacement of network {replaced} is complete"
            fix = f"The playbook site completes it, unless its tags leave out {INGRESS if replaced == INGRESS else 'networks'}"
            warnings.append(about(item.where, f"{reason}. {fix}."))
        result.append(item)
    return tuple(result), warnings


def parallel_networks(current: Networks) -> dict[str, Item]:
    """Return the parallel networks, by the name of the network that each one replaces."""
    by_replaced_name = {}
    for item in current.items:
        name = (item.document.get("Labels") or {}).get(PARALLEL_LABEL)
        if name:
            by_replaced_name[str(name)] = item
    return by_replaced_name


def temporary_networks(current: Networks) -> dict[str, str]:
    """Return the name of the replaced network by the name of each network that services use in the meantime."""
    bypass = {item.name: INGRESS for item in current.items if BYPASS_LABEL in (item.document.get("Labels") or {})}
    parallel = {item.name: name for name, item in parallel_networks(current).items()}
    return {**bypass, **parallel}
