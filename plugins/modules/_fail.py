#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_fail`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _fail
short_description: "Internal: fail with a message"
version_added: 1.5.0
description:
  - Only for the roles of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  msg:
    description: A text or a list of lines.
    type: raw
    required: true
"""

EXAMPLES = r"""
- name: Stop if the node is not back
  meshwork.swarm._fail:
    msg: node1 is down. Start it, and run again.
  run_once: true
"""

RETURN = r"""
msg:
  description: The message.
  returned: always
  type: str
"""
