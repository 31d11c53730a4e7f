# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Restore the availability of the node
  meshwork.swarm.nodes:
    nodes: "{{ __maintenance_nodes | meshwork.swarm._node_entries }}"
    wait_timeout: "{{ maintenance_wait_timeout }}"
  register: maintenance_restored
  until: maintenance_restored is succeeded
  retries: 5
  delay: 3
  run_once: true
  delegate_to: "{{ maintenance_manager }}"

- name: Delete the saved availability
  ansible.builtin.import_tasks: forget.yml
  vars:
    __maintenance_hosts: "{{ __maintenance_nodes | map(attribute='host') }}"
