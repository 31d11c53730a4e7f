# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read this host, because {{ __stacks_hosts.reason }}
  meshwork.swarm._deploy:
    read: {}
  # Python reads the result by this name
  register: live_manager_info  # noqa: var-naming[no-role-prefix]

# the plan warns about it
- name: Continue without a host that does not answer
  ansible.builtin.meta: end_host
  when: live_manager_info.membership is not defined and inventory_hostname != __stacks_hosts.first
