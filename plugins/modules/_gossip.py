#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_gossip`. Its code is in module_utils/_diagnosis/repair."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _gossip
short_description: "Internal: Wait until the only manager is in the gossip"
description:
  - Runs on a manager after its restart, for the roles P(meshwork.swarm.maintenance#role) and P(meshwork.swarm.recover#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
"""

EXAMPLES = r"""
- name: Wait until the only manager is in the gossip
  meshwork.swarm._gossip:
"""

RETURN = r"""
addresses:
  description: The nodes that the manager must call, because none of them has called it.
  returned: success
  type: list
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import SOCKET, argument_spec, connect
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_gossip import nodes_to_call


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    # the module repair can make only the default Engine call other nodes
    is_default = module.params["docker_host"] == SOCKET
    run_reading(module, lambda _module: {"addresses": nodes_to_call(connect(module.params)) if is_default else []})


if __name__ == "__main__":
    main()
