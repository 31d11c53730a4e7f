#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_edge_reload`. Its code is in module_utils/_hosts/haproxy."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _edge_reload
short_description: "Internal: Replace backends of HAProxy, and reload it"
description:
  - For the role P(meshwork.swarm.edge#role). It reloads HAProxy only if it runs with another configuration than that of its file.
author:
  - The meshwork.swarm contributors (@meshwork)
options:
  update:
    description: The new C(backends), the C(swarm) and the C(addresses) that they are for, and the C(digest) of the file to change.
    type: dict
  seconds:
    description: How long the reload can take.
    type: int
    default: 30
"""

EXAMPLES = r"""
- name: Reload HAProxy if its configuration has changed
  meshwork.swarm._edge_reload:
    seconds: 30
"""

RETURN = r"""
steps:
  description: The applied steps in their order. In check mode, the planned steps.
  returned: always
  type: list
  elements: dict
is_overtaken:
  description: Whether the module has failed because another run changed the file first.
  returned: always
  type: bool
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.haproxy.apply_reload import ReloadWork


def main() -> None:
    """Run the module."""
    options = {"update": {"type": "dict"}, "seconds": {"type": "int", "default": 30}}
    run(AnsibleModule(argument_spec=options, supports_check_mode=True), ReloadWork)


if __name__ == "__main__":
    main()
