# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Find out why the swarm does not work
  hosts: "{{ query('meshwork.swarm._hosts', playbook='doctor') }}"
  strategy: linear
  gather_facts: false
  become: true
  roles:
    - role: meshwork.swarm.doctor
      tags: [doctor]
