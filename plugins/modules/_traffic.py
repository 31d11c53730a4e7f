#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_traffic`. Its code is in module_utils/_diagnosis."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _traffic
short_description: "Internal: Test the traffic between this host and others"
description:
  - For the roles that change the members or a network, and for the diagnosis. It must run as root.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  step:
    description:
      - V(paths) returns in C(closed) those O(paths) from O(address) that a firewall blocks.
      - V(start), V(ping) and V(remove) test O(network) with a temporary container, and V(discard) removes this network.
        V(ping) returns in C(silent) the O(addresses) that did not answer.
      - V(count) sends the test packets of O(plan) for ten seconds, and returns in C(packets) how many leave and arrive.
      - V(trace) opens the connections in O(requests), and returns their C(answers) and the values of the O(counters).
    type: str
    required: true
    choices: [paths, start, ping, remove, discard, count, trace]
  address:
    description: The address of this host.
    type: str
  paths:
    description: Each has the address of a C(peer), and a C(port) such as V(2377/tcp). For V(esp), the module reads the rules of this host.
    type: list
    elements: dict
    default: []
  network:
    description: The name of an overlay network.
    type: str
  addresses:
    description: The addresses of all containers of the test.
    type: list
    elements: str
    default: []
  wait_timeout:
    description: How many seconds the start of the container or the removal of the network can take.
    type: int
    default: 120
  plan:
    description: The addresses, and what to send to them, from M(meshwork.swarm._diagnosis).
    type: dict
  requests:
    description: The connections to open. They send no data.
    type: list
    elements: dict
    default: []
  counters:
    description: The names of the counters, such as V(1-uhj1cr36ze/vxlan0/sent) or V(ipsec/0x7d1ca1b8).
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Test the port of a future manager
  meshwork.swarm._traffic:
    step: paths
    address: 192.0.2.11
    paths:
      - {peer: 192.0.2.13, port: 2377/tcp}
"""

RETURN = r"""
closed:
  description: The paths that are closed. O(step) names the results of the other steps.
  returned: for V(paths)
  type: list
"""

from collections.abc import Mapping
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_counted import count_packets
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.apply_overlay import serve_test
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.send_connections import closed_paths
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.trace.read_counters import read_counters
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.trace.send_requests import send_requests


def _run_step(module: AnsibleModule) -> Mapping[str, Any]:
    params = module.params
    if params["step"] == "paths":
        return closed_paths(params)
    if params["step"] == "count":
        return {"packets": count_packets(params["plan"])}
    if params["step"] == "trace":
        return {"answers": send_requests(params["requests"]), "counters": read_counters(params["counters"])}
    return {} if module.check_mode else serve_test(params)


def main() -> None:
    """Run the module."""
    options = {
        **argument_spec(),
        "step": {"type": "str", "required": True, "choices": ["paths", "start", "ping", "remove", "discard", "count", "trace"]},
        **{name: {"type": "str"} for name in ("address", "network")},
        **{name: {"type": "list", "elements": "dict", "default": []} for name in ("paths", "requests")},
        **{name: {"type": "list", "elements": "str", "default": []} for name in ("addresses", "counters")},
        "wait_timeout": {"type": "int", "default": 120},
        "plan": {"type": "dict"},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), _run_step)


if __name__ == "__main__":
    main()
