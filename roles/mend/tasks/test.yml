# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Without a live manager, no test is possible. The repairs can start one.
- name: Test the swarm, if a manager answers
  block:
    - name: Send test traffic from each host
      ansible.builtin.include_role:
        name: meshwork.swarm.verify
        tasks_from: probe

    - name: Keep the results of this host
      ansible.builtin.set_fact:
        mend_probe: "{{ verify_probe }}"
  rescue:
    - name: Continue without results of this host
      ansible.builtin.set_fact:
        mend_probe: {results: [], failed: true}

- name: Combine the results of all hosts
  meshwork.swarm._decide:
    what: combine_mend_results
  register: __mend_collected
  run_once: true

- name: Record the state of the swarm
  ansible.builtin.set_fact:
    mend_state: "{{ __mend_collected.state }}"
  run_once: true
