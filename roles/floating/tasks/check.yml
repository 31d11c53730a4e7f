# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until a host has taken each floating address
  meshwork.swarm._floating:
    _phase: await_floating_addresses
  register: floating_state

- name: Check that each floating address is on one host
  meshwork.swarm._decide:
    what: check_floating_holders
  run_once: true
