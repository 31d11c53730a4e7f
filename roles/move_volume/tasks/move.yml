# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Move the service with its data
  block:
    # this also rolls back a switch that an interrupted run has left half done
    - name: Prepare the new node
      meshwork.swarm._move_data:
        step: prepare
        plan: "{{ move_volume_planned.plan }}"
      delegate_to: "{{ move_volume_node }}"
      changed_when: move_volume_found.location.moves

    - name: Start the service if an interrupted run has stopped it
      meshwork.swarm._switch_service:
        state: old
        switch: "{{ move_volume_planned.plan.switch }}"
        wait_timeout: "{{ move_volume_wait_timeout }}"
      delegate_to: "{{ live_manager_host }}"
      when: not move_volume_found.location.moves

    - name: Copy the data and switch
      when: move_volume_found.location.moves
      block:
        - name: Switch to the copy
          ansible.builtin.import_tasks: switch.yml
          vars:
            __move_volume_switch: "{{ move_volume_planned.plan.switch }}"
            __move_volume_copies: true

        - name: Keep the copy
          meshwork.swarm._switch_data:
            step: confirm
            switch: "{{ move_volume_planned.plan.switch }}"
          delegate_to: "{{ move_volume_node }}"
  always:
    - name: Remove the archives
      meshwork.swarm._move_data:
        step: clean
        plan: "{{ move_volume_planned.plan }}"
      loop: "{{ move_volume_planned.hosts }}"
      delegate_to: "{{ item }}"
      # these are only the temporary files of this role
      changed_when: false
