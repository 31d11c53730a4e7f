#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_edge_routes`. Its code is in plugin_utils/_edge."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _edge_routes
short_description: "Internal: Compare the routes of the edge hosts with the swarm"
description:
  - For the role P(meshwork.swarm.edge#role). It runs on the controller, with the results of the tasks before it.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  step:
    description:
      - V(idle) lists the ports on nodes without a task, V(plan) the new backends, and V(report) prints what has become of them.
      - V(judge) returns a result for each route. V(limits) fails if a new limit blocks an edge host.
    type: str
    choices: [idle, plan, report, judge, limits]
    required: true
"""

EXAMPLES = r"""
- name: Plan the backends
  meshwork.swarm._edge_routes:
    step: plan
"""

RETURN = r"""
hosts:
  description: The option of the next module, for each edge host that needs it.
  returned: with O(step=idle) or O(step=plan)
  type: dict
"""
