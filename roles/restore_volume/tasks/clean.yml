# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the temporary task
  meshwork.swarm._temporary_service:
    _phase: temporary_service
    state: absent
    plan: "{{ restore_volume_planned.plan | default(restore_volume_planned.cleanup) }}"
    wait_timeout: "{{ restore_volume_wait_timeout }}"
  delegate_to: "{{ live_manager_host }}"
  changed_when: false

- name: Remove the download
  meshwork.swarm._restore_data:
    step: clean
    request: "{{ move_volume_request.restore }}"
    plan: "{{ restore_volume_planned.plan | default(restore_volume_planned.cleanup) }}"
    seconds: "{{ restore_volume_timeout }}"
  delegate_to: "{{ move_volume_found.location.target.host }}"
  # these are only the temporary files of this role
  changed_when: false
