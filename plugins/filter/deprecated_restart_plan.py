# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter restart_plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: restart_plan
short_description: "Internal: Plan the restarts of the Engines in a swarm"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.engine.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns the order in which the nodes of a swarm are drained and their Engines are restarted, or the problems that prevent this.
positional: nodes, services, method, allow_interruption, managers
options:
  _input:
    description:
      - A list with a dictionary for each host.
      - C(host) is its name in the inventory, and C(membership) its membership from M(meshwork.swarm.cluster_info).
      - C(reason) says why its Engine must be restarted. It is empty if there is no reason.
      - C(saved_availability), C(saved_node_id) and C(member) are return values of M(meshwork.swarm.daemon_config) on this host.
    type: list
    elements: dict
    required: true
  nodes:
    description: The nodes of the swarm, from M(meshwork.swarm.cluster_info) on a live manager. Empty without a live manager.
    type: list
    elements: dict
    required: true
  services:
    description: The services of the swarm, from M(meshwork.swarm.cluster_info) on a live manager.
    type: list
    elements: dict
    default: []
  method:
    description: V(drained) drains each node before the restart. V(direct) does not.
    type: str
    choices: [drained, direct]
    default: drained
  allow_interruption:
    description: Allow restarts during which the swarm has no majority.
    type: bool
    default: false
  managers:
    description: Live managers that can drain nodes, in addition to the hosts of the input. An example is a host that C(--limit) excludes.
    type: list
    elements: str
    default: []
"""

RETURN = r"""
_value:
  description:
    - C(restarts) is the work for each node in its order. C(problems) are the reasons why nothing can restart. C(summary) has both as
      lines of text.
    - C(running_services) are the services that run all their tasks.
    - C(outdated) are the hosts whose saved availability belongs to an earlier node of the host.
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.rolling_restart import (
    DRAINED,
    plan_restarts,
    read_hosts,
    running_services,
    show_restarts,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("cluster_info")
def restart_plan(
    hosts: Sequence[Mapping[str, Any]],
    nodes: Sequence[Mapping[str, Any]],
    services: Sequence[Mapping[str, Any]] = (),
    method: str = DRAINED,
    allow_interruption: bool = False,
    managers: Sequence[str] = (),
) -> dict[str, Any]:
    """Return the plan for all hosts."""
    plan = plan_restarts(read_hosts(hosts), nodes, method, allow_interruption, managers)
    return {**show_restarts(plan), "running_services": running_services(services)}


FilterModule = filter_module(restart_plan)
