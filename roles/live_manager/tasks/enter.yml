# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ansible lists the hosts that skip a role as hosts of the play, too. Each call of a role has another ID.
- name: Record that this host runs the role
  ansible.builtin.set_fact:
    __live_manager_entered:
      id: "{{ role_uuid }}"
      roles: "{{ ansible_parent_role_names }}"
