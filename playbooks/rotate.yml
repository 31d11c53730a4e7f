# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# ansible-playbook -i inventory playbooks/rotate.yml -e '{"rotate_secrets": ["worker_token", "manager_token"]}'
- name: Rotate the tokens, keys and certificates of the swarm
  hosts: "{{ query('meshwork.swarm._hosts') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Check that rotate_secrets is set
      ansible.builtin.assert:
        that: rotate_secrets | default([]) | length > 0
        fail_msg: >-
          rotate_secrets is empty. Set one or more of worker_token, manager_token, unlock_key and ca, for example
          -e '{"rotate_secrets": ["worker_token"]}'. Nothing was changed.
        quiet: true
      run_once: true

    - name: Check that the inventory sets no root certificate
      ansible.builtin.assert:
        that: "'ca' not in rotate_secrets or (swarm_settings | default({})).signing_ca_cert is not defined"
        fail_msg: >-
          rotate_secrets: ca cannot be rotated, because swarm_settings.signing_ca_cert sets the root certificate, and the next run of site would
          restore it. Set a new certificate there and its key in swarm_signing_ca_key, then run site. Nothing was changed.
        quiet: true
      run_once: true

    - name: Find a live manager
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager
      vars:
        live_manager_gather: []
        live_manager_needs: [swarm, manager]

    - name: Rotate the join tokens, the unlock key or the root CA
      meshwork.swarm.cluster:
        rotate: "{{ rotate_secrets }}"
      run_once: true
      delegate_to: "{{ live_manager_host }}"
