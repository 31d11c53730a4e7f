# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each step is an include. With an import, a `when` that is false for the first host would skip each task with run_once for all hosts.
- name: Check the play
  ansible.builtin.include_tasks: check.yml

- name: Test encryption, and create local networks
  ansible.builtin.include_tasks: prepare.yml
  when: __live_manager_hosts.prepares | default(true)

- name: Create, update or remove the networks of the swarm
  ansible.builtin.include_tasks: swarm.yml

- name: Move containers to replaced networks, and remove local networks
  ansible.builtin.include_tasks: finish.yml
  when: networks_result._move is defined or networks_result._test is defined or networks_local_use.used | default(false)

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
