#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_status`. Its code is in module_utils/_diagnosis/evidence/read_status.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _status
short_description: "Internal: Read the nodes, services and backups for the playbook status"
description:
  - For the playbook C(status). The module needs no Python library.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    support: full
    description: Only reads.
  diff_mode:
    support: none
    description: Changes nothing.
options:
  docker_host:
    description: The socket of the Engine.
    type: str
    default: unix:///var/run/docker.sock
  timeout:
    description: How many seconds the module waits for the Engine.
    type: int
    default: 20
  builds:
    description: Ask the registries about the builds of these services, and read nothing else.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Read the status
  meshwork.swarm._status:
  register: result
"""

RETURN = r"""
status:
  description: The backups of this host, and on a manager the nodes and services.
  returned: without O(builds)
  type: dict
builds:
  description: The services that do not have the newest build of their tag, or whose registry does not say.
  returned: with O(builds)
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_status import options, read_status


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), read_status)


if __name__ == "__main__":
    main()
