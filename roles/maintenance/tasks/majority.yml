# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the nodes
  meshwork.swarm.cluster_info:
    gather: [nodes]
  register: maintenance_info
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Check that the managers keep their majority
  ansible.builtin.assert:
    that: not __maintenance_majority_lost
    fail_msg: >-
      {{ maintenance_host }}: Docker must restart for {{ maintenance_reason }}, but {{ __maintenance_majority_lost }}. Start the other managers, and run again.
    quiet: true
  run_once: true
