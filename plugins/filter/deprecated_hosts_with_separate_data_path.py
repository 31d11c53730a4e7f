# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The filter hosts_with_separate_data_path, which finds hosts between which Docker does not encrypt networks."""

from __future__ import annotations

DOCUMENTATION = r"""
name: hosts_with_separate_data_path
short_description: "Internal: Find hosts with a separate address for container traffic"
version_added: 1.0.0
deprecated:
  removed_in: 2.0.0
  why: No role of this collection uses it.
  alternative: Use the role meshwork.swarm.networks.
author: The meshwork.swarm contributors (@meshwork)
description:
  - Returns the nodes whose data-path address differs from their advertise address. For hosts in no swarm, it compares the addresses in the
    inventory.
  - Docker does not encrypt networks between these hosts.
extends_documentation_fragment:
  - meshwork.swarm.hosts
"""

RETURN = r"""
_value:
  description: The names of the hosts in the inventory.
  type: list
  elements: str
"""

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import with_separate_data_path
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.filters import filter_module, plumbing


@plumbing()
def hosts_with_separate_data_path(hosts: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the hosts whose data-path address differs from their advertise address."""
    return with_separate_data_path(list(hosts))


FilterModule = filter_module(hosts_with_separate_data_path)
