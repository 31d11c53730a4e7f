# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create the ingress network of a new swarm before other hosts join
  ansible.builtin.import_role:
    name: meshwork.swarm.ingress
    tasks_from: network
    rolespec_validate: false
