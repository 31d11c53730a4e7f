# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Set the role, availability and labels of swarm nodes
    description:
      - Manages the nodes of all hosts in the play. Promotes and demotes managers without losing their majority.
    options:
      nodes_managers_group:
        description:
          - The inventory group of the managers. All other hosts of the play become workers.
          - By default C(cluster_managers_group), else C(swarm_managers).
        type: str
      nodes_role:
        description: The role of the node. By default from the group of the host.
        type: str
        choices: [manager, worker]
      nodes_availability:
        aliases: [swarm_availability]
        description: The availability of the node. If empty, the availability stays. By default C(swarm_availability).
        type: str
        choices: ["", active, pause, drain]
        default: ""
      nodes_labels:
        aliases: [swarm_labels]
        description:
          - The labels of the node. By default C(swarm_labels).
          - If you delete a label from the inventory, the next run removes it. A label stays if a play or C(-e) has set it.
        type: dict
        default: {}
      nodes_merge_labels:
        description: Keep node labels that you have set in another way, as with the docker CLI. V(false) removes them.
        type: bool
        default: true
      nodes_manager:
        description: The manager that makes the changes. By default a live manager, if possible one that stays a manager.
        type: str
        default: ""
      nodes_zone_label:
        description: The label with the zone of a node. The role warns if the loss of one zone would cost the majority of the managers.
        type: str
        default: zone
      nodes_accept_data_loss:
        description: The names of services that may start with an empty or an old volume. This can follow a drain, new labels or a replaced node.
        type: list
        elements: str
        default: []
      nodes_wait_timeout:
        description: How long the role waits for promoted, demoted and drained nodes, in seconds.
        type: int
        default: 120
