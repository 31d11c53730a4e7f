#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_unlock`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _unlock
short_description: "Internal: release the locks of this run on a host"
version_added: 1.4.0
description:
  - Only for the playbooks of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
"""

EXAMPLES = r"""
- name: Release the locks
  meshwork.swarm._unlock:
"""

RETURN = r"""
released:
  description: Whether the host has answered. Otherwise, its locks expire.
  returned: always
  type: bool
"""
