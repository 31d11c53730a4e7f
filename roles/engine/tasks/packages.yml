# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Only a real run of the package manager can install the Python library that Ansible needs for it.
- name: Install packages
  ansible.builtin.package:
    use: "{{ __engine_work.manager }}"
    name: "{{ __engine_work[__engine_list] }}"
    state: present
    # without it, the module dnf skips the modules of the running kernel if those of a newer one are installed
    allow_downgrade: "{{ __engine_work.allow_downgrade }}"
    lock_timeout: "{{ engine_wait_timeout }}"
    update_cache: "{{ true if __engine_work.manager == 'apt' else omit }}"
    install_recommends: "{{ false if __engine_work.manager == 'apt' else omit }}"
    allowerasing: "{{ omit if __engine_work.manager == 'apt' else __engine_work.replace }}"
  environment:
    # Ubuntu would restart containerd, firewalld and HAProxy, also on a node that is in service
    NEEDRESTART_SUSPEND: "1"
  register: engine_installed
  # lock_timeout does not cover the lock of apt's downloads
  until: "'Could not get lock' not in engine_installed.msg | default('')"
  retries: "{{ (engine_wait_timeout | int) // 5 + 1 }}"
  delay: 5
  vars:
    __engine_work: "{{ hostvars[__engine_target | default(inventory_hostname)].engine_config['_install'] }}"
