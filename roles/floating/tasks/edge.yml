# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For edge hosts outside of the swarm, whose firewall the playbook site does not manage.
- name: Allow VRRP between the edge hosts
  # this play does not have the defaults of the role edge
  when: lookup('ansible.builtin.vars', 'edge_open_firewall', default=true) | bool
  block:
    - name: Read whether this host is a node
      meshwork.swarm.cluster_info:
      register: floating_node
      # without Docker, this host is not a node
      failed_when: false

    - name: Read which packages the firewall needs
      meshwork.swarm.firewall:
        _phase: allow_vrrp
      check_mode: true
      # this only plans: the later tasks report the changes
      changed_when: false
      register: floating_firewall

    - name: Install the packages of the firewall
      ansible.builtin.include_role:
        name: meshwork.swarm.maintenance
        tasks_from: packages
      vars:
        maintenance_packages: "{{ floating_firewall.missing_packages }}"
      when: floating_firewall.missing_packages | length > 0 and not ansible_check_mode

    - name: Apply the firewall rules for VRRP
      meshwork.swarm.firewall:
        _phase: allow_vrrp

- name: Configure keepalived
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/apply.yml"

- name: Check the floating addresses
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/check.yml"
