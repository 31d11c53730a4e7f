# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Continue the replacement of a network on the hosts
  ansible.builtin.include_tasks:
    file: "{{ 'move' if networks_result._move is defined else 'test' }}.yml"
  when: networks_result._move is defined or networks_result._test is defined
