# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the inventory is complete
  meshwork.swarm._decide:
    what: check_whole_inventory

- name: Check whether the HAProxy unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/meshwork-swarm-edge.service
  register: edge_unit

- name: Stop HAProxy
  ansible.builtin.systemd_service:
    name: meshwork-swarm-edge.service
    enabled: false
    state: stopped
  when: edge_unit.stat.exists

- name: Remove the HAProxy unit and its configuration
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/meshwork-swarm-edge.service
    - /etc/meshwork-swarm-edge
    - /etc/needrestart/conf.d/meshwork-swarm-edge.conf

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Close the HAProxy ports in firewalld or ufw
  meshwork.swarm._open_ports:
    ports: []
