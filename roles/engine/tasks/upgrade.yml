# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The work on a node that the role maintenance has taken out of service.
- name: Upgrade the packages of the Engine
  when: engine_config['_install'].upgrade | default([]) | length > 0
  block:
    - name: Release the held packages
      ansible.builtin.include_tasks: release.yml
      when: engine_config['_install'].held | length > 0

    - name: Install the new packages
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/packages.yml"
      vars:
        __engine_list: upgrade
  always:
    - name: Hold the packages again
      ansible.builtin.include_tasks: holds.yml
      when: engine_config['_install'].held | length > 0

- name: Restart the Engine
  meshwork.swarm.daemon_config:
    restart: true
    swarm: "{{ engine_swarm }}"
    wait_timeout: "{{ engine_wait_timeout }}"
