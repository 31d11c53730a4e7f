# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The end of a move, and of a restore. Any failure leads back to the old data.
- name: Switch to the new data
  block:
    - name: Stop the service
      meshwork.swarm._switch_service:
        state: stopped
        <<: &service
          switch: "{{ __move_volume_switch }}"
          wait_timeout: "{{ __move_volume_wait }}"
      delegate_to: "{{ live_manager_host }}"
      when: __move_volume_switch.stops

    - name: Pack and fetch the data
      meshwork.swarm._move_data:
        step: pack
        plan: "{{ move_volume_planned.plan }}"
        seconds: "{{ __move_volume_seconds }}"
      register: move_volume_packed
      delegate_to: "{{ __move_volume_switch.source.host | default(inventory_hostname, true) }}"
      when: __move_volume_copies

    - name: Send, unpack and compare the data
      meshwork.swarm._move_data:
        step: unpack
        plan: "{{ move_volume_packed.plan }}"
        seconds: "{{ __move_volume_seconds }}"
      delegate_to: "{{ __move_volume_switch.target.host }}"
      when: __move_volume_copies

    - name: Put the new data in place
      meshwork.swarm._switch_data:
        step: replace
        <<: &data
          switch: "{{ __move_volume_switch }}"
          seconds: "{{ __move_volume_seconds }}"
      register: move_volume_replaced
      delegate_to: "{{ __move_volume_switch.target.host }}"

    - name: Start the service on the new data
      meshwork.swarm._switch_service:
        <<: *service
        state: new
      delegate_to: "{{ live_manager_host }}"
  rescue:
    # the next task notices if a container is left
    - name: Stop the service again
      meshwork.swarm._switch_service:
        <<: *service
        state: stopped
      delegate_to: "{{ live_manager_host }}"
      failed_when: false

    - name: Bring the replaced data back
      meshwork.swarm._switch_data:
        <<: *data
        step: revert
      register: move_volume_reverted
      delegate_to: "{{ __move_volume_switch.target.host }}"

    - name: Start the service on its old data
      meshwork.swarm._switch_service:
        <<: *service
        state: old
      register: move_volume_returned
      delegate_to: "{{ live_manager_host }}"
      failed_when: false

    - name: Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ ansible_failed_result.msg | default('') }}
          {{ move_volume_returned.whereabouts | default('') }}
          {{ move_volume_returned.msg | default('') }}
          {{ move_volume_reverted.whereabouts | default('') }}
