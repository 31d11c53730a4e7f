#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `site_plan`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _site_plan
short_description: "Internal: Show the planned changes of all hosts as one table"
description:
  - Combines the results of M(meshwork.swarm._host_plan) of all hosts in the play, and shows one table with all changes and their impact.
  - If there is a problem on any host, it lists the problems of all hosts and fails.
  - It reads the variables C(site_plan_markdown_path), C(site_fail_on_changes) and C(site_approved_plan), which docs/deploy/ci.md describes.
  - It runs on the controller. Use C(run_once=true).
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    description: The module only reads, so check mode makes no difference.
    support: full
  diff_mode:
    description: Shows each changed object before and after the change.
    support: full
  action:
    description: The action plugin does all the work.
    support: full
  idempotent:
    description: A second run shows the same.
    support: full
options:
  path:
    description:
      - A file on the controller for the plan as JSON, for example for a merge request.
    type: path
  _applied:
    description: Internal. Records in O(path) that the run has applied the plan.
    type: bool
"""

EXAMPLES = r"""
- name: Show the plan
  meshwork.swarm._site_plan:
    path: plan.json
  register: site_plan
  run_once: true
"""

RETURN = r"""
roles:
  description: The roles that have something to do.
  returned: success
  type: list
  elements: str
  sample: [networks, services]
"""
