# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop if the first host skips the role
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: skipped
  when: __firewall_first_host_skips

- name: Check whether Docker is running
  ansible.builtin.stat:
    path: /var/run/docker.sock
  register: firewall_socket
  when: live_manager_info is not defined and not __firewall_is_absent

- name: Read the nodes of the swarm
  ansible.builtin.include_tasks: read.yml
  when: firewall_socket.stat.exists | default(false)

- name: Check the removal on all hosts before the first one changes
  ansible.builtin.include_tasks: check_removal.yml
  when: __firewall_is_absent and not ansible_check_mode

- name: Check that the limits admit the edge
  meshwork.swarm._edge_routes:
    step: limits
  any_errors_fatal: true
  when: groups.edge is defined and inventory_hostname == ansible_play_batch[0]
