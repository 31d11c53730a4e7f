# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which packages of Docker are installed and held now
  meshwork.swarm.daemon_config:
    _phase: read_holds
  check_mode: true
  register: __engine_found
  changed_when: false

- name: Change the holds
  ansible.builtin.include_tasks: set_holds.yml
  vars:
    __engine_holds: "{{ __engine_found._holds }}"
  when: __engine_found._holds is defined
