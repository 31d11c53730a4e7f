#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_paths`. Its code is in module_utils/_diagnosis/preflight."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _paths
short_description: "Internal: Test whether the firewalls pass what a change of the swarm needs"
description:
  - For the roles that join or promote a node, or encrypt a network. The module changes nothing.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  address:
    description: The address of this host.
    type: str
    required: true
  paths:
    description: The traffic between this host and others.
    type: list
    elements: dict
    required: true
    suboptions:
      peer:
        description: The address of the other host.
        type: str
        required: true
      port:
        description: A TCP port to which the module connects, such as V(2377/tcp). For V(esp), it reads the rules of this host.
        type: str
        required: true
"""

EXAMPLES = r"""
- name: Test the port of a future manager
  meshwork.swarm._paths:
    address: 192.0.2.11
    paths:
      - {peer: 192.0.2.13, port: 2377/tcp}
"""

RETURN = r"""
closed:
  description: The paths that are closed.
  returned: success
  type: list
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.send_connections import closed_paths, options


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=options(), supports_check_mode=True)
    run_reading(module, lambda module: closed_paths(module.params))


if __name__ == "__main__":
    main()
