# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Report the planned demotion
  meshwork.swarm._show:
    msg: "One of the new managers would then demote {{ nodes_choice.manager }}."
  changed_when: true
  run_once: true
  when: ansible_check_mode

- name: Demote the manager from one of the new managers
  when: not ansible_check_mode
  block:
    - name: Find the new managers
      ansible.builtin.include_role:
        name: meshwork.swarm.live_manager

    - name: Choose one that stays a manager
      meshwork.swarm._decide:
        what: choose_successor
      register: nodes_successor
      run_once: true

    - name: Demote the manager from another one
      meshwork.swarm.nodes:
        _phase: demote_last_manager
      run_once: true
      delegate_to: "{{ nodes_successor.manager }}"
