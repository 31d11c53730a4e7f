#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `membership`. Its code is in module_utils/_cluster/membership, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: membership
short_description: Join a host to a Docker Swarm, or make it leave
version_added: 1.0.0
description:
  - Joins the host to a swarm as a manager or worker, unlocks a manager, or makes the host leave its swarm.
  - The module fails and changes nothing if the host is in another swarm, or if its role differs. To change a role, use
    M(meshwork.swarm.nodes) on a manager.
  - If a host leaves a swarm that is broken, Docker can keep its containers and networks. The module then restarts Docker, after the leave
    or before the next join. It does not restart Docker while standalone containers run on the host.
  - If Docker could give C(docker_gwbridge) a subnet that contains the address of the SSH client or of a manager, the module first creates
    this bridge with another subnet.
  - If the host joins as a manager, and an old manager had the same address, the module demotes the old one. This happens after you
    reinstall a host.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.addresses
  - meshwork.swarm.engine.changing
options:
  state:
    description:
      - Whether the host is in the swarm.
    type: str
    choices: [joined, left]
    default: joined
  role:
    description:
      - The role with which the host joins.
    type: str
    choices: [manager, worker]
    default: worker
  remote_addrs:
    description:
      - Addresses of managers of the swarm, such as V(10.0.0.11:2377). Docker uses the first one.
    type: list
    elements: str
    default: []
  join_token:
    description:
      - The join token for the role, from M(meshwork.swarm.cluster_info). Required if the host is in no swarm.
    type: str
  unlock_key:
    description:
      - The unlock key of the swarm, from M(meshwork.swarm.cluster_info). Required if the host is a manager that is locked after a restart.
    type: str
  node_ids:
    description:
      - The IDs of all nodes in the swarm, from a manager.
      - If this list is set, the module fails on a node that is not in it, because this node is in another swarm.
    type: list
    elements: str
    default: []
  force:
    description:
      - Let a manager leave although it was not demoted first. It stays in the list of managers, and counts for the majority, until it is
        removed from the swarm.
    type: bool
    default: false
seealso:
  - module: meshwork.swarm.cluster
  - module: meshwork.swarm.cluster_info
  - module: meshwork.swarm.nodes
"""

EXAMPLES = r"""
- name: Read the join tokens from a manager
  meshwork.swarm.cluster_info:
    gather: [join_tokens]
  delegate_to: manager1
  run_once: true
  no_log: true
  register: tokens

- name: Join as a worker
  meshwork.swarm.membership:
    role: worker
    remote_addrs: [10.0.0.11:2377]
    join_token: "{{ tokens.join_tokens.worker }}"
    advertise_addr: 10.0.0.21
"""

RETURN = r"""
membership:
  description: The membership of this host, as M(meshwork.swarm.cluster_info) returns it. In check mode, the planned one.
  returned: always
  type: dict
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.apply import MembershipWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), MembershipWork)


if __name__ == "__main__":
    main()
