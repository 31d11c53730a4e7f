# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A whole play. The secret changes, and then the role fails, because the file of a config is missing.
- hosts: swarm
  become: true
  tasks:
    - block:
        - {import_role: {name: meshwork.swarm.services}, notify: Announce the change}
      rescue:
        - {debug: {msg: The release has failed.}}
  handlers:
    - {name: Announce the change, debug: {msg: The swarm has changed.}}
