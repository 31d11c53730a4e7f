# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Drain the node, and wait for its tasks on other nodes
  block:
    - name: Drain the node
      ansible.builtin.import_tasks: move.yml

    - name: Wait until the services run all their tasks on other nodes
      ansible.builtin.include_tasks: services.yml

    - name: Check the majority again, since a manager can have failed during the drain
      ansible.builtin.include_tasks: majority.yml
  rescue:
    - name: Return the node to the edge
      ansible.builtin.import_tasks: edge.yml
      vars:
        __maintenance_edge_state: ready

    - name: Restore the availability of the node
      ansible.builtin.include_tasks: restore.yml

    - name: Report why the node cannot be drained
      ansible.builtin.fail:
        msg: >-
          {{ maintenance_host }}: Docker was not restarted, because the tasks of this node do not run on other nodes
          ({{ ansible_failed_result.msg | default('') }}). The node has its availability {{ maintenance_availability }} again.
          Add capacity to the other nodes, and run again. With engine_restart: direct, the role engine does not drain nodes.
      run_once: true
