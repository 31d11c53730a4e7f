# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter swarm_members, which collects the nodes of a swarm."""

from __future__ import annotations

DOCUMENTATION = r"""
name: swarm_members
short_description: "Internal: Collect the nodes of a swarm, including those outside the inventory"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.firewall.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Collects what the role P(meshwork.swarm.live_manager#role) has read on each host. A firewall must accept all these nodes, or they lose
    the connection to the swarm.
extends_documentation_fragment:
  - meshwork.swarm.hosts
"""

RETURN = r"""
_value:
  description:
    - C(addresses) has the addresses from which the nodes send to each other.
    - C(unlisted) has the nodes that are not in the inventory, with their role and address.
    - C(encrypted) has the names of the encrypted networks.
    - C(complete) is false if a host is in a swarm, but no live manager has listed the nodes.
  type: dict
"""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import members
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing()
def swarm_members(hosts: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the nodes of the swarm."""
    found = asdict(members(list(hosts)))
    return {name: list(value) if isinstance(value, tuple) else value for name, value in found.items()}


FilterModule = filter_module(swarm_members)
