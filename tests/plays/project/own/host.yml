# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A whole play. It reads results that the manual does not name, but that users have found.
- hosts: swarm
  become: true
  tasks:
    - {import_role: {name: meshwork.swarm.engine}}
    - {debug: {msg: Docker waits for a restart.}, when: engine_waiting is changed}
    - {import_role: {name: meshwork.swarm.host}}
    - {debug: {msg: The bridge has changed.}, when: host_gwbridge_result is changed}
