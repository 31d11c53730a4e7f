# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter peer_addresses."""

from __future__ import annotations

DOCUMENTATION = r"""
name: peer_addresses
short_description: "Internal: The addresses from which the hosts of an inventory connect to each other"
version_added: 1.0.0
author:
  - The meshwork.swarm contributors (@meshwork)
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

EXAMPLES = r"""
- name: Show the addresses that the firewalls must allow
  ansible.builtin.debug:
    msg: "{{ groups['swarm'] | map('extract', hostvars) | meshwork.swarm.peer_addresses }}"
"""

RETURN = r"""
_value:
  description: The addresses, without duplicates.
  type: list
  elements: str
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.meshwork.swarm.plugins.module_utils._core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.peers import peers


def peer_addresses(hosts: Iterable[Mapping[str, Any]]) -> list[str]:
    """The addresses of all hosts."""
    try:
        return peers(list(hosts))
    except SwarmError as error:
        raise AnsibleFilterError(f"peer_addresses: {error}") from error


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Filters by name."""
        return {"peer_addresses": peer_addresses}
