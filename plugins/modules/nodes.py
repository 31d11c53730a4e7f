#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `nodes`. Its code is in module_utils/_cluster/nodes, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: nodes
short_description: Set the role, availability and labels of Docker Swarm nodes, and remove nodes
version_added: 1.0.0
description:
  - Changes the nodes of a swarm. Runs on a manager.
  - Promotes nodes first and demotes nodes last, one at a time, with the leader at the end. So the managers keep their majority.
  - Fails without any change if the managers would lose their majority through a demotion, or if the manager that runs the module would
    demote itself.
  - Warns if the number of managers is even or above seven, and if the loss of one zone would cost the majority.
  - Before a drain, it pauses the node, and services with the update order C(start-first) start their tasks on other nodes. If these tasks
    do not run within O(wait_timeout), the module drains no node. In RV(steps), the C(impact) of the drain names the services that have
    downtime.
  - Fails without any change if a drain or a removal would start a service on another node, without its local data. See O(accept_data_loss).
  - After a drain, the module waits until the node has no tasks, and until they run on the other nodes that can take them.
  - Removes nodes at the end.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  nodes:
    description:
      - The nodes to change. Other nodes stay as they are.
    type: list
    elements: dict
    required: true
    suboptions:
      id:
        description:
          - The ID of the node. Without O(nodes[].name), it can be a hostname, too.
          - In check mode, it can be empty for a host that will join in the same run.
        type: str
      name:
        description:
          - The hostname of the node. The module fails if several nodes have it, as after a host has joined again.
          - With O(nodes[].id), it is only the name of the node in messages.
        type: str
      state:
        description:
          - V(absent) drains and demotes the node, waits until it has no tasks and its host has left the swarm, and removes it.
          - A node that does not exist counts as removed. If you gave its hostname, the module warns. Prefer the ID, because a new machine
            can have the same hostname.
        type: str
        choices: [present, absent]
        default: present
      force:
        description:
          - Remove the node even if its host has not left the swarm, for example after a hardware failure.
          - Only with O(nodes[].state=absent).
        type: bool
        default: false
      role:
        description:
          - The role of the node.
        type: str
        choices: [worker, manager]
      availability:
        description:
          - V(active) accepts tasks. V(pause) keeps its tasks, but accepts no new ones. V(drain) moves its tasks to other nodes.
        type: str
        choices: [active, pause, drain]
      labels:
        description:
          - The labels of the node, for placement constraints. The value V(null) removes a label. See also O(merge_labels).
        type: dict
      _away:
        description:
          - Private. Whether the node returns. The roles of this collection set it.
        type: str
        choices: [restart, rejoin, removal]
  accept_data_loss:
    description:
      - The names of services that may lose their local data on a drained or removed node, or on one that no longer meets their
        constraints. Their tasks start on other nodes, with an empty or an old volume.
      - Local data is a named local volume, or a writable folder of the host. A service that only the drained node can run waits for it, and
        needs no entry.
    type: list
    elements: str
    default: []
    version_added: 1.3.0
  merge_labels:
    description:
      - Keep the labels that are not in O(nodes[].labels). With V(false), they are removed.
    type: bool
    default: true
  zone_label:
    description:
      - The label with the zone of a node. If all managers have it, the module checks how they are spread over the zones.
    type: str
    default: zone
"""

EXAMPLES = r"""
- name: Drain one node, and set the zone of another
  meshwork.swarm.nodes:
    nodes:
      - name: worker1
        availability: drain
      - name: worker2
        labels:
          zone: b

- name: Remove one label, and keep the others
  meshwork.swarm.nodes:
    nodes:
      - name: worker2
        labels:
          zone: null

- name: Remove a lost worker from the swarm
  meshwork.swarm.nodes:
    nodes:
      - id: c6x3wz1bmp8s873uj1pdcdmvd
        state: absent
        force: true
"""

RETURN = r"""
nodes:
  description: The nodes of the swarm after the run. In check mode, the planned nodes.
  returned: always
  type: list
  elements: dict
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.apply import options
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.apply_drain import NodesWork


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), NodesWork)


if __name__ == "__main__":
    main()
