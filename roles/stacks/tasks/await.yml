# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the services of stacks that have not changed
  meshwork.swarm.services:
    _phase: await_stacks
  register: __stacks_awaited
  run_once: true
  delegate_to: "{{ stacks_manager }}"
