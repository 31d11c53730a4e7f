# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# If Docker cannot set up the bridge at one start, it keeps the network without an interface at all later ones.
- name: Announce the repair
  meshwork.swarm._show:
    msg: "{{ __maintenance_without_gwbridge | join(', ') }}: docker_gwbridge has no interface. The run recreates it, and restarts Docker again."
  run_once: true

- name: Recreate the bridge, and wait until the node is back
  block:
    - name: Read the unlock key
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/key.yml"
      when: maintenance_info.nodes | selectattr('id', 'in', __maintenance_ids) | selectattr('role', 'equalto', 'manager') | length > 0

    - name: Recreate docker_gwbridge with its current options
      meshwork.swarm.gwbridge:
        replace: drained
        wait_timeout: "{{ maintenance_wait_timeout }}"
      register: __maintenance_recreated
      # the module fails once if the restart has locked the manager
      until: __maintenance_recreated is succeeded
      retries: 2
      delay: 3
      loop: "{{ __maintenance_without_gwbridge }}"
      loop_control:
        loop_var: __maintenance_repaired
      run_once: true
      delegate_to: "{{ __maintenance_repaired }}"

    - name: Unlock the node, and wait until it is ready
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/ready.yml"

    - name: Wait longer for the node
      ansible.builtin.include_tasks: late.yml
      when: maintenance_info.problems | length > 0
  always:
    - name: Clear the unlock key from memory
      ansible.builtin.set_fact:
        maintenance_key: {}
      no_log: true
      run_once: true

- name: Wait for the routing mesh on the new bridge
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/await_mesh.yml"
