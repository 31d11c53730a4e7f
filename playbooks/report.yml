# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Draw the swarm and its state as one page
  hosts: "{{ query('meshwork.swarm._hosts', playbook='report') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Write the report
      ansible.builtin.include_role:
        name: meshwork.swarm.report
