# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For other roles, before their changes. The backends get the new ports and nodes beside the old ones, and the health checks choose.
- name: Prepare the edge for the changes
  ansible.builtin.include_tasks: update.yml
  vars:
    __edge_prepares: true
  run_once: true
