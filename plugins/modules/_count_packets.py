#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later


"""The module `_count_packets`. Its code is in module_utils/_diagnosis/evidence."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _count_packets
short_description: "Internal: Count the packets between nodes that do not reach each other"
description:
  - Sends test packets for ten seconds, and counts those that leave and arrive. The role P(meshwork.swarm.doctor#role) runs it on both ends.
  - The module changes nothing, and must run as root.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  plan:
    description: The addresses, and what to send to them, from M(meshwork.swarm._diagnosis).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Count the packets between the nodes
  meshwork.swarm._count_packets:
    plan: "{{ doctor_diagnosis._count[inventory_hostname] }}"
"""

RETURN = r"""
packets:
  description: The numbers of packets. It has nothing of their contents.
  returned: success
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_counted import count_packets


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"plan": {"type": "dict", "required": True}}, supports_check_mode=True)
    run_reading(module, lambda module: {"packets": count_packets(module.params["plan"])})


if __name__ == "__main__":
    main()
