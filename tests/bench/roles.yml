# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# `make bench`: the job of community_docker.yml with the roles, as a team imports them.
- name: Configure the swarm
  hosts: swarm
  gather_facts: false
  become: true
  roles:
    - meshwork.swarm.engine
    - meshwork.swarm.host
    - meshwork.swarm.firewall
    - meshwork.swarm.cluster
    - meshwork.swarm.networks
    - meshwork.swarm.services
