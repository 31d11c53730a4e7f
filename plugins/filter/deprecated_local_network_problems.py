# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter local_network_problems."""

from __future__ import annotations

DOCUMENTATION = r"""
name: local_network_problems
short_description: "Internal: Find conflicts between the local networks of hosts"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.networks.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Compares the local networks of all hosts, including config-only networks.
  - It finds parent interfaces that do not exist, hosts without a config-only network that a network of the swarm needs, and address ranges
    that overlap between hosts or contain the address of a host.
positional: networks, others
options:
  _input:
    description:
      - A dictionary for each host, with its C(name), its C(requested) local networks (entries of M(meshwork.swarm.networks)), the C(info)
        that M(meshwork.swarm.cluster_info) returned with C(interfaces) and C(local_networks), and whether the host is C(drained).
    type: list
    elements: dict
    required: true
  networks:
    description: The networks of the swarm, as entries of M(meshwork.swarm.networks).
    type: list
    elements: dict
    default: []
  others:
    description: The variables of hosts that C(--limit) excludes. Only the address ranges of their C(swarm_local_networks) and
      C(swarm_host_local_networks) are compared.
    type: list
    elements: dict
    default: []
"""

RETURN = r"""
_value:
  description: One message for each problem, with the host and the fix. Empty if there are none.
  type: list
  elements: str
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._members import local_networks as compare_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing

VARIABLES = ("swarm_local_networks", "swarm_host_local_networks")


@plumbing()
def local_network_problems(
    hosts: Sequence[Mapping[str, Any]], networks: Sequence[Mapping[str, Any]] = (), others: Sequence[Mapping[str, Any]] = ()
) -> list[str]:
    """Return the problems of the local networks. Raises AnsibleFilterError."""
    not_read: dict[str, Any] = {"local_networks": (), "interfaces": {}}
    requested = {}
    for host in others:
        requested[str(host["inventory_hostname"])] = [network for name in VARIABLES for network in host.get(name) or ()]
    return compare_hosts.local_network_problems(
        [compare_hosts.parse_host(str(host["name"]), host["requested"], host["info"], bool(host["drained"])) for host in hosts],
        networks,
        [compare_hosts.parse_host(name, entries, not_read, False) for name, entries in requested.items()],
    )


FilterModule = filter_module(local_network_problems)
