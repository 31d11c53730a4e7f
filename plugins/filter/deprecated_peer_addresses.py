# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter peer_addresses."""

from __future__ import annotations

DOCUMENTATION = r"""
name: peer_addresses
short_description: "Internal: The addresses from which the hosts of an inventory connect to each other"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.firewall.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns the C(swarm_address) of each host (an address or a list), else its C(ansible_host), else its name. Also returns its
    C(swarm_data_path_addr) if it is set, and the addresses with which the host has joined its swarm.
  - For an interface name, returns the address of the interface. The role C(meshwork.swarm.live_manager) reads it on the host.
  - Fails if the address of an interface is not known.
options:
  _input:
    description: The variables of each host.
    type: list
    elements: dict
    required: true
"""

RETURN = r"""
_value:
  description: The addresses, without duplicates.
  type: list
  elements: str
"""

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import peers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing()
def peer_addresses(hosts: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the addresses of all hosts."""
    return peers(list(hosts))


FilterModule = filter_module(peer_addresses)
