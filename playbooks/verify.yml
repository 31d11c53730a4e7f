# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
- name: Test the swarm with real traffic
  hosts: "{{ query('meshwork.swarm._hosts', playbook='verify') }}"
  strategy: linear
  gather_facts: false
  become: true
  roles:
    - role: meshwork.swarm.verify
      tags: [verify]
  tasks:
    - name: Show the result
      meshwork.swarm._show:
        outcome: verify_outcome
      run_once: true
      tags: [verify]
