#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wiring of the module trace_probe."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _trace_probe
short_description: "Internal: Test the paths of a trace with real connections"
description:
  - Opens TCP connections from network namespaces of this host, and reads how many packets interfaces and IPsec states have processed.
  - The role P(meshwork.swarm.trace#role) runs it with the plan that M(meshwork.swarm._trace) returns. The connections send no data.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  counters:
    description: The names of the counters, such as V(1-uhj1cr36ze/vxlan0/sent) or V(ipsec/0x7d1ca1b8).
    type: list
    elements: str
    default: []
  requests:
    description: The connections to open before the counters are read.
    type: list
    elements: dict
    default: []
notes:
  - The module must run as root.
requirements:
  - Python 3.9 or newer on the host
"""

EXAMPLES = r"""
- name: Test the paths from this host
  meshwork.swarm._trace_probe:
    counters: "{{ trace_plan.probe[inventory_hostname].counters }}"
    requests: "{{ trace_plan.probe[inventory_hostname].requests }}"
"""

RETURN = r"""
answers:
  description: The requests, each with the number of C(answered) connections, and the number of each of its C(errors).
  returned: success
  type: list
  elements: dict
counters:
  description: The number of packets by the name of the counter.
  returned: success
  type: dict
  sample: {"1-uhj1cr36ze/vxlan0/sent": 1234}
"""


from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.trace.read_counters import read_counters
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.trace.send_requests import send_requests


def main() -> None:
    """Run the module."""
    arguments = {
        name: {"type": "list", "elements": elements, "default": []} for name, elements in (("counters", "str"), ("requests", "dict"))
    }
    module = AnsibleModule(argument_spec=arguments, supports_check_mode=True)
    run_reading(
        module,
        lambda module: {"answers": send_requests(module.params["requests"]), "counters": read_counters(module.params["counters"])},
    )


if __name__ == "__main__":
    main()
