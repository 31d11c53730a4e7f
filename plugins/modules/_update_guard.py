#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_update_guard`. Its code is in module_utils/_firewall."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _update_guard
short_description: "Internal: Update the guard before the Engine changes"
description:
  - For the role P(meshwork.swarm.maintenance#role). It changes nothing on a host without an enabled guard.
author:
  - The meshwork.swarm contributors (@meshwork)
"""

EXAMPLES = r"""
- name: Update the guard
  meshwork.swarm._update_guard:
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply_guard_setup import GuardUpdate


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec={}, supports_check_mode=True), GuardUpdate)


if __name__ == "__main__":
    main()
