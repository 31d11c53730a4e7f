# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install the network plugin
  hosts: swarm
  become: true
  gather_facts: false
  tasks:
    - name: Copy the files of the plugin
      ansible.builtin.copy:
        src: plugin/
        dest: /opt/acme-net/
        mode: preserve

    - name: Create and enable the plugin
      ansible.builtin.command:
        cmd: /opt/acme-net/install
        creates: /opt/acme-net/installed
