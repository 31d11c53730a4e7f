#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_unrepaired`. Its code is in module_utils/_operations/maintenance."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _unrepaired
short_description: "Internal: Note the faults that a restart of Docker has not repaired"
description:
  - A role calls it before and after a restart. No later run restarts the same process of Docker for these faults.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  role:
    description: The role that restarts Docker.
    type: str
    choices: [firewall, cluster, mend]
    required: true
  before:
    description: The RV(state) before the restart. Without it, or if Docker has not restarted, the module only reads.
    type: dict
  faults:
    description: The faults that are left. For O(role=firewall), the module reads them.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Read which process of Docker runs
  meshwork.swarm._unrepaired:
    role: firewall
"""

RETURN = r"""
state:
  description: The ID of the process, and its faults by role.
  returned: success
  type: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.apply_unrepaired import OPTIONS, note_unrepaired


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=OPTIONS, supports_check_mode=True)
    run_reading(module, lambda _module: note_unrepaired(Host(), module.params, module.check_mode))


if __name__ == "__main__":
    main()
