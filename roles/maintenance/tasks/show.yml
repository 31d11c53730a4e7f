# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Shows the plan of a role, or refuses it. The plan has a `summary`, and the options of the module _drain_impact.
- name: Read what the drains do to the services
  meshwork.swarm._drain_impact:
    batches: "{{ __maintenance_plan.batches }}"
    undrained: "{{ __maintenance_plan.undrained | default([]) }}"
    resumed: "{{ __maintenance_plan.resumed | default([]) }}"
    away: "{{ __maintenance_plan.away | default('restart') }}"
    accept_data_loss: "{{ __maintenance_plan.accept_data_loss | default([]) }}"
    allow_interruption: "{{ __maintenance_plan.allow_interruption | default(__maintenance_allowed, true) | default(false, true) }}"
    storage: "{{ __maintenance_storage }}"
    _phase: registry_logins
  register: maintenance_impact
  run_once: true
  delegate_to: "{{ live_manager_host | default(inventory_hostname, true) }}"
  when: __maintenance_plan.batches | length > 0

- name: Stop before the first change
  meshwork.swarm._show:
    error: "{{ maintenance_impact.problems | join('\n') }}"
  run_once: true
  when: maintenance_impact.problems | default([]) | length > 0

- name: Show the plan
  meshwork.swarm._show:
    msg: "{{ __maintenance_plan.summary + maintenance_impact.downtimes | default([]) }}"
  run_once: true
