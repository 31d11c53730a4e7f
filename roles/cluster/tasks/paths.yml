# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For a role, which names its steps in `__cluster_paths_of`. The plan of site includes only read_paths.yml.
- name: Test the ports between the hosts
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_paths.yml"

- name: Check that the ports are open
  meshwork.swarm._decide:
    what: judge_paths
  run_once: true
