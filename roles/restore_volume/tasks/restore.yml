# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the new data beside the old, and switch to it
  vars:
    __restore_volume_host: "{{ restore_volume_found.location.target.host }}"
  block:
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

        - name: Download the snapshot
          meshwork.swarm._restore_data:
            step: prepare
            <<: &data
              request: "{{ restore_volume_request.restore }}"
              plan: "{{ restore_volume_planned.plan }}"
              seconds: "{{ restore_volume_timeout }}"
              wait_timeout: "{{ restore_volume_wait_timeout }}"
          register: restore_volume_downloaded
          delegate_to: "{{ __restore_volume_host }}"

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
            test_command: "{{ restore_volume_request.test_command }}"
          register: restore_volume_proved
          delegate_to: "{{ __restore_volume_host }}"
      rescue:
        - name: Report the failure
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.msg | default('') }} {{ restore_volume_planned.plan.after_failure }}"

    - name: Switch to the new data
      ansible.builtin.import_role:
        name: meshwork.swarm.move_volume
        tasks_from: switch
      vars:
        __move_volume_switch: "{{ restore_volume_proved.switch | default(restore_volume_found.location) }}"
        __move_volume_copies: false
        __move_volume_seconds: "{{ restore_volume_timeout }}"
        __move_volume_wait: "{{ restore_volume_wait_timeout }}"
      when: restore_volume_proved.switch is defined

    - name: Complete the restore
      meshwork.swarm._restore_data:
        <<: *data
        step: finish
      register: restore_volume_finished
      delegate_to: "{{ __restore_volume_host }}"
      when: restore_volume_proved.is_restored

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ __restore_volume_results | map(attribute='lines', default=[]) | flatten }}"
      vars:
        __restore_volume_results:
          - "{{ restore_volume_proved }}"
          - "{{ restore_volume_finished }}"
          - "{{ move_volume_replaced }}"
          - "{{ restore_volume_downloaded }}"
  always:
    - name: Remove the temporary task
      meshwork.swarm._temporary_service:
        <<: *temporary
        state: absent
      delegate_to: "{{ live_manager_host }}"
      changed_when: false

    - name: Remove the download
      meshwork.swarm._restore_data:
        <<: *data
        step: clean
      delegate_to: "{{ __restore_volume_host }}"
      # these are only the temporary files of this role
      changed_when: false
