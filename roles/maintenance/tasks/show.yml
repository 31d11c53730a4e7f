# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Shows the plan of a role, with the services that cannot move without a gap. The plan has a `summary`, and the `batches` of node IDs to drain.
- name: Read what the drains do to the services
  meshwork.swarm._drain_impact:
    batches: "{{ __maintenance_plan.batches }}"
  register: maintenance_impact
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"
  when: __maintenance_plan.batches | length > 0

- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ __maintenance_plan.summary + maintenance_impact.downtimes | default([]) }}"
  run_once: true
