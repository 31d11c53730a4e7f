# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The end of a move, and of a restore. Any failure leads back to the old data.
- name: Stop the service, and copy its data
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
  rescue:
    - name: Start the service again
      ansible.builtin.import_tasks: start_old.yml

    - name: End the run
      ansible.builtin.import_tasks: report.yml

- name: Switch to the new data
  block:
    - name: Put the new data in place
      meshwork.swarm._switch_data:
        step: replace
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
    - name: Return to the old data
      ansible.builtin.import_tasks: back.yml

    - name: End the run
      ansible.builtin.import_tasks: report.yml
