# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The beginning of a move, a restore and an undo.
- name: Find the service
  ansible.builtin.import_tasks: locate.yml

- name: End an interrupted restore or move
  ansible.builtin.include_tasks: interrupted.yml
  when: move_volume_found.interrupted is defined
