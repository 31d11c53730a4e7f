# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the firewall
  tags: [firewall]
  vars:
    __firewall_state: "{{ 'present' if 'firewall_state' in swarm_ignored_variables | default([]) else firewall_state }}"
    __firewall_is_absent: "{{ swarm_firewall_state | default(__firewall_state) == 'absent' }}"
  block:
    - name: Check the play and the variables
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: once

    - name: Check whether Docker is running
      ansible.builtin.stat:
        path: /var/run/docker.sock
      register: firewall_socket
      when: live_manager_info is not defined and not __firewall_is_absent

    - name: Read the nodes of the swarm
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
        apply:
          tags: [firewall]
      when: firewall_socket is not skipped and firewall_socket.stat.exists

    - name: Check the removal on all hosts before the first one changes
      ansible.builtin.include_tasks: check_removal.yml
      when: __firewall_is_absent and not ansible_check_mode

    - name: Check that the limits admit the edge
      meshwork.swarm._edge_routes:
        step: limits
      any_errors_fatal: true
      when: groups.edge is defined and inventory_hostname == ansible_play_batch[0]

    - name: Apply the rules
      ansible.builtin.import_tasks: apply.yml
