#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `attachments`. Its code is in module_utils/_networks/attachments, and its options are in model.py there."""

from __future__ import annotations

DOCUMENTATION = r"""
module: attachments
short_description: Connect standalone containers to networks of a Docker Swarm
version_added: 1.0.0
description:
  - Connects existing containers of a host to networks, with aliases and a fixed address, and disconnects them. Run it on the host of the
    containers, which can be a manager or a worker. It does not create containers.
  - If an attachment differs, the module disconnects the container and connects it again. This interrupts connections over that network.
  - The module also starts containers that should run but failed to start. This can happen after a boot if their network was not ready in
    time.
  - Options that are not set are not managed.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
  - meshwork.swarm.container.networks
options:
  attachments:
    description:
      - The containers and their networks.
    type: list
    elements: dict
    required: true
    suboptions:
      container:
        description: The name of the container.
        type: str
        required: true
      network:
        description: The name of the network, which must be attachable.
        type: str
        required: true
      state:
        description: Whether the container is connected to the network.
        type: str
        choices: [present, absent]
        default: present
      aliases:
        description: Other names of the container on the network. If set, it has exactly these aliases.
        type: list
        elements: str
      ipv4_address:
        description:
          - The address of the container on the network. With an empty value, Docker chooses it.
          - Only root can read whether the current address is fixed. Without root, the module treats every current address as fixed.
        type: str
      team:
        description: The team of the container, for a network with C(allowed_teams). Only the roles use it.
        type: str
        version_added: 1.2.0
  exclusive:
    description:
      - Disconnect the listed containers from all other networks of the swarm. Their local networks stay.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Connect the database with the alias db and a fixed address
  meshwork.swarm.attachments:
    attachments:
      - container: postgres
        network: back
        aliases: [db]
        ipv4_address: 10.20.2.200
    # with --check, an earlier task has not created it
    planned_networks: [back]
"""

RETURN = r"""
attachments:
  description:
    - The attachments in the list with their options, and with the current C(address). In check mode, as they would be after the run.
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
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.attachments.apply import AttachmentsWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), AttachmentsWork)


if __name__ == "__main__":
    main()
