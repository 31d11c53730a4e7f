# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install missing packages
  ansible.builtin.include_role:
    name: meshwork.swarm.maintenance
    tasks_from: packages
  vars:
    maintenance_packages: "{{ firewall_result.left.install }}"
  when: firewall_result.left.install | length > 0 and not ansible_check_mode

- name: Apply the firewall rules after the installation
  ansible.builtin.include_tasks: rules.yml
  vars:
    firewall_installed: true
  when: firewall_result.left.install | length > 0 and not ansible_check_mode

- name: Wait until Docker has restored its rules after a reload of the firewall
  meshwork.swarm.firewall:
    _phase: await_docker_rules
  check_mode: true
  register: firewall_docker
  # New Engines restore their rules one by one. A restart would interrupt more than this wait.
  until: firewall_docker is failed or not firewall_docker.returning or firewall_docker.attempts > 9
  retries: 10
  delay: 2

- name: Stop the run if Docker has lost rules and must not restart
  ansible.builtin.fail:
    msg: "{{ firewall_result.msg }}"
  any_errors_fatal: true
  when: firewall_docker.stops

- name: Start firewalld and restart Docker, one host at a time
  ansible.builtin.include_tasks: docker.yml
  # each host includes the file with another value, so Ansible runs it for one after the other
  loop: "{{ ansible_play_batch if firewall_result.left.start | default(false) or firewall_docker.lost | length > 0 else [] }}"
  loop_control:
    loop_var: firewall_restarting
  when: inventory_hostname == firewall_restarting
