#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `containers`. Its code is in module_utils/_services/containers, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: containers
short_description: Manage the standalone containers of a host
version_added: 1.2.0
description:
  - Creates, starts, stops and removes containers, also on attachable networks of a swarm. Run it on the host of the containers.
  - B(A task changes only the options that it names.) In the inventory and in the role C(containers), an entry with an image defines the
    whole container. O(containers[].exact) gives a task this meaning.
  - A container that differs is recreated. Its volumes stay, including anonymous ones. If the new container does not start or become
    healthy, the module starts the old one again.
  - The module recreates only containers that this collection has created, unless O(containers[].recreate) is set.
  - On hosts with systemd, it installs C(meshwork-swarm-containers.service). This unit starts containers that Docker could not start at
    boot, because their network was not ready.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.engine.registries
  - meshwork.swarm.container
  - meshwork.swarm.container.networks
"""

EXAMPLES = r"""
- name: Run a database with a fixed address on an overlay network
  meshwork.swarm.containers:
    containers:
      - name: db
        image: postgres:17
        networks:
          - name: back
            ipv4_address: 10.20.2.200
        mounts:
          - source: db-data
            target: /var/lib/postgresql/data
        publish:
          - target_port: 5432
            published_port: 5432
            host_ip: 127.0.0.1
    # with --check, an earlier task has not created it
    planned_networks: [back]
"""

RETURN = r"""
containers:
  description: The containers in the list with their options, and whether they are C(running). In check mode, as they would be.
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
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers.apply import ContainersWork
from ansible_collections.meshwork.swarm.plugins.module_utils._services.containers.read_options import options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), ContainersWork)


if __name__ == "__main__":
    main()
