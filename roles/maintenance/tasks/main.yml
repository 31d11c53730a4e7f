# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each task runs once, on the host of a node or on a manager. Restart Docker on the host after these tasks, then run finish.yml.
- name: Take the node out of service
  ansible.builtin.import_tasks: turn.yml
  vars:
    __maintenance_parts: [leave]
