# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check the demoted nodes
  ansible.builtin.include_tasks: workers.yml
  when: nodes_choice.leaving | length > 0 and not ansible_check_mode
