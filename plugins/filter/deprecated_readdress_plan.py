# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter readdress_plan, which plans how nodes move to other addresses."""

from __future__ import annotations

DOCUMENTATION = r"""
name: readdress_plan
short_description: "Internal: Plan how the nodes of a swarm move to other addresses"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.readdress.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Compares the addresses of the nodes with the requested ones. Returns which hosts must leave the swarm and join again, in which order,
    and the problems that prevent it.
positional: nodes, services, encrypted
options:
  _input:
    description:
      - For each host, its name in the inventory (C(host)), its C(membership) and C(interfaces) from M(meshwork.swarm.cluster_info), and its
        requested C(advertise_addr), C(listen_addr) and C(data_path_addr) (empty if not managed).
    type: list
    elements: dict
    required: true
  nodes:
    description: The nodes of the swarm from M(meshwork.swarm.cluster_info) on a live manager. Empty without a live manager.
    type: list
    elements: dict
    required: true
  services:
    description: The services of the swarm from M(meshwork.swarm.cluster_info) on a live manager.
    type: list
    elements: dict
    default: []
  encrypted:
    description: The names of networks that must stay encrypted. A separate address for container traffic is a problem then.
    type: list
    elements: str
    default: []
"""

RETURN = r"""
_value:
  description:
    - C(moves) has the remaining work for each host, in order. C(problems) has the reasons that prevent the moves. With a problem, there are
      no moves. C(summary) has both as text.
    - C(running_services) has the services that run all their tasks, by name.
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import running_services
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.moves import plan_readdress, read_members, show_moves
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("cluster_info")
def readdress_plan(
    hosts: Sequence[Mapping[str, Any]],
    nodes: Sequence[Mapping[str, Any]],
    services: Sequence[Mapping[str, Any]] = (),
    encrypted: Sequence[str] = (),
) -> dict[str, Any]:
    """Return the plan for all hosts."""
    shown = show_moves(plan_readdress(read_members(hosts), nodes, encrypted))
    return {**shown, "running_services": running_services(services)}


FilterModule = filter_module(readdress_plan)
