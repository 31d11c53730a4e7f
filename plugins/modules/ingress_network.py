#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `ingress_network`. Its code is in module_utils/_operations/ingress."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ingress_network
short_description: Configure the ingress network of a Docker Swarm
version_added: 1.0.0
description:
  - Creates or replaces the ingress network, which carries the routing mesh. Run it on a manager.
  - Docker cannot change the existing network, so the module removes it and creates a new one. If services publish ports through it, this
    requires O(replace=in_use).
  - In this case, the module saves the ports of each service in a label and unpublishes them. When no task uses the network any more, it
    replaces the network and publishes the ports again. All other settings of the services stay the same. Published ports do not answer in
    the meantime. RV(downtime_seconds) shows for how long. The role P(meshwork.swarm.ingress#role) avoids this downtime with a bypass, a
    temporary container on each node that forwards the ports.
  - After an interruption, the next run completes the replacement, even if the requested options have changed.
  - Options that are not set are not managed. A new network has the default values of Docker for them, and the module warns about the
    current values that would be lost.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.engine.host_addresses
options:
  name:
    description:
      - The name of the network. If it is not set, the current ingress network keeps its name, and a new one is called V(ingress).
    type: str
  subnets:
    description:
      - The subnets of the network. If set, it has exactly these subnets.
    type: list
    elements: dict
    suboptions:
      subnet:
        description: A subnet in CIDR notation, such as V(10.20.1.0/24).
        type: str
        required: true
      gateway:
        description: The address of the gateway. By default, Docker chooses it.
        type: str
      ip_range:
        description: The part of the subnet from which Docker assigns addresses to containers.
        type: str
  encrypted:
    description:
      - Whether traffic between nodes is encrypted with IPsec. V(false) disables encryption. Docker's driver option C(encrypted) enables it
        with any value.
    type: bool
  mtu:
    description:
      - The MTU of the containers on the network. The packets between the nodes are 50 bytes larger, or 76 bytes with encryption. So with
        an MTU of 1500 between the nodes, use at most 1450 or 1424.
    type: int
  driver_opts:
    description:
      - Other options of the driver. If set, the network has exactly these options.
    type: dict
  labels:
    description:
      - Labels of the network. If set, the network has exactly these labels.
    type: dict
  attachable:
    description:
      - Standalone containers cannot connect to the ingress network, so only V(false) is valid.
    type: bool
  replace:
    description:
      - When the module can replace a network that differs.
      - V(unused) refuses the replacement while services publish ports through the network, and lists these services.
      - V(in_use) unpublishes their ports during the replacement. The module refuses it if a node is down, because the node would return
        with tasks on the removed network. It also refuses if a paused node runs tasks of a global service on the network, because Docker
        does not update them.
      - With either value, the module refuses the replacement if the nodes have different versions of Docker Engine. It also refuses if a
        job publishes ports, because an update would run the job again.
    type: str
    choices: [unused, in_use]
    default: unused
  resume_only:
    description:
      - Only complete an interrupted replacement. The module publishes suspended ports again through the current network, and does not
        compare the other options. It only creates a network if there is none. If no ports are suspended, it changes nothing.
    type: bool
    default: false
  repair_nodes:
    description:
      - The IDs of nodes that have not set up the ingress network, so that published ports do not answer there. See C(host.routing_mesh) of
        M(meshwork.swarm.cluster_info).
      - The module adds a label to each of these nodes and removes it, so that Docker sets up the network again. It also does this on
        every node after it has created the network.
      - With O(resume_only=true), the module only repairs these nodes.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Configure the subnet and the MTU of the ingress network
  meshwork.swarm.ingress_network:
    subnets:
      - subnet: 10.20.0.0/24
        gateway: 10.20.0.1
    mtu: 1400

- name: Encrypt the ingress network, even if services publish ports through it
  meshwork.swarm.ingress_network:
    encrypted: true
    replace: in_use
    wait_timeout: 300
"""

RETURN = r"""
ingress:
  description: The ingress network with its options. In check mode, as it would be after the run.
  returned: always
  type: dict
downtime_seconds:
  description:
    - For how long published ports were suspended, from the first update of a service until all tasks of all these services ran on the new
      network. Includes the time of an interrupted run. With the bypass of the role, the ports answer during this time.
  returned: when ports were published again
  type: float
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.apply import IngressWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), IngressWork)


if __name__ == "__main__":
    main()
