#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_engine_documents`. Its code is in module_utils/_operations/swarm/read_documents.py."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _engine_documents
short_description: "Internal: Read all objects of an Engine and of its swarm"
description:
  - For the playbook C(adopt). The module changes nothing, and needs no Python library.
  - The result contains the values of environment variables. Run the task with C(no_log).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
"""

EXAMPLES = r"""
- name: Read the Engine
  meshwork.swarm._engine_documents:
  become: true
  no_log: true
  register: result
"""

RETURN = r"""
documents:
  description: The answers of the Engine, compressed, in base64.
  returned: success
  type: str
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import read_packed


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    run_reading(module, lambda module: read_packed(module.params))


if __name__ == "__main__":
    main()
