#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_preflight_host`. Its code is in module_utils/_diagnosis/preflight."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _preflight_host
short_description: "Internal: Read what a host has before it joins a swarm, and send test packets to the other hosts"
description:
  - Reads the kernel, the addresses, the clock and the installed Docker of this host. Docker can be missing.
  - Sends packets to the ports of the swarm on each other host, and captures their packets. It listens on no port.
  - It must run on all hosts at the same time. With more hosts than forks, use C(async) and C(poll=0).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  own:
    description: The name of this host in O(peers).
    type: str
    required: true
  peers:
    description: All hosts of the swarm, with their addresses.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The name in the inventory.
        type: str
        required: true
      address:
        description: The address for the management of the swarm, and for the communication between the nodes.
        type: str
        required: true
      data_path:
        description: The address for the traffic of containers.
        type: str
        required: true
      manager:
        description: Whether the host is a manager, or becomes one.
        type: bool
        required: true
      member:
        description: Whether the host is already in a swarm.
        type: bool
        required: true
  data_path_port:
    description: The UDP port of the overlay networks.
    type: int
    default: 4789
  encrypted:
    description: Whether the swarm has encrypted networks, which need IPsec.
    type: bool
    default: false
  seconds:
    description: How long the module waits for a host that sends nothing.
    type: int
    default: 60
  reference_clock:
    description: The current time of another clock in seconds since 1970, such as C({{ now().timestamp() }}) for the controller.
    type: float
notes:
  - The module must run as root.
"""

EXAMPLES = r"""
- name: Read this host, and send test packets to the others
  meshwork.swarm._preflight_host:
    own: "{{ inventory_hostname }}"
    peers: "{{ peers }}"
    reference_clock: "{{ now().timestamp() }}"
"""

RETURN = r"""
facts:
  description: What the checks of the playbook C(preflight) compare. Its keys can change in any release.
  returned: success
  type: dict
"""


from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.send_host_test import examine_host, options


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), examine_host)


if __name__ == "__main__":
    main()
