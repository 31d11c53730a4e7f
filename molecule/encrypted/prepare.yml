# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# firewalld asks polkit for each of Docker's calls, which takes minutes on the nodes of the lab.
# If the message bus cannot start polkit, firewalld checks for root itself.
- name: Let firewalld work without polkit
  hosts: swarm
  become: true
  gather_facts: false
  tasks:
    - name: Remove polkit from the message bus
      ansible.builtin.file:
        path: /usr/share/dbus-1/system-services/org.freedesktop.PolicyKit1.service
        state: absent

    - name: Stop polkit
      ansible.builtin.systemd_service: {name: polkit, state: stopped}

    - name: Reload the message bus
      ansible.builtin.systemd_service: {name: dbus, state: reloaded}
