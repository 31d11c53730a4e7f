# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter swarm_view, which shows what a run sees of the swarm."""

from __future__ import annotations

DOCUMENTATION = r"""
name: swarm_view
short_description: "Internal: Find the live managers, and what a run does not see of the swarm"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.live_manager.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Compares the swarms of all hosts, finds the live managers, and lists what a run with C(--limit) does not see.
positional: run, targeted, managers, networks
options:
  _input:
    description:
      - The variables of each host in the inventory, with C(live_manager_info) from the role P(meshwork.swarm.live_manager#role).
      - A host without this variable did not answer, or was not read.
    type: list
    elements: dict
    required: true
  run:
    description: The hosts in the play that have not failed, C(ansible_play_hosts).
    type: list
    elements: str
    required: true
  targeted:
    description: All hosts for which the play was started, C(ansible_play_hosts_all).
    type: list
    elements: str
    required: true
  managers:
    description: The hosts in the managers' group of the inventory.
    type: list
    elements: str
    required: true
  networks:
    description: The swarm-wide networks in the inventory, as entries of M(meshwork.swarm.networks).
    type: list
    elements: dict
    default: []
"""

RETURN = r"""
_value:
  description:
    - C(managers) has the names of the live managers of the swarm. Those in the play come first.
    - C(all_managers) has the names of all live managers, including those of other swarms.
    - C(new_hosts) has the hosts of the play that are in no swarm.
    - C(hidden) has the nodes that are up, but not in the play.
    - C(unlisted) has the addresses of managers that are not in the inventory.
    - C(errors) has the errors of hosts that could not be read.
    - C(missing) has messages about what the run does not see, by requirement. A list is empty if the requirement is met. C(swarm) lists
      hosts in another swarm, C(members) hosts whose managers do not answer, C(manager) a missing live manager, C(managers) the managers
      that did not answer, C(join) why hosts cannot join, C(firewalls) why no firewall accepts them, C(nodes) the nodes that are not in the
      play, and C(networks) the new networks that cannot be compared with all nodes.
  type: dict
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.visibility import read_view, show_view
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing("cluster_info")
def swarm_view(
    inventory: Sequence[Mapping[str, Any]],
    run: Sequence[str],
    targeted: Sequence[str],
    managers: Sequence[str],
    networks: Sequence[Mapping[str, Any]] = (),
) -> dict[str, Any]:
    """Return what a run sees of the swarm."""
    view = read_view(list(inventory), run, targeted, managers, networks)
    return show_view(view)


FilterModule = filter_module(swarm_view)
