# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Hold or release packages of apt
  ansible.builtin.dpkg_selections:
    name: "{{ __engine_package }}"
    selection: "{{ 'hold' if __engine_holds.hold else 'install' }}"
  loop: "{{ __engine_holds.packages }}"
  loop_control:
    loop_var: __engine_package
  register: __engine_selected
  # dpkg does not wait for an unattended upgrade
  until: "'locked by another process' not in __engine_selected.msg | default('')"
  retries: "{{ (engine_wait_timeout | int) // 5 + 1 }}"
  delay: 5
  when: __engine_holds.manager == 'apt'

- name: Hold or release packages of dnf
  when: __engine_holds.manager != 'apt'
  block:
    - name: Install the plugin versionlock
      ansible.builtin.package:
        use: "{{ __engine_holds.manager }}"
        name: "{{ __engine_holds.plugins }}"
        state: present
      when: __engine_holds.plugins | default([]) | length > 0

    # ansible-core has no module for this
    - name: Add or delete the version locks
      ansible.builtin.command:
        argv: "{{ [__engine_holds.manager, 'versionlock', 'add' if __engine_holds.hold else 'delete'] + __engine_holds.packages }}"
      changed_when: true
