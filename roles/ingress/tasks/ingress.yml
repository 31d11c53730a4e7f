# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the ingress network
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/network.yml"

# Otherwise the first task did everything.
- name: Continue with a bypass for the published ports
  ansible.builtin.include_tasks: bypass.yml
  when: ingress_result._bypass is defined
