# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the archive on the controller
  meshwork.swarm._decide:
    what: find_archive
  register: __restore_source

- name: Restore the swarm state
  block:
    # other users could read a new file before it gets its mode
    - name: Create a file that only its owner can read
      ansible.builtin.copy:
        content: ""
        dest: "{{ restore_host_path }}"
        mode: "0600"
      check_mode: false
      diff: false

    - name: Copy the archive to the host
      ansible.builtin.copy:
        src: "{{ __restore_source.path }}"
        dest: "{{ restore_host_path }}"
        mode: "0600"
      # the module reads the archive in check mode, too
      check_mode: false
      diff: false
      when: not __restore_source.is_vault

    - name: Decrypt the archive, and copy it to the host
      meshwork.swarm._archive:
        step: send
        src: "{{ __restore_source.path }}"
        dest: "{{ restore_host_path }}"
        checksum: "{{ __restore_source.checksum }}"
      register: __restore_decrypted
      check_mode: false
      diff: false
      when: __restore_source.is_vault

    - name: Record which volumes have data
      meshwork.swarm._data_manager:
        step: note
      register: restore_noted

    - name: Restore the archive
      meshwork.swarm.restore:
        path: "{{ restore_host_path }}"
        checksum: "{{ __restore_decrypted.checksum | default(__restore_source.checksum) }}"
        _isolation:
          note: "{{ restore_noted.note | default({}) }}"
          data_path_port: "{{ (cluster_settings | default(swarm_settings)).data_path_port | default(4789, true) }}"
        replace: "{{ restore_replace == restore_node }}"
        unlock_key: "{{ restore_unlock_key | default(omit, true) }}"
        wait_timeout: "{{ restore_wait_timeout }}"
      register: restore_result

    - name: Find the data that has moved since the backup
      meshwork.swarm._decide:
        what: find_moved_data
      register: __restore_moved

    - name: Make the host the only manager, at its own address
      meshwork.swarm.cluster:
        force_new_cluster: true
        advertise_addr: "{{ restore_advertise_addr }}"
        listen_addr: "{{ restore_listen_addr | default(omit, true) }}"
        data_path_addr: "{{ restore_data_path_addr | default(omit, true) }}"
        unlock_key: "{{ restore_unlock_key | default(omit, true) }}"
        wait_timeout: "{{ restore_wait_timeout }}"
      # in check mode, the state is not restored yet
      when: not ansible_check_mode or restore_result is not changed

    - name: Stop the services whose data this host lacks
      meshwork.swarm._data_manager:
        step: hold
        note: "{{ restore_noted.note | default({}) }}"
        nodes: "{{ restore_result.manifest.nodes | default([]) }}"
        moved: "{{ __restore_moved.moved }}"
        wait_timeout: "{{ restore_wait_timeout }}"
      register: restore_held
      when: not ansible_check_mode

    - name: Read the published ports, and the address that other managers get for this host
      meshwork.swarm.cluster_info:
        gather: [_ports, _owners]
      register: restore_info

    - name: Find the ports of the archive that need a limit
      meshwork.swarm._decide:
        what: choose_restored_limits
      register: __restore_needed

    # one host must not stop the restore, so the run fails for it at the end
    - name: Limit the clients before the isolation ends
      meshwork.swarm.firewall:
        _phase: apply_restored_limits
      loop: "{{ __restore_needed.requests }}"
      loop_control:
        loop_var: firewall_request
        label: "{{ firewall_request.host }}"
      delegate_to: "{{ firewall_request.host }}"
      ignore_unreachable: true
      register: __restore_limits

    - name: End the isolation of the containers
      meshwork.swarm._data_manager:
        step: admit
  always:
    - name: Delete the archive on the host
      ansible.builtin.file:
        path: "{{ restore_host_path }}"
        state: absent
      check_mode: false

- name: Turn autolock on again, since a forced new cluster turns it off
  meshwork.swarm.cluster:
    autolock_managers: true
    wait_timeout: "{{ restore_wait_timeout }}"
  when:
    - restore_result.manifest.autolock
    - not ansible_check_mode

- name: Restore the availability that the node had before it was drained for the backup
  meshwork.swarm.nodes:
    nodes:
      - id: "{{ restore_info.membership.node_id }}"
        availability: "{{ restore_result.manifest.availability }}"
    wait_timeout: "{{ restore_wait_timeout }}"
  when:
    - restore_result.manifest.availability | length > 0
    - not ansible_check_mode

- name: Show what to do before another manager joins
  meshwork.swarm._show:
    msg: >-
      Docker still gives the other nodes the old address of {{ inventory_hostname }}, {{ restore_info.host.manager_addr }}. Run the playbook
      readdress, which changes it. Until then, site stops with a message about this address.
  when: restore_info.host.manager_addr_here is false

- name: Choose the next steps
  meshwork.swarm._decide:
    what: list_steps_after_restore
  register: restore_following

- name: Show the result
  meshwork.swarm._show:
    result: "{{ __restore_now if restore_result is changed or live_manager_info.host._is_restoring | default(false) else __restore_earlier }}"
    omitted: "{{ restore_following.omitted }}"
    next: "{{ restore_following.next }}"
  vars:
    __restore_now: >-
      {{ inventory_hostname }} {{ 'would be' if ansible_check_mode else 'is' }} the only manager of the restored swarm.
      Nodes that know its address reconnect within a minute. Services whose data it lacks stay stopped.
    __restore_earlier: >-
      An earlier run has restored this archive on {{ inventory_hostname }}, and the changes since then stay.
      To restore it again, add -e restore_replace={{ inventory_hostname }}.
