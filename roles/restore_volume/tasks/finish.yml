# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the new data
  meshwork.swarm._restore_data:
    step: finish
    location: "{{ move_volume_found.location }}"
    request: "{{ move_volume_request.restore }}"
    plan: "{{ restore_volume_planned.plan }}"
    seconds: "{{ restore_volume_timeout }}"
  register: restore_volume_finished
  delegate_to: "{{ move_volume_found.location.target.host }}"
  when: restore_volume_proved.is_restored
