#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation of the action plugin preflight."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _preflight
short_description: "Internal: Check all hosts before they join a swarm"
description:
  - Compares the results of M(meshwork.swarm._preflight_host) of all hosts in the play. They must be in the variable C(preflight_host), or
    in C(preflight_job) if they are from C(async_status).
  - Shows all checks in one table, and fails if one of them has an error.
  - It runs on the controller. Use C(run_once=true).
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  action:
    description: The action plugin does all the work.
    support: full
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  peers:
    description: All hosts of the swarm, with their addresses.
    type: list
    elements: dict
    required: true
  networks:
    description: The networks of the inventory, with C(name), C(subnets), C(mtu) and C(encrypted).
    type: list
    elements: dict
    default: []
  encrypted:
    description: Whether the swarm has an encrypted network, also one that is not in O(networks).
    type: bool
    default: false
    version_added: 1.3.0
  default_addr_pool:
    description: The default address pools of the swarm.
    type: list
    elements: str
    default: []
  data_path_port:
    description: The UDP port of the overlay networks.
    type: int
    default: 4789
  ignore:
    description: The names of checks whose errors do not stop the run, such as V(ClockSkew).
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Check all hosts
  meshwork.swarm._preflight:
    peers: "{{ peers }}"
    ignore: [ClockSkew]
  run_once: true
"""

RETURN = r"""
warned:
  description: The names of the checks with warnings.
  returned: success
  type: list
  elements: str
  sample: [EngineVersions]
"""
