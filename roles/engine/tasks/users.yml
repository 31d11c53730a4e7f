# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the group docker
  ansible.builtin.group:
    name: docker
    system: true

- name: Add the users to the group docker
  ansible.builtin.user:
    name: "{{ __engine_user }}"
    groups: [docker]
    append: true
    create_home: false
  loop: "{{ engine_config._users }}"
  loop_control:
    loop_var: __engine_user
