# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Build the platform and the blog
  ansible.builtin.import_playbook: ../../examples/own-project/site.yml

- name: Deploy the applications
  hosts: swarm
  become: true
  gather_facts: false
  vars:
    swarm_prune_follows: true
  roles:
    - shop
    - metrics
    - meshwork.swarm.prune
