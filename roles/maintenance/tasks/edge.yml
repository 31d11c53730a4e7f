# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update HAProxy on the edge hosts
  ansible.builtin.include_tasks: edge_hosts.yml
  run_once: true
  when: maintenance_edge_hosts | length > 0
