# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the play and the variables
  meshwork.swarm._decide:
    what: compare_for_role
  register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Read the hosts, and prepare new ones
  ansible.builtin.include_tasks: prepare.yml
  when: __live_manager_hosts.prepares | default(true)

- name: Create or update the swarm, and join new hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

- name: Fail for the faults that the role cannot mend
  meshwork.swarm._show:
    faults: true
  any_errors_fatal: true
  when: __has_faults is defined
