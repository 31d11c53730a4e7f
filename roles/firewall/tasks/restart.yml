# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start firewalld with the rules of the swarm
  ansible.builtin.include_tasks: rules.yml
  vars:
    firewall_starting: true
  when: firewall_result.left.start | default(false)

- name: Reset the start limit of Docker, since systemd refuses a fourth start within a minute
  ansible.builtin.command: systemctl reset-failed docker.service
  changed_when: true

- name: Restart Docker, which creates its rules again
  ansible.builtin.systemd_service:
    name: docker
    state: restarted
