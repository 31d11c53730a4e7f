# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Return the node to service
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restore.yml"

- name: Report why the node cannot be drained
  meshwork.swarm._show:
    error: >-
      {{ maintenance_host }}: Docker was not restarted, because the tasks of this node do not run on other nodes
      ({{ maintenance_undrained }}). The node has its availability {{ __maintenance_nodes[0].availability }} again.
      Add capacity to the other nodes, and run again. With engine_restart: direct, the role engine does not drain nodes.
  run_once: true
