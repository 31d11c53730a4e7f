# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs on one host at a time. Without a live manager, the swarm has no majority that a restart could cost.
- name: Read which process of Docker runs
  meshwork.swarm._unrepaired:
    role: firewall
  register: __firewall_process

- name: Restart Docker without losing the majority of the managers
  vars:
    __firewall_in_swarm: "{{ live_manager_info.membership.state | default('') == 'active' and live_manager_host | default('') | length > 0 }}"
  # if Docker does not start on this host, it must not restart on the next one
  any_errors_fatal: true
  block:
    - name: Restart Docker on a node of the swarm
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: operation
      vars:
        __maintenance_operation: plan_firewall_restart
      when: __firewall_in_swarm

    # included, since a skipped task would replace the maintenance_found of a playbook such as readdress
    - name: Restart Docker on another host
      ansible.builtin.include_tasks: restart_alone.yml
      when: not __firewall_in_swarm
  always:
    - name: Note the rules that the restart has not restored
      meshwork.swarm._unrepaired:
        role: firewall
        before: "{{ __firewall_process.state }}"
