#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""All that a deploy does on its manager.

Ansible parses the source of each module once in a run, and the host compiles it each time. So a deploy has one module, and few runs.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: _deploy
short_description: "Internal: read a manager, plan and apply a deploy, and release its locks"
description:
  - Only for the playbooks of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  read:
    description: Return what M(meshwork.swarm.cluster_info) returns for these options, in place of the plans.
    type: dict
  baseline:
    description: The ports and checks to test after the plans.
    type: dict
  modules:
    description: Run these modules in their order, in place of the plans. Each has a C(name) and C(options).
    type: list
    elements: dict
    default: []
  unlock:
    description: Release the locks of this deploy, in place of the plans, or after all O(modules) have succeeded.
    type: bool
  plans:
    description: As for M(meshwork.swarm._host_plan), but only images, volumes, networks, secrets, configs, services and timers of jobs.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Plan the deploy
  meshwork.swarm._deploy:
"""

RETURN = r"""
plans:
  description: The plan of each entry by name.
  returned: for O(plans), unless the deploy must wait for another run
  type: dict
outcomes:
  description: The result of each module that ran.
  returned: for O(modules)
  type: list
  elements: dict
"""

from typing import cast

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply import deploy_options, serve_deploy
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_inner import OuterModule as AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._site.model import DeployRequest


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=deploy_options(), supports_check_mode=True)
    # the options of other modules can contain secrets, which must not be in the result
    params = cast(DeployRequest, module.params)
    module.params = {}
    run_reading(module, lambda outer: serve_deploy(params, outer))


if __name__ == "__main__":
    main()
