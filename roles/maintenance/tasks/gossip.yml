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
      meshwork.swarm._gossip:
      register: __maintenance_uncalled

    - name: Let the manager call the other nodes
      meshwork.swarm._repair:
        repairs:
          - name: the gossip of the only manager
            commands: ["{{ ['join-gossip'] + __maintenance_uncalled.addresses }}"]
      when: &uncalled __maintenance_uncalled.addresses | default([]) | length > 0

    - name: Test the gossip again
      meshwork.swarm._gossip:
      register: __maintenance_isolated
      when: *uncalled

    - name: Report a manager that is still isolated
      meshwork.swarm._show:
        omitted: >-
          {{ __maintenance_only_manager }}: this manager is outside of the gossip, so its containers reach no other node.
          Run the playbook doctor, which finds the cause.
      when: __maintenance_isolated.addresses | default([]) | length > 0
