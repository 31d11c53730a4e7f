#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The documentation of the action plugin `_archive`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _archive
short_description: "Internal: copy an archive of the swarm between a host and Ansible Vault"
description:
  - Only for the roles of this collection. It can change in any release.
  - The cleartext stays in the memory of the controller. Only the owner can read the copy.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  step:
    description: V(fetch) copies to the controller, and needs C(no_log). V(send) decrypts the archive, and copies it to the host.
    type: str
    choices: [fetch, send]
    required: true
  src:
    description: The absolute path of the archive.
    type: str
    required: true
  dest:
    description: The absolute path of the copy.
    type: str
    required: true
  encrypt:
    description: Whether V(fetch) encrypts the copy.
    type: bool
  checksum:
    description: For V(send), the SHA-256 checksum of the file or of its cleartext.
    type: str
"""

EXAMPLES = r"""
- name: Fetch and encrypt the archive
  meshwork.swarm._archive:
    step: fetch
    src: /root/swarm.tar.gz
    dest: /srv/backups/swarm.tar.gz
    encrypt: true
  no_log: true
"""

RETURN = r"""
checksum:
  description: The SHA-256 checksum that the copy on the host must have.
  returned: for the step V(send)
  type: str
"""
