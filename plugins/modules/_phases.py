# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_phases`. Its code is in module_utils/_site."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _phases
short_description: "Internal: plan or apply a list of phases in one run"
description:
  - Only for the roles and playbooks of this collection. It can change in any release.
  - Its action plugin takes the names of the phases as C(phases), and sets O(modules).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  modules:
    description: Run these modules in their order, until one fails. Each has a C(name) and C(options).
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Deploy secrets and services
  meshwork.swarm._phases:
    timeout: 60
"""

RETURN = r"""
outcomes:
  description: The result of each module that ran.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import argument_spec
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply import run_modules
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_inner import OuterModule as AnsibleModule


def main() -> None:
    """Run the module."""
    options = {**argument_spec(), "modules": {"type": "list", "elements": "dict", "default": []}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    # the options of other modules can contain secrets, which must not be in the result
    modules = module.params["modules"]
    module.params = {}
    run_reading(module, lambda outer: run_modules(modules, outer))


if __name__ == "__main__":
    main()
