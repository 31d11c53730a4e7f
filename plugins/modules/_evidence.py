#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_evidence`. Its code is in module_utils/_diagnosis/evidence."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _evidence
short_description: "Internal: Read everything that a diagnosis needs from one host"
description:
  - Reads the Engine, the network namespaces of Docker, VXLAN, IPVS, iptables, IPsec, kernel parameters and known errors in the journal.
  - It also sends a few packets to the other nodes (TCP connections to 7946 and 2377, pings over each overlay network, and one ESP packet).
  - It connects to the published TCP ports of this node and of two other ones, and sends no data.
  - It asks the DNS server of the Engine for the tasks of each service, and each nameserver of the host for C(localhost).
  - The module changes nothing. It also works if the Engine is stopped.
  - The playbook C(doctor) runs it on all hosts, and the role P(meshwork.swarm.doctor#role) compares the results.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  peers:
    description:
      - The addresses of the other hosts. Names are ignored. The module also uses the addresses of the nodes that the Engine knows.
      - With more than 64 nodes, each one tests the next 64 in the order of their addresses.
    type: list
    elements: str
    default: []
  reference_clock:
    description:
      - The current time of another clock in seconds since 1970, such as C({{ now().timestamp() }}) for the controller. With it, the clocks
        of several hosts can be compared.
    type: float
notes:
  - The module must run as root.
"""

EXAMPLES = r"""
- name: Read the evidence of this host
  meshwork.swarm._evidence:
    reference_clock: "{{ now().timestamp() }}"
  become: true
  register: result
"""

RETURN = r"""
evidence:
  description:
    - The state of the host. The document is for the checks of the doctor, and its keys can change in any release.
    - It contains no secrets. Possible credentials in errors are hidden.
  returned: success
  type: dict
"""


from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read import read_evidence


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            **argument_spec(),
            "peers": {"type": "list", "elements": "str", "default": []},
            "reference_clock": {"type": "float"},
        },
        supports_check_mode=True,
    )
    run_reading(module, lambda module: {"evidence": read_evidence(module.params)})


if __name__ == "__main__":
    main()
