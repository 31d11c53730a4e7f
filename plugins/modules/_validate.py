#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_validate`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _validate
short_description: "Internal: check the inventory without hosts"
description:
  - Only for the role C(validate). It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options: {}
"""

EXAMPLES = r"""
- name: Validate the inventory
  meshwork.swarm._validate:
  run_once: true
"""

RETURN = r"""
msg:
  description: The number of problems.
  returned: failure
  type: str
"""
