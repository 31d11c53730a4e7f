# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which process of Docker runs
  meshwork.swarm._unrepaired:
    role: mend
  register: __mend_process

- name: Restart Docker, and remember that
  block:
    - name: Restart Docker on one node at a time
      ansible.builtin.include_role:
        name: meshwork.swarm.engine
        tasks_from: repair
      vars:
        engine_repairs: "{{ mend_state.restarts }}"
        engine_restart: "{{ mend_restart }}"
        engine_allow_interruption: "{{ mend_allow_interruption }}"
        engine_wait_timeout: "{{ mend_wait_timeout }}"
  always:
    # So the next diagnosis advises the step after a restart, also if the node has not come back.
    - name: Note the findings for which Docker has restarted
      meshwork.swarm._unrepaired: &findings
        role: mend
        before: "{{ __mend_process.state }}"
        faults: "{{ mend_state.reasons[inventory_hostname] | default([]) }}"

- name: Check the swarm after the restarts
  ansible.builtin.include_tasks: check.yml

- name: Keep only the findings that the restart has not repaired
  meshwork.swarm._unrepaired: *findings
