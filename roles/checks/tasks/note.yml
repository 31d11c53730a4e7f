# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record the baseline of the ports and checks
  meshwork.swarm._answers:
    step: note
    scope: "{{ __checks_scope | default('run') }}"
  register: __checks_notes
  run_once: true
  delegate_to: "{{ __checks_manager | default(live_manager_host) | default(inventory_hostname, true) }}"

- name: Send checks from other nodes, and prepare the edge
  ansible.builtin.include_tasks: note_elsewhere.yml
  when: __checks_notes.errands | length > 0 or (groups.edge | default([]) | length > 0 and site_phase is not defined)
