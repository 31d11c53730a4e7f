# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until the node is back in the swarm
  block:
    # An interrupted run restarted this manager, and its unlock key was only in the memory of that run.
    - name: Read the unlock key of a manager that is still locked
      ansible.builtin.include_tasks: key.yml
      when:
        - not __maintenance_key
        - hostvars[__maintenance_nodes[0].host].live_manager_info.membership.state | default('') == 'locked'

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

- name: Bring the only manager back into the gossip
  ansible.builtin.include_tasks: gossip.yml
  vars:
    __maintenance_only_manager: "{{ __maintenance_nodes[0].host }}"
    __maintenance_membership: "{{ hostvars[__maintenance_only_manager].live_manager_info.membership | default({}) }}"
  when:
    - __maintenance_membership.role | default('') == 'manager'
    - __maintenance_membership.managers | default([]) | length == 1
    - not ansible_check_mode

- name: Return the node to service
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restore.yml"

- name: Fail if the only manager is not back in the gossip
  meshwork.swarm._show:
    error: "{{ __maintenance_gossip_failures }}"
  run_once: true
  when: __maintenance_gossip_failures | default([]) | length > 0

- name: Stop if a service or a container does not run again
  meshwork.swarm._show:
    error: >-
      {{ maintenance_host }}: the node is in service again, but {{ __maintenance_missing | join('; ') }}. This ran before, so no further node was changed.
      Run the playbook doctor, correct the cause, and run again. To continue without it, delete /var/lib/meshwork-swarm/running on {{ maintenance_host }}.
  run_once: true
  when: __maintenance_missing | length > 0

- name: Wait until the listed services run all their tasks
  meshwork.swarm.services:
    services: "{{ maintenance_services }}"
    only_possible: true
    wait_timeout: "{{ maintenance_wait_timeout }}"
  run_once: true
  delegate_to: "{{ maintenance_manager }}"
  when: maintenance_services | length > 0

# an operation tests its nodes in overlays.yml
- name: Test the overlay networks that answered before, now that the node has tasks
  when: __maintenance_batch is not defined and maintenance_saved.results[0].silent is defined
  run_once: true
  block:
    - name: Wait until other nodes answer on the overlay networks
      meshwork.swarm._maintenance_host:
        step: overlays
        expected: "{{ maintenance_info.expected | default(omit) }}"
        silent: "{{ maintenance_saved.results[0].silent }}"
      register: __maintenance_overlays
      delegate_to: "{{ maintenance_host }}"

    - name: Stop if the node is isolated on an overlay network
      meshwork.swarm._show:
        error: >-
          {{ maintenance_host }}: the node is in service again, but {{ __maintenance_overlays.problems | join(', and ') }}.
          Run the playbook doctor, which finds the cause.
      when: __maintenance_overlays.problems | length > 0
