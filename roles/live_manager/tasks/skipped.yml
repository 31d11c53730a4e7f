# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop, because the first host skips the role
  meshwork.swarm._show:
    error: >-
      {{ ansible_parent_role_names | first }}: its condition is false for {{ ansible_play_batch | first }}, the first host of the play.
      Ansible then skips each task with run_once for all hosts. Choose the hosts with `hosts:` of the play, or put the condition on include_role.
  run_once: true
