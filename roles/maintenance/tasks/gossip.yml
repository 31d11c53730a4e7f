# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After its restart, the only manager calls no node. The nodes that started before its promotion do not call it either.
- name: Connect the only manager with the other nodes
  run_once: true
  delegate_to: "{{ __maintenance_only_manager }}"
  block:
    - name: Wait until another node calls the manager
      meshwork.swarm._wait:
        step: gossip
      register: __maintenance_uncalled

    - name: Let the manager call the other nodes
      meshwork.swarm._repair:
        repairs:
          - name: "{{ __maintenance_only_manager }}"
            commands: ["{{ ['join-gossip'] + __maintenance_uncalled.addresses }}"]
      register: __maintenance_called
      when: &uncalled __maintenance_uncalled.addresses | default([]) | length > 0

    - name: Test the gossip again
      meshwork.swarm._wait:
        step: gossip
      register: __maintenance_isolated
      when: *uncalled

    - name: Record what has failed, for the end of the work on this node
      ansible.builtin.set_fact:
        __maintenance_gossip_failures: >-
          {{ __maintenance_called.failures | default([]) + ([__maintenance_outside] if __maintenance_isolated.addresses | default([]) else []) }}
      vars:
        __maintenance_outside: >-
          {{ __maintenance_only_manager }}: this manager is outside of the gossip, so its containers reach no other node.
          Run the playbook doctor, which finds the cause.
