#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_decrypt`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _decrypt
short_description: "Internal: copy a file in Ansible Vault to a host"
description:
  - Only for the roles of this collection. It can change in any release.
  - The plain text stays in the memory of the controller. On the host, only the owner can read the file.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  src:
    description: The absolute path of the file on the controller.
    type: str
    required: true
  dest:
    description: The path of the decrypted file on the host.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Decrypt the archive, and copy it to the host
  meshwork.swarm._decrypt:
    src: /srv/backups/swarm.tar.gz
    dest: /root/swarm.tar.gz
"""

RETURN = r"""
dest:
  description: The path of the file on the host.
  returned: success
  type: str
"""
