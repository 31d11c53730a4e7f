# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter used_ports."""

from __future__ import annotations

DOCUMENTATION = r"""
name: used_ports
short_description: "Internal: Find the TCP ports that other programs on a host use"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.edge.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Reads which programs listen on the TCP ports of a host. The sockets of the proxy itself are left out.
positional: unit, program, addresses, other_addresses
options:
  _input:
    description: The output of C(ss --no-header --listening --tcp --numeric --processes --cgroup).
    type: str
    required: true
  unit:
    description: The systemd unit of the proxy.
    type: str
    required: true
  program:
    description: The program of the proxy, for kernels that do not report the unit of a socket.
    type: str
    required: true
  addresses:
    description: The addresses on which the proxy listens.
    type: list
    elements: str
    required: true
  other_addresses:
    description: Ports on which the proxy listens on another address, with this address.
    type: dict
    default: {}
"""

RETURN = r"""
_value:
  description: Each port with the name of the program that uses it.
  type: dict
"""

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import used_ports as find_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing()
def used_ports(
    sockets: str, unit: str, program: str, addresses: Collection[str], other_addresses: Mapping[Any, str] | None = None
) -> dict[int, str]:
    """Return the ports of other programs."""
    return find_ports(sockets, unit, program, addresses, {int(port): address for port, address in (other_addresses or {}).items()})


FilterModule = filter_module(used_ports)
