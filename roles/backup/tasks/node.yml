# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# before the drain: the module refuses a backup that costs the majority
- name: Check that Docker can stop on this manager
  meshwork.swarm.backup:
    path: "{{ backup_host_path }}"
    allow_interruption: "{{ backup_allow_interruption }}"
  check_mode: true
  # this only plans the backup
  changed_when: false
  when: not ansible_check_mode

- name: Read the availability that an interrupted run has saved
  meshwork.swarm.daemon_config:
    swarm: false
  check_mode: true
  register: backup_engine

- name: Plan the stop of Docker
  meshwork.swarm._decide:
    what: backup_restart
  register: backup_plan

- name: Show the plan
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: show
  vars:
    __maintenance_plan: "{{ backup_plan }}"

- name: Back up the swarm state on a drained manager
  vars:
    maintenance_host: "{{ inventory_hostname }}"
    maintenance_node_id: "{{ backup_plan.node_id }}"
    maintenance_manager: "{{ backup_plan.manager }}"
    maintenance_reason: the backup
    maintenance_drain: "{{ backup_plan.drain }}"
    maintenance_availability: "{{ backup_plan.availability }}"
    maintenance_services: "{{ backup_plan.services }}"
    maintenance_allow_interruption: "{{ backup_allow_interruption }}"
    maintenance_wait_timeout: "{{ backup_wait_timeout }}"
  block:
    - name: Prepare the node for the stop
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
      when: not ansible_check_mode

    - name: Create the archive, and return the node to service in any case
      block:
        - name: Create and fetch the archive
          ansible.builtin.import_tasks: archive.yml
      always:
        - name: Return the node to service
          ansible.builtin.include_role:
            name: meshwork.swarm.maintenance
            tasks_from: finish
          when: not ansible_check_mode
