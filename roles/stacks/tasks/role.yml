# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find a live manager
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: call

- name: Test ESP before a network is encrypted
  ansible.builtin.include_role:
    name: meshwork.swarm.preflight
    tasks_from: encryption
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.newly_encrypted | default([]) | length > 0

- name: Install the timers of jobs
  ansible.builtin.import_role:
    name: meshwork.swarm.services
    tasks_from: role_timers
  vars:
    __services_removed: []

- name: Limit the clients of new ports
  ansible.builtin.include_role:
    name: meshwork.swarm.firewall
    tasks_from: limits
    apply:
      tags: [always]
  when: __live_manager_hosts.hosts.limits | default([]) | length > 0

- name: Record which ports of the services answer
  ansible.builtin.import_role:
    name: meshwork.swarm.checks
    tasks_from: note

- name: Deploy and check the release
  block:
    - name: Deploy the stacks
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/stacks.yml"

    - name: Clear stale conntrack entries for new UDP ports
      ansible.builtin.include_role:
        name: meshwork.swarm.ingress
        tasks_from: udp
        apply:
          tags: [always]
      when: __live_manager_hosts.hosts.new_udp_ports | default([]) | length > 0

    - name: Remove the timers of removed jobs
      ansible.builtin.include_role:
        name: meshwork.swarm.services
        tasks_from: role_timers
        apply:
          tags: [always]
      vars:
        __services_removed: "{{ __stacks_result._release.removed | default([]) }}"
      when: __services_removed | length > 0

    - name: Check that the updated services answer as before
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: compare
        apply:
          tags: [always]
      when: __stacks_result._release is defined
  always:
    - name: Update the edge after a failure
      ansible.builtin.include_role:
        name: meshwork.swarm.edge
        tasks_from: follow
        apply:
          tags: [always]
      when: __edge_has_changed is defined and inventory_hostname not in ansible_play_hosts
