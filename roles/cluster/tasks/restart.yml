# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Restart Docker on workers that cannot create networks of the swarm
  ansible.builtin.include_role:
    name: meshwork.swarm.engine
    tasks_from: repair
  vars:
    engine_repairs: "{{ cluster_repairs.restarts }}"
