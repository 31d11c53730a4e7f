# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the host
  tags: [host]
  block:
    - name: Check the play and the variables
      meshwork.swarm._decide:
        what: compare_for_role
      register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
      run_once: true

    - name: Configure kernel modules and sysctls
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/kernel.yml"
      when: not __host_first_host_skips

    - name: Create or update docker_gwbridge
      ansible.builtin.include_tasks: finish.yml
      when: __live_manager_hosts.prepares | default(true)
      # Plays of users read this name. If there is work, gwbridge.yml replaces the result.
      register: host_gwbridge_result

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
  tags: [host]
