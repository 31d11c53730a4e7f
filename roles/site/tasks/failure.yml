# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Without a host, the play does not reach its last task.
- name: Show the result of the failed run
  meshwork.swarm._show:
    outcome: site_outcome
  run_once: true
  when: site_plan._includes | default([]) | length > 0 and (ansible_play_hosts | length == 0 or __site_are_all_rescued | default(false))
