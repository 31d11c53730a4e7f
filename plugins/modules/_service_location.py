#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_service_location`. Its code is in module_utils/_volume_transfer/read_location.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _service_location
short_description: "Internal: Find the node with the data of a service"
version_added: 1.4.0
description:
  - Internal, for the roles P(meshwork.swarm.move_volume#role) and P(meshwork.swarm.restore_volume#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
options:
  request:
    description: The record C(LocationRequest), as an earlier task has returned it.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Find the node with the data of a service
  meshwork.swarm._service_location:
    request: "{{ move_volume_request.location }}"
"""

RETURN = r"""
location:
  description: The record C(Location).
  returned: success
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.read_location import options, read_location


def main() -> None:
    """Run the module."""
    run_reading(AnsibleModule(argument_spec=options(), supports_check_mode=True), read_location)


if __name__ == "__main__":
    main()
