# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the run on the containers
  ansible.builtin.import_playbook: isolate.yml

- name: Configure the swarm
  ansible.builtin.import_playbook: meshwork.swarm.site

# To test a role, add:
#
# - name: Apply the role
#   hosts: swarm
#   become: true
#   roles: [shop]
