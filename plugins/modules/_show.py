#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_show`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _show
short_description: "Internal: print a plan or a result, or fail with a message"
description:
  - Only for the roles of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  error:
    description: Fail with this text or list of lines, in place of the other options.
    type: raw
    version_added: 1.6.0
  faults:
    description: Fail if a task of the role has reported a fault, in place of the other options.
    type: bool
  outcome:
    description: Print what the function of this name returns, in place of the other options.
    type: str
  msg:
    description: A text or a list of lines, such as a plan.
    type: raw
  result:
    description: What the playbook did.
    type: raw
  omitted:
    description: What it left out. Without O(result), this is a warning that the result repeats.
    type: raw
  next:
    description: What to do after the O(result). Each C(ansible-playbook) gets the inventory of this run.
    type: raw
"""

EXAMPLES = r"""
- name: Show the result
  meshwork.swarm._show:
    result: Rebooted node1.
    next: ansible-playbook meshwork.swarm.verify
  run_once: true

- name: Stop if the node is not back
  meshwork.swarm._show:
    error: node1 is down. Start it, and run again.
  run_once: true
"""

RETURN = r"""
msg:
  description: All lines.
  returned: always
  type: list
  elements: str
"""
