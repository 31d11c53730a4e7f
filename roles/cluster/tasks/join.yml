# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Join workers
  meshwork.swarm.membership:
    _phase: join_workers

- name: Delete the join tokens from the facts
  ansible.builtin.set_fact:
    cluster_tokens: {}
  no_log: true
  run_once: true
