#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_udp_flows`. Its code is in module_utils/_operations/ingress."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _udp_flows
short_description: "Internal: Clear stale conntrack entries for new UDP ports of the routing mesh"
description:
  - Deletes the conntrack entries of this node that are older than the rules for these ports. Their next datagram reaches the service.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  ports:
    description: The new UDP ports.
    type: list
    elements: int
    required: true
"""

EXAMPLES = r"""
- name: Clear stale conntrack entries for a new port
  meshwork.swarm._udp_flows:
    ports: [514]
"""

RETURN = r"""
deleted:
  description: The number of deleted entries.
  returned: success
  type: int
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.ingress.apply_udp_flows import forget_earlier_flows


def _forget(module: AnsibleModule) -> dict[str, int]:
    try:
        return {"deleted": 0 if module.check_mode else forget_earlier_flows(frozenset(module.params["ports"]))}
    except SwarmError as error:
        # the release itself has succeeded
        module.warn(str(error))
        return {"deleted": 0}


def main() -> None:
    """Run the module."""
    options = {"ports": {"type": "list", "elements": "int", "required": True}}
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), _forget)


if __name__ == "__main__":
    main()
