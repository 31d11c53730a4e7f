# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Configures HAProxy on the hosts of the group `edge` from the labels of the running services, one host at a time.
---
- name: Find a live manager
  hosts: "{{ query('meshwork.swarm._hosts', 'edge', playbook='edge') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    # the edge hosts can be outside of the swarm, and --limit can exclude the managers
    - name: Read the state of the managers
      ansible.builtin.import_role:
        name: meshwork.swarm.live_manager
        tasks_from: view
      vars:
        live_manager_extra_hosts: "{{ query('meshwork.swarm._hosts', 'managers') }}"
        live_manager_gather: [nodes]
        live_manager_needs: [swarm, manager]
      # HAProxy can also be removed after the swarm
      when: edge_state | default('present') != 'absent'

- name: Configure HAProxy
  hosts: edge
  strategy: linear
  gather_facts: false
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role edge
          ansible.builtin.import_role:
            name: meshwork.swarm.edge
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

# The playbook site manages those of the nodes.
- name: Configure the floating addresses of the edge hosts outside of the swarm
  hosts: edge
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make the changes
      block:
        - name: Configure keepalived and the firewall
          ansible.builtin.include_role:
            name: meshwork.swarm.floating
            tasks_from: edge
          when: swarm_floating_addresses is defined and inventory_hostname not in query('meshwork.swarm._hosts')
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        result: >-
          HAProxy {{ 'would be' if ansible_check_mode else 'is' }} {{ 'removed' if edge_state | default('') == 'absent' else 'up to date' }}
          on {{ ansible_play_hosts | join(', ') }}.
        omitted: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"
      run_once: true
