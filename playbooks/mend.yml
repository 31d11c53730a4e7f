# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Shows the plan with --check, and repairs nothing then.
- name: Repair the swarm
  hosts: "{{ query('meshwork.swarm._hosts', playbook='mend') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make the changes
      block:
        - name: Run the role mend
          ansible.builtin.import_role:
            name: meshwork.swarm.mend
          tags: [mend]
      always:
        - name: Release the locks
          ansible.builtin.import_tasks: tasks/unlock.yml

    - name: Show the result
      meshwork.swarm._show:
        outcome: mend_outcome
      run_once: true
      tags: [mend]
