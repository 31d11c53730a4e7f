# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the zones of the bridges
  meshwork.swarm._maintenance_host:
    step: read
  # Python reads the result by this name
  register: maintenance_found  # noqa: var-naming[no-role-prefix]

- name: Check that Docker can start again
  meshwork.swarm._decide:
    what: plan_firewall_restart

- name: Restart Docker
  ansible.builtin.include_tasks: restart.yml
