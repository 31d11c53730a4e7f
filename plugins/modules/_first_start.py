#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_first_start`. Its code is in module_utils/_volume_transfer/apply_first_start.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _first_start
short_description: "Internal: Start the services that have awaited their restore"
version_added: 1.4.0
description:
  - Internal, for the role P(meshwork.swarm.volume_backups#role).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.changing
options:
  backups:
    description: The service of each backup with C(restore_on_create).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Start the services that have awaited their restore
  meshwork.swarm._first_start:
    backups: {db: shop_db}
"""

RETURN = r"""
due:
  description: The backups whose service has not started yet.
  returned: success
  type: list
  elements: str
steps:
  description: The applied steps in their order.
  returned: for a change
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._core.reconcile import AnsibleModule, run
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.apply_first_start import FirstStartWork, options


def main() -> None:
    """Run the module."""
    run(AnsibleModule(argument_spec=options(), supports_check_mode=True), FirstStartWork)


if __name__ == "__main__":
    main()
