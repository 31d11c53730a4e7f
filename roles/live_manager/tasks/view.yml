# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the managers outside of this run
  ansible.builtin.include_tasks: extra_hosts.yml
  run_once: true
  when: live_manager_extra_hosts | length > 0 or __live_manager_without_facts | length > 0
  vars:
    __live_manager_without_facts: "{{ query('meshwork.swarm._hosts', 'without_facts') }}"

- name: Compare the hosts
  meshwork.swarm._decide:
    what: compare_reports
  register: __live_manager_hosts
  run_once: true

- name: Choose a live manager
  ansible.builtin.set_fact:
    live_manager_host: "{{ __live_manager_hosts.live_manager }}"
    live_manager_view: "{{ __live_manager_hosts.view }}"
  run_once: true
