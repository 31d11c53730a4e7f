# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

---
# doctor comes first, since it also reports the hosts that the other roles would drop from the play
- name: Look for problems
  ansible.builtin.include_role:
    name: meshwork.swarm.doctor
  vars:
    doctor_fail: false

- name: Read the swarm, also without a live manager
  ansible.builtin.include_role:
    name: meshwork.swarm.live_manager
    tasks_from: before_install
  vars:
    live_manager_gather: [swarm, nodes, networks, services, tasks]
    live_manager_needs: [swarm]

- name: Test the swarm with traffic
  ansible.builtin.include_role:
    name: meshwork.swarm.verify
    tasks_from: results
  when:
    - report_verify | bool
    - live_manager_host | length > 0

- name: Write the page
  meshwork.swarm._report:
    what: page
    path: "{{ report_path }}"
  run_once: true
