# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Prepare the reboot, after the upgrade of packages if there is one
  meshwork.swarm._upgrade:
    scope: "{{ __upgrade_work.scope }}"
    reboot: "{{ __upgrade_work.reboot }}"
    engine_version: "{{ engine_version | default(omit, true) }}"
    engine_packages: "{{ engine_packages | default(omit, true) }}"
    engine_hold: "{{ engine_hold | default(omit, true) }}"
    package_timeout: "{{ __upgrade_work.package_timeout | default(omit) }}"
  register: upgrade_result

- name: Reboot the host
  ansible.builtin.reboot:
    reboot_timeout: "{{ __upgrade_work.boot_timeout }}"
    test_command: systemctl is-active docker.service
  when: upgrade_result.action == 'reboot'

- name: Restart containerd
  ansible.builtin.systemd_service:
    name: containerd.service
    state: restarted
  when: upgrade_result.restart_containerd

- name: Restart Docker
  meshwork.swarm.daemon_config:
    restart: true
    wait_timeout: "{{ maintenance_wait_timeout }}"
  when: upgrade_result.action == 'restart'
