# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Send checks from other nodes
  ansible.builtin.include_tasks: remote.yml
  vars:
    __checks_step: note
    __checks_errands: "{{ __checks_notes.errands }}"
  when: __checks_notes.errands | length > 0

# The plan of site knows whether its changes concern the edge.
- name: Prepare the edge
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: prepare
    apply:
      tags: [always]
  when: groups.edge | default([]) | length > 0 and site_phase is not defined
