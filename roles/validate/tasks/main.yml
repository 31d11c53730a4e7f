# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the inventory
  meshwork.swarm._validate:
  run_once: true
  # Ansible evaluates the login before each task, and it can be in a vault. These names hide the usual ones
  vars:  # noqa: var-naming[no-role-prefix]
    ansible_connection: local
    ansible_become: false
    ansible_become_password: ""
    ansible_become_user: ""
    ansible_ssh_host: localhost
    ansible_ssh_port: 22
    ansible_ssh_user: ""
    ansible_ssh_pass: ""
    ansible_ssh_private_key_file: ""
