# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter swarm_states, which compares all hosts of a play."""

from __future__ import annotations

DOCUMENTATION = r"""
name: swarm_states
short_description: "Internal: Find problems of the hosts of a swarm"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.cluster.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Compares the results of M(meshwork.swarm.cluster_info) on all hosts with each other, and with the nodes that the swarm lists.
  - It finds hosts in another swarm, removed nodes, two hosts with the same node ID, incomplete joins, locked managers, expired
    certificates, wrong clocks, old nodes of hosts that joined again, a lost majority, and wrong, unreachable or missing addresses.
positional: manager
options:
  _input:
    description:
      - For each host, its C(name) in the inventory, the result of M(meshwork.swarm.cluster_info) as C(info), its requested
        C(advertise_addr), C(listen_addr) and C(data_path_addr) (empty if not managed), and whether it is in the group of the managers
        (C(manager)).
    type: list
    elements: dict
    required: true
  manager:
    description: The name of the live manager that the play uses. Its C(info) must have the C(nodes). Empty without a live manager.
    type: str
    required: true
  ignored:
    description: States that are warnings, not errors.
    type: list
    elements: str
    choices: [clock_skewed, address_differs, address_unreachable, address_gone]
    default: []
  unlock_key:
    description: Whether the user has set an unlock key. It is used if no live manager can return the key.
    type: bool
    default: false
"""

RETURN = r"""
_value:
  description:
    - C(problems) and C(warnings) have one message for each problem, with the host, the reason and a fix.
    - C(unlock) has the names of the locked managers with a known unlock key.
    - C(findings) has the same problems as dictionaries with C(state), C(host), C(reason), C(fix) and C(warning).
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.states import IGNORABLE, compare_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("cluster_info")
def swarm_states(hosts: Sequence[Mapping[str, Any]], manager: str, ignored: Sequence[str] = (), unlock_key: bool = False) -> dict[str, Any]:
    """Return the problems of all hosts, and the managers that can be unlocked."""
    unknown = sorted(set(ignored) - set(IGNORABLE))
    if unknown:
        raise AnsibleFilterError(f"swarm_states: {', '.join(unknown)} cannot be ignored. Use only {', '.join(IGNORABLE)}.")
    return compare_states(hosts, manager, ignored, unlock_key)


FilterModule = filter_module(swarm_states)
