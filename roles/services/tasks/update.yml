# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Apply the release
  block:
    - name: Create, update or remove services
      meshwork.swarm._phases:
        phases: "{{ site_phase.phases }}"
      register: __services_result
      run_once: true
      delegate_to: "{{ services_manager }}"
  always:
    - name: Check the services after a failed release
      ansible.builtin.include_role:
        name: meshwork.swarm.checks
        tasks_from: after_failure
      when: __services_result.failed | default(false)
