# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_batch`. Its code is in module_utils/_site."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _batch
short_description: "Internal: apply neighboring phases of the role site in one run"
description:
  - Only for the role C(site). It can change in any release.
  - Its action plugin takes the name of a batch as C(what), and sets O(modules).
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  modules:
    description: Run these modules in their order, until one fails. Each has a C(name) and C(options).
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Configure the hosts
  meshwork.swarm._batch:
"""

RETURN = r"""
outcomes:
  description: The result of each module that ran.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_batch import run_batch
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_inner import OuterModule as AnsibleModule


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec={"modules": {"type": "list", "elements": "dict", "default": []}}, supports_check_mode=True)
    # the options of other modules can contain secrets, which must not be in the result
    modules = module.params["modules"]
    module.params = {}
    run_reading(module, lambda outer: run_batch(modules, outer))


if __name__ == "__main__":
    main()
