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

# It also registers live_manager_host and live_manager_view.
- name: Compare the hosts and choose a live manager
  meshwork.swarm._decide:
    what: compare_reports
  register: __live_manager_hosts
  run_once: true
