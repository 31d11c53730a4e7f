#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_adopt`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _adopt
short_description: "Internal: Write the inventory of an existing swarm"
description:
  - For the playbook C(adopt). It runs on the controller, after M(meshwork.swarm._engine_documents) has read the hosts.
  - It overwrites no file.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    description: It lists the files, and writes none.
    support: full
  diff_mode:
    description: The files can contain credentials.
    support: none
options:
  path:
    description: The folder for the inventory on the controller.
    type: path
  encrypt:
    description: Whether the file with credentials must be in Ansible Vault.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Write the inventory
  meshwork.swarm._adopt:
    path: inventories/production
  run_once: true
"""

RETURN = r"""
files:
  description: The files of the inventory, relative to O(path).
  returned: success
  type: list
  elements: str
left_out:
  description: What the inventory does not express, and what to do about it.
  returned: success
  type: list
  elements: str
"""
