# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbook site includes this for a backup with restore_on_create.
- name: Plan the restore
  ansible.builtin.import_tasks: plan.yml
  run_once: true

- name: Restore the snapshot unless the node has data
  ansible.builtin.import_tasks: restore.yml
  run_once: true
  when: restore_volume_planned.plan is defined

- name: Pin the service to the node that has its data
  meshwork.swarm._switch_service:
    state: new
    switch: "{{ restore_volume_planned.pin }}"
  delegate_to: "{{ live_manager_host }}"
  run_once: true
  when: restore_volume_planned.pin is defined
