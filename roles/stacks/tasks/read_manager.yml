# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# plan_with_hosts.yml includes this file once. The comparison of the hosts reports the errors.
- name: Read the managers until one is live
  meshwork.swarm._deploy:
    read: {}
  loop: "{{ __stacks_first.untried }}"
  loop_control:
    loop_var: stacks_host
    break_when: __stacks_managers.membership.live_manager | default(false)
  register: __stacks_managers
  delegate_to: "{{ stacks_host }}"

- name: Store their results and errors
  ansible.builtin.set_fact:
    # Python reads the result by this name
    live_manager_info: "{{ stacks_result }}"  # noqa: var-naming[no-role-prefix]
  loop: "{{ __stacks_managers.results }}"
  loop_control:
    loop_var: stacks_result
    label: "{{ stacks_result.stacks_host }}"
  delegate_to: "{{ stacks_result.stacks_host }}"
  delegate_facts: true
