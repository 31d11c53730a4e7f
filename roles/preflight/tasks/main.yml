# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Read the swarm membership of all hosts
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    tasks_from: before_install
  when: live_manager_view is not defined

- name: Read each host, and test the ports between the hosts
  ansible.builtin.import_tasks: hosts.yml

- name: Show the results of all checks
  meshwork.swarm.preflight:
    peers: "{{ __preflight_peers }}"
    networks: "{{ __preflight_networks }}"
    default_addr_pool: "{{ (swarm_settings | default({}, true)).default_addr_pool | default([]) }}"
    data_path_port: "{{ preflight_data_path_port }}"
    # --limit can exclude the managers
    ignore: "{{ preflight_ignore + (['ManagerCount'] if ansible_limit is defined else []) }}"
  run_once: true
