# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The plan of site for networks, services and stacks alone. plugins/plugin_utils/_plan/objects_alone.py says when it needs all hosts.
- name: Plan on the first manager
  meshwork.swarm._deploy:
    objects: true
  vars:
    live_manager_needs: [swarm, members]
  register: __site_first
  when: inventory_hostname == query('meshwork.swarm._hosts', 'managers') | first | default('')

- name: Leave out the other hosts
  ansible.builtin.meta: end_host
  when: inventory_hostname != __site_manager and hostvars[__site_manager].__site_first.plan is defined
  vars:
    __site_manager: "{{ query('meshwork.swarm._hosts', 'managers') | first | default(inventory_hostname) }}"

# Python reads the results by these names
- name: Store the results  # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    site_host_plan: "{{ __site_first.plan }}"
    __live_manager_hosts: "{{ __site_first.compared }}"
    live_manager_info: "{{ __site_first.report }}"
    live_manager_host: "{{ inventory_hostname }}"
    live_manager_view: "{{ __site_first.compared.view }}"
  when: __site_first.plan is defined
  # with -v, Ansible would print all of them
  no_log: true

- name: Plan with all hosts
  ansible.builtin.include_tasks: plan_hosts.yml
  when: __site_first.plan is not defined
