#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_open_ports`. Its code is in module_utils/_firewall."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _open_ports
short_description: "Internal: Open TCP ports of a host in firewalld or ufw"
description:
  - Opens TCP ports of programs on the host itself, such as a proxy, for all clients, now and at boot.
  - Closes ports that an earlier run of this module has opened and that are no longer in O(ports). Other rules stay as they are.
  - With firewalld, the rules are rich rules with the priority -1414. They need no reload. With ufw, the rules have the comment
    C(meshwork.swarm open_ports).
  - If neither firewalld nor ufw is active, the module changes nothing.
  - These rules do not apply to ports that Docker publishes. Use M(meshwork.swarm.firewall) for them.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    description: Returns the changes that a real run would make, and changes nothing.
    support: full
  diff_mode:
    description: Shows the steps, and the ports before and after them.
    support: full
  idempotent:
    description: A second run changes nothing.
    support: full
options:
  ports:
    description:
      - The TCP ports to open. An empty list closes all ports that this module has opened.
    type: list
    elements: int
    required: true
  zone:
    description:
      - The zone of firewalld. If it is not set, the default zone.
    type: str
"""

EXAMPLES = r"""
- name: Open the ports of a web server
  meshwork.swarm._open_ports:
    ports: [80, 443]

- name: Close the ports
  meshwork.swarm._open_ports:
    ports: []
"""

RETURN = r"""
firewall:
  description: The active firewall, V(firewalld) or V(ufw); empty if neither is active.
  type: str
  returned: success
  sample: firewalld
steps:
  description: The applied steps, or in check mode the planned ones, with the keys of RV(meshwork.swarm.services#module:steps).
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_open_ports import OpenPortsWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.open_ports import OPTIONS, parse_open_ports


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=OPTIONS, supports_check_mode=True)
    run(module, lambda module: OpenPortsWork(parse_open_ports(module.params), Host()))


if __name__ == "__main__":
    main()
