#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_wait_for_tasks`. Its code is in module_utils/_diagnosis/repair."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _wait_for_tasks
short_description: "Internal: Wait until nodes and tasks are stable after repairs"
description:
  - Runs on a manager, for the role P(meshwork.swarm.mend#role). It returns after 90 seconds at the latest.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  removed:
    description: The IDs of the containers that repairs have removed.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Wait until nodes and tasks are stable
  meshwork.swarm._wait_for_tasks:
"""

RETURN = r"""
waiting:
  description: The nodes and tasks that are still not stable.
  returned: success
  type: list
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec, connect
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_tasks import wait_for_tasks


def main() -> None:
    """Run the module."""
    options = {**argument_spec(), "removed": {"type": "list", "elements": "str", "default": []}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    run_reading(module, lambda module: {"waiting": wait_for_tasks(connect(module.params), module.params["removed"])})


if __name__ == "__main__":
    main()
