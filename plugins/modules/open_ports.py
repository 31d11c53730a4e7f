#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `open_ports`. Its code is in module_utils/_firewall."""

from __future__ import annotations

DOCUMENTATION = r"""
module: open_ports
short_description: "Internal: Open TCP ports of a host in firewalld or ufw"
version_added: 1.0.0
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
  _run:
    description:
      - The action plugin of this module sets it; tasks do not. The locks of the host and of the swarm name this run of Ansible.
    type: dict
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
seealso:
  - module: meshwork.swarm.firewall
"""

EXAMPLES = r"""
- name: Open the ports of a web server
  meshwork.swarm.open_ports:
    ports: [80, 443]

- name: Close the ports
  meshwork.swarm.open_ports:
    ports: []
"""

RETURN = r"""
firewall:
  description: The active firewall, V(firewalld) or V(ufw); empty if neither is active.
  type: str
  returned: success
  sample: firewalld
steps:
  description: The changes in their order; in check mode those that a real run would make.
  type: list
  elements: dict
  returned: always
  contains:
    action:
      description: The kind of step.
      type: str
      sample: ports
    item:
      description: The firewall.
      type: str
      sample: firewalld
    description:
      description: The step as a sentence.
      type: str
      sample: "runtime, zone public: open 80/tcp and 443/tcp"
    call:
      description: The commands of the step.
      type: str
      sample: ufw allow 80/tcp comment 'meshwork.swarm open_ports'
    impact:
      description: What the step interrupts.
      type: str
      sample: ""
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_open_ports import OpenPortsWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.open_ports import OPTIONS, parse_open_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._system.host import Host


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=OPTIONS, supports_check_mode=True)
    run(module, lambda module: OpenPortsWork(parse_open_ports(module.params), Host()))


if __name__ == "__main__":
    main()
