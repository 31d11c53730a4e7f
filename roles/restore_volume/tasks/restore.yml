# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the node that gets the data
  meshwork.swarm._data_service:
    step: plan_restore
    service: "{{ restore_volume_request.service }}"
    node: "{{ restore_volume_request.node }}"
    hosts: "{{ restore_volume_request.hosts }}"
  register: restore_volume_plan
  delegate_to: "{{ live_manager_host }}"

- name: Find the snapshot
  meshwork.swarm._data_node:
    step: find
    backup: "{{ restore_volume_backup }}"
    snapshot: "{{ restore_volume_snapshot }}"
    service: "{{ restore_volume_request.service }}"
    stops: "{{ restore_volume_plan.stops }}"
    needs: "{{ restore_volume_plan.needs }}"
  register: restore_volume_found
  delegate_to: "{{ restore_volume_plan.target }}"

- name: Show the plan
  ansible.builtin.debug:
    msg: >-
      Restore {{ __restore_volume_sources | join(', ') or 'the output of the command' }} on {{ restore_volume_plan.target }}
      from snapshot {{ restore_volume_found.description }}.{% if restore_volume_found.missing %}
      The snapshot lacks {{ restore_volume_found.missing | join(', ') }}.{% endif %}{% if __restore_volume_stops %}
      Service {{ restore_volume_request.service }} stops, and starts pinned to
      {{ restore_volume_plan.target }}.{% endif %}{% if restore_volume_plan.moves and __restore_volume_left %}
      The files of {{ __restore_volume_left | join(', ') }} do not follow it.{% endif %}
  vars:
    __restore_volume_stops: "{{ restore_volume_plan.moves or (restore_volume_plan.stops and __restore_volume_sources | length > 0) }}"
    __restore_volume_sources: "{{ restore_volume_found.data | map(attribute='source') }}"
    __restore_volume_left: "{{ restore_volume_plan.data | map(attribute='source') | reject('in', __restore_volume_sources) }}"
  changed_when: ansible_check_mode

- name: Restore the snapshot
  when: not ansible_check_mode
  block:
    - name: Download the snapshot
      meshwork.swarm._data_node:
        step: download
        <<: &data
          backup: "{{ restore_volume_backup }}"
          snapshot: "{{ restore_volume_found.snapshot }}"
          data: "{{ restore_volume_found.data }}"
          copy_timeout: "{{ restore_volume_timeout }}"
          wait_timeout: "{{ restore_volume_wait_timeout }}"
      delegate_to: "{{ restore_volume_plan.target }}"

    - name: Replace the files
      block:
        - name: Stop the service
          meshwork.swarm._data_service:
            step: stop
            <<: &service
              service: "{{ restore_volume_request.service }}"
              wait_timeout: "{{ restore_volume_wait_timeout }}"
          delegate_to: "{{ live_manager_host }}"
          when: restore_volume_plan.moves or restore_volume_found.data | length > 0

        - name: Put the files in place
          meshwork.swarm._data_node:
            <<: *data
            step: swap
          register: restore_volume_swapped
          delegate_to: "{{ restore_volume_plan.target }}"
          when: restore_volume_found.data | length > 0
      rescue:
        - name: Start the service on its old data
          meshwork.swarm._data_service:
            <<: *service
            step: start
          delegate_to: "{{ live_manager_host }}"

        - name: Report the failure
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.msg | default('') }} Nothing was restored."

    - name: Start the service
      meshwork.swarm._data_service:
        <<: *service
        step: start
        node: "{{ restore_volume_plan.node }}"
      delegate_to: "{{ live_manager_host }}"

    - name: Run the restore command
      meshwork.swarm._data_node:
        <<: *data
        step: load
      register: restore_volume_loaded
      delegate_to: "{{ restore_volume_plan.target }}"
      when: restore_volume_found.data | length == 0

    - name: Show the result
      ansible.builtin.debug:
        msg: >-
          Snapshot {{ restore_volume_found.description }} is restored on {{ restore_volume_plan.target }}.
          {{- ' The data that it has replaced is in ' ~ __restore_volume_kept | join(', ') ~ '.' if __restore_volume_kept else '' }}
      vars:
        __restore_volume_kept: "{{ restore_volume_swapped.kept | default(restore_volume_loaded.kept) }}"
  always:
    - name: Remove the download
      meshwork.swarm._data_node:
        <<: *data
        step: clean
      delegate_to: "{{ restore_volume_plan.target }}"
      # these are only the temporary files of this role
      changed_when: false
