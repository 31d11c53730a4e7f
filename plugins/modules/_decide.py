#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_decide`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _decide
short_description: "Internal: make a decision for a role"
description:
  - Only for the roles of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  what:
    description: The name of the decision.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Compare the hosts
  meshwork.swarm._decide:
    what: compare_reports
  run_once: true
"""

RETURN = r"""
hosts:
  description: What follows from all hosts. Each decision has its own values.
  returned: for the decisions V(view) and V(role)
  type: dict
"""
