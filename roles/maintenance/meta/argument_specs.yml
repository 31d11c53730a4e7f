# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Prepare a node for a restart of Docker
    description:
      - Checks the majority of the managers, notes what runs, and drains the node. The entry point C(finish) returns the node to service.
      - Each task runs once, not once for each host of the play.
    options: &options
      maintenance_host:
        description: The host of the node, by its name in the inventory.
        type: str
        required: true
      maintenance_node_id:
        description: The ID of the node.
        type: str
        required: true
      maintenance_manager:
        description: A live manager, if possible on another host.
        type: str
        required: true
      maintenance_reason:
        description: Why Docker must restart, for messages. Required by C(main).
        type: str
      maintenance_drain:
        description: Drain the node.
        type: bool
        default: true
      maintenance_availability:
        description: The availability that C(finish) restores. Required with O(maintenance_drain). If empty, the availability stays.
        type: str
        choices: ["", active, pause, drain]
        default: ""
      maintenance_services:
        description: More services that must run all their tasks at the end, each with its C(name). The role always waits for those that ran before.
        type: list
        elements: dict
        default: []
      maintenance_allow_interruption:
        description: Continue even if the swarm loses its majority. By default true for a swarm with one or two managers, and otherwise false.
        type: bool
      maintenance_edge_hosts:
        description: The hosts of HAProxy, which sends no requests to the node during its maintenance. By default the group C(edge).
        type: list
        elements: str
      maintenance_require_traffic:
        description:
          - Fail if the routing mesh or an overlay network does not answer on the node afterwards.
          - Otherwise, only the ports that answered there before must answer.
        type: bool
        default: false
      maintenance_wait_timeout:
        description: How long each step can take, in seconds.
        type: int
        default: 300
  finish:
    short_description: Return a node to service after a restart of Docker
    description: Unlocks the manager, waits until the node is ready and its routing mesh answers, restores its availability, and waits for all that ran.
    options: *options
  packages:
    short_description: Install packages
    description: If that fails, updates the lists of the package manager, and tries again.
    options:
      maintenance_packages:
        description: The names of the packages to install.
        type: list
        elements: str
        required: true
  forget:
    short_description: Delete the saved availability of an earlier node
    description: For a host that has left its swarm, or is another node now.
    options:
      maintenance_host:
        description: The host, by its name in the inventory.
        type: str
        required: true
