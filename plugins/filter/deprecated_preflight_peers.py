# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter preflight_peers."""

from __future__ import annotations

DOCUMENTATION = r"""
name: preflight_peers
short_description: "Internal: The hosts that send test packets to each other before they join a swarm"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.preflight.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns each host with its addresses, and whether it is a manager and already in a swarm.
  - Fails if the address of an interface is not known. The role P(meshwork.swarm.live_manager#role) reads it on the host.
positional: managers
options:
  _input:
    description: The variables of each host.
    type: list
    elements: dict
    required: true
  managers:
    description: The names of the hosts in the managers' group.
    type: list
    elements: str
    required: true
"""

RETURN = r"""
_value:
  description: The option O(meshwork.swarm.preflight_host#module:peers) of the module M(meshwork.swarm._preflight_host).
  type: list
  elements: dict
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.peers import list_peers
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing()
def preflight_peers(hosts: Iterable[Mapping[str, Any]], managers: Sequence[str]) -> list[dict[str, Any]]:
    """Return the hosts with their addresses."""
    return list_peers(list(hosts), managers)


FilterModule = filter_module(preflight_peers)
