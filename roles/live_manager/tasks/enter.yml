# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Select the hosts for this role
  meshwork.swarm._decide:
    what: skipping_hosts
  register: __live_manager_call
  run_once: true
