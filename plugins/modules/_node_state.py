#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_node_state`. Its code is in module_utils/_cluster/membership."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _node_state
short_description: "Internal: Change the files with the swarm state of a node"
description:
  - Runs on a node, for the role P(meshwork.swarm.readdress#role). Docker need not run.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  step:
    description:
      - V(ipsec) stores the advertised address as the one for IPsec.
      - V(start) does so only if Docker has failed for want of it, and starts Docker.
      - V(copy) copies the state, and V(discard) starts Docker without it.
    type: str
    choices: ["ipsec", "start", "copy", "discard"]
    required: true
  wait_timeout:
    description: How long Docker can take to stop or to start, in seconds.
    type: int
    default: 300
"""

EXAMPLES = r"""
- name: Store the address for IPsec
  meshwork.swarm._node_state:
    step: ipsec
"""

RETURN = r"""
acted:
  description: Whether the module has changed a file, or would do so without check mode.
  returned: success
  type: bool
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.apply_state_files import STEPS, run_step


def main() -> None:
    """Run the module."""
    options = {"step": {"type": "str", "choices": STEPS, "required": True}, "wait_timeout": {"type": "int", "default": 300}}
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), run_step)


if __name__ == "__main__":
    main()
