# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the earlier restores and moves
  meshwork.swarm._switch_data:
    step: read
  register: move_volume_journals

- name: Check the variables
  meshwork.swarm._decide:
    what: "{{ __move_volume_decision }}"
  register: move_volume_request
  run_once: true

- name: Find the service and its data
  meshwork.swarm._service_location:
    request: "{{ move_volume_request.location }}"
  register: move_volume_found
  delegate_to: "{{ live_manager_host }}"
  run_once: true
