# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The roles run these tasks before the deploy, so that a wrong schedule stops it. They run them again if it has removed services.
- name: List the managers whose timers can change
  meshwork.swarm._decide:
    what: choose_timer_managers
  register: __services_timers
  run_once: true

- name: Create, update or remove the timers of jobs
  meshwork.swarm._job_timers:
    _phase: install_role_timers
  loop: "{{ __services_timers.managers }}"
  loop_control:
    loop_var: __services_timer_host
  delegate_to: "{{ __services_timer_host }}"
  run_once: true
