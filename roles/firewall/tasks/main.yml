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
      meshwork.swarm._decide:
        what: compare_for_role
      register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
      run_once: true

    - name: Find the nodes that the rules must admit
      ansible.builtin.include_tasks:
        file: "{{ 'prepare' if __firewall_has_checks or not __live_manager_hosts.docker_runs else 'read' }}.yml"
      vars:
        __firewall_has_checks: "{{ __firewall_first_host_skips or __firewall_is_absent or groups.edge is defined }}"
      when: __firewall_has_checks or live_manager_info is not defined

    - name: Open the ports of the swarm for its nodes, and limit the published ports
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

    - name: Print the notes, and fail for the faults that the role cannot mend
      meshwork.swarm._show:
        faults: "{{ __has_faults is defined }}"
      when: __has_faults is defined or firewall_result.notes | default([]) | length > 0
