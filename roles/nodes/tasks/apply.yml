# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Choose the manager that changes the nodes
  meshwork.swarm._decide:
    what: choose_nodes_manager
  register: nodes_choice
  run_once: true

# Behind a closed port, Docker stops the swarm mode of a promoted node. site tests it here, too, since its firewall has changed by now.
- name: Test the port that a promotion needs
  ansible.builtin.include_role:
    name: meshwork.swarm.cluster
    tasks_from: paths
    apply:
      tags: [always]
  vars:
    __cluster_paths_of: [promotion]
  when: nodes_choice.promoted | length > 0

- name: Set the role, availability and labels of the nodes
  meshwork.swarm.nodes:
    _phase: update_nodes
  register: nodes_result
  run_once: true
  delegate_to: "{{ nodes_choice.manager }}"

- name: Record whether the node of this host is demoted
  ansible.builtin.set_fact:
    nodes_demoted: "{{ inventory_hostname in nodes_choice.leaving }}"
