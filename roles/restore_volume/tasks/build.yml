# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build and prove the new data
  block:
    # a node deletes a network with its last task, also under a new task that is just starting
    - name: Remove the temporary task of an interrupted run
      meshwork.swarm._temporary_service:
        state: absent
        <<: &temporary
          _phase: temporary_service
          plan: "{{ restore_volume_planned.plan }}"
          wait_timeout: "{{ restore_volume_wait_timeout }}"
      delegate_to: "{{ live_manager_host }}"

    - name: Create the volumes of the service
      meshwork.swarm._temporary_service:
        <<: *temporary
        state: volumes
      delegate_to: "{{ live_manager_host }}"
      when: restore_volume_planned.plan.creates_volumes

    - name: Prepare the data
      meshwork.swarm._restore_data:
        step: prepare
        <<: &data
          request: "{{ move_volume_request.restore }}"
          plan: "{{ restore_volume_planned.plan }}"
          seconds: "{{ restore_volume_timeout }}"
          wait_timeout: "{{ restore_volume_wait_timeout }}"
      register: restore_volume_downloaded
      delegate_to: "{{ move_volume_found.location.target.host }}"

    - name: Start a temporary task on the new storage
      meshwork.swarm._temporary_service:
        <<: *temporary
        state: loading
        prepared: "{{ restore_volume_downloaded.prepared }}"
      delegate_to: "{{ live_manager_host }}"
      when: restore_volume_planned.plan.needs_task

    - name: Load and check the new data
      meshwork.swarm._restore_data:
        <<: *data
        step: prove
        prepared: "{{ restore_volume_downloaded.prepared }}"
        test_command: "{{ move_volume_request.test_command }}"
      register: restore_volume_proved
      delegate_to: "{{ move_volume_found.location.target.host }}"
  rescue:
    - name: Report the failure
      meshwork.swarm._fail:
        msg: "{{ ansible_failed_result.msg | default('') }} {{ restore_volume_planned.plan.after_failure }}"
