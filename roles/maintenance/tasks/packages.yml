# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Install packages
  environment:
    # Ubuntu would restart containerd, firewalld and HAProxy on a node that is in service
    NEEDRESTART_SUSPEND: "1"
  block:
    - name: Install packages
      ansible.builtin.package: &packages
        name: "{{ maintenance_packages }}"
        state: present
      register: maintenance_installed
  rescue:
    # new machines have no lists of packages, and old ones can have outdated lists
    - name: Install packages after an update of the lists
      ansible.builtin.package:
        <<: *packages
        update_cache: true
      register: maintenance_installed
      # unattended-upgrades holds the lock of apt's downloads after a boot, and Ansible does not wait for this one
      until: "'Could not get lock' not in maintenance_installed.msg | default('')"
      retries: 24
      delay: 5
