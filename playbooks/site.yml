# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='site') }}"
  strategy: linear
  gather_facts: false
  become: true
  vars:
    __site_is_whole_play: true
  tasks:
    - name: Plan and apply the inventory
      ansible.builtin.import_role:
        name: meshwork.swarm.site
        rolespec_validate: false
