# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the new data beside the old, and switch to it
  vars:
    __move_volume_switch: "{{ restore_volume_proved.switch | default(restore_volume_planned.plan.switch) | default(move_volume_found.location) }}"
    __move_volume_copies: false
  block:
    - name: Build the new data
      ansible.builtin.import_tasks: build.yml
      run_once: true

    - name: Switch to the new data
      ansible.builtin.import_role:
        name: meshwork.swarm.move_volume
        tasks_from: switch
      run_once: true
      when: restore_volume_proved.switch is defined

    - name: Prove the service on the new data
      block:
        - name: Load the dump in the running task
          meshwork.swarm._restore_data:
            step: load
            request: "{{ move_volume_request.restore }}"
            plan: "{{ restore_volume_planned.plan }}"
            seconds: "{{ restore_volume_timeout }}"
            wait_timeout: "{{ restore_volume_wait_timeout }}"
          register: restore_volume_loaded
          delegate_to: "{{ move_volume_found.location.target.host }}"
          run_once: true
          when: restore_volume_planned.plan.loads_into_service

        - name: Compare with the note
          ansible.builtin.import_role:
            name: meshwork.swarm.checks
            tasks_from: compare
          when: __restore_volume_compares
      rescue:
        - name: Return to the old data if the service ran on it
          run_once: true
          when: restore_volume_proved.switch.cause.was_running | default(false)
          block:
            - name: Return to the old data
              ansible.builtin.import_role:
                name: meshwork.swarm.move_volume
                tasks_from: back

            - name: End the run
              ansible.builtin.import_role:
                name: meshwork.swarm.move_volume
                tasks_from: report
              vars:
                __move_volume_advice: To keep the new data although a check fails, repeat the run with -e swarm_compare=false.

        - name: Keep the new data, which is all that the service has
          ansible.builtin.import_tasks: finish.yml
          run_once: true
          when: restore_volume_loaded is not failed

        - name: Report the failure
          meshwork.swarm._fail:
            msg: "{{ [ansible_failed_result.msg | default('')] + restore_volume_finished.lines | default([]) }}"
          run_once: true

    - name: Complete the restore
      ansible.builtin.import_tasks: finish.yml
      run_once: true
  always:
    - name: Remove what is temporary
      ansible.builtin.import_tasks: clean.yml
      run_once: true
