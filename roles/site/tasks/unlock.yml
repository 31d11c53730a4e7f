# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A rollback returns a service to its old port.
- name: Update the edge after a failure
  ansible.builtin.include_role:
    name: meshwork.swarm.edge
    tasks_from: follow
    apply:
      tags: [always]
  when: __edge_has_changed is defined and (inventory_hostname not in ansible_play_hosts or __site_is_rescued | default(false))

- name: Release the locks
  meshwork.swarm._lock:
    step: release
  loop: "{{ query('meshwork.swarm._hosts', 'locked') }}"
  loop_control:
    loop_var: locked_host
  delegate_to: "{{ locked_host }}"
  tags: [always]
