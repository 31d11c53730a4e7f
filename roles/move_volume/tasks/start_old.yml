# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# damaged old data can be the reason for the run
- name: Start the service on its old data
  meshwork.swarm._switch_service:
    state: old
    switch: "{{ __move_volume_switch }}"
    wait_timeout: "{{ __move_volume_wait }}"
  register: move_volume_returned
  delegate_to: "{{ live_manager_host }}"
  failed_when: false
