# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the node that has the data
  meshwork.swarm._data_service:
    step: plan_move
    service: "{{ move_volume_service }}"
    node: "{{ move_volume_request.node }}"
    hosts: "{{ move_volume_request.hosts }}"
  register: move_volume_plan
  delegate_to: "{{ live_manager_host }}"

- name: Measure the data
  meshwork.swarm._data_node:
    step: measure
    service: "{{ move_volume_service }}"
    data: "{{ move_volume_plan.data }}"
  register: move_volume_found
  delegate_to: "{{ move_volume_plan.source }}"
  when: move_volume_plan.moves

- name: Check that the new node can take the data
  meshwork.swarm._data_node:
    step: check
    service: "{{ move_volume_service }}"
    data: "{{ move_volume_found.data }}"
    needs: "{{ move_volume_plan.needs }}"
  delegate_to: "{{ move_volume_node }}"
  when: move_volume_plan.moves

- name: Show the plan
  ansible.builtin.debug:
    msg: >-
      {% if move_volume_plan.moves %}Stop service {{ move_volume_service }}, copy {{ move_volume_found.data | map(attribute='source') | join(', ') }}
      ({{ move_volume_found.data | sum(attribute='size') | human_readable }}) from {{ move_volume_plan.source }} to {{ move_volume_node }},
      and pin the service there. It is down meanwhile.{% else %}The data of service {{ move_volume_service }} is on
      {{ move_volume_node }}.{% endif %}
  changed_when: ansible_check_mode and move_volume_plan.moves

- name: Move the service
  block:
    - name: Copy the data
      when: move_volume_plan.moves and not ansible_check_mode
      block:
        - name: Stop the service
          meshwork.swarm._data_service:
            step: stop
            <<: &service
              service: "{{ move_volume_service }}"
              wait_timeout: "{{ move_volume_wait_timeout }}"
          delegate_to: "{{ live_manager_host }}"

        - name: Pack and fetch the data
          meshwork.swarm._data_node:
            step: pack
            <<: &data
              service: "{{ move_volume_service }}"
              node: "{{ move_volume_plan.node }}"
              copy_timeout: "{{ move_volume_timeout }}"
            data: "{{ move_volume_found.data }}"
          register: move_volume_packed
          delegate_to: "{{ move_volume_plan.source }}"

        - name: Send, unpack and compare the data
          meshwork.swarm._data_node:
            <<: *data
            step: unpack
            data: "{{ move_volume_packed.data }}"
          delegate_to: "{{ move_volume_node }}"

        - name: Put the copy in place
          meshwork.swarm._data_node:
            <<: *data
            step: swap
            data: "{{ move_volume_found.data }}"
          register: move_volume_swapped
          delegate_to: "{{ move_volume_node }}"
      rescue:
        - name: Start the service on its old node
          meshwork.swarm._data_service:
            <<: *service
            step: start
          delegate_to: "{{ live_manager_host }}"

        - name: Report the failure
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.msg | default('') }} Service {{ move_volume_service }} stays on {{ move_volume_plan.source }}."

    - name: Start the service on its new node
      meshwork.swarm._data_service:
        <<: *service
        step: start
        node: "{{ move_volume_plan.node }}"
      delegate_to: "{{ live_manager_host }}"
      when: not (ansible_check_mode and move_volume_plan.moves)
  always:
    # after an interruption, any host can have been the old node
    - name: Remove the archives
      meshwork.swarm._data_node:
        <<: *data
        step: clean
        data: "{{ move_volume_plan.data if item == move_volume_node else [] }}"
      loop: "{{ [move_volume_plan.source, move_volume_node] if move_volume_plan.moves else move_volume_request.hosts.values() | list }}"
      delegate_to: "{{ item }}"
      # these are only the temporary files of this role
      changed_when: false
      when: not ansible_check_mode

- name: Show the result
  ansible.builtin.debug:
    msg: >-
      Service {{ move_volume_service }} is pinned to {{ move_volume_node }}, with an identical copy. The old copy stays on {{ move_volume_plan.source }}.
      {{- ' What ' ~ move_volume_node ~ ' had before is in ' ~ move_volume_swapped.kept | join(', ') ~ '.' if move_volume_swapped.kept else '' }}
  when: move_volume_swapped is not skipped
