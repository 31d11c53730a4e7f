# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the inventory without a connection to its hosts
  hosts: "{{ query('meshwork.swarm._hosts', playbook='validate') }}"
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Validate the inventory
      ansible.builtin.import_role:
        name: meshwork.swarm.validate
        rolespec_validate: false
