# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Select the hosts for this role
  ansible.builtin.import_role:
    name: meshwork.swarm.live_manager
    tasks_from: enter

- name: Check the play and the variables
  meshwork.swarm._decide:
    what: compare_for_role
  register: __live_manager_hosts  # noqa: var-naming[no-role-prefix]
  run_once: true
