#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_network_test`. Its code is in module_utils/_diagnosis/preflight."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _network_test
short_description: "Internal: Test an overlay network between the nodes before services move to it"
description:
  - For the role P(meshwork.swarm.networks#role). Each node starts a temporary container, and pings those of the others.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  stage:
    description: Start the container, ping from it, or remove it. On a manager, V(discard) removes the network.
    type: str
    required: true
    choices: [start, ping, remove, discard]
  network:
    description: The name of the network.
    type: str
    required: true
  addresses:
    description: The addresses of all containers of the test.
    type: list
    elements: str
    default: []
  wait_timeout:
    description: How many seconds the start of the container or the removal of the network can take.
    type: int
    default: 120
"""

EXAMPLES = r"""
- name: Start the container of the test
  meshwork.swarm._network_test:
    stage: start
    network: 0-parallel-to-back
"""

RETURN = r"""
silent:
  description: The addresses that did not answer.
  returned: after a ping
  type: list
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.apply_overlay import options, serve_test


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=options(), supports_check_mode=True)
    run_reading(module, lambda module: {} if module.check_mode else serve_test(module.params))


if __name__ == "__main__":
    main()
