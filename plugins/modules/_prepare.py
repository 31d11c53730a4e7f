#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The modules `host` and `firewall` in one run. The module `_deploy` has none of their code, so that a deploy sends less."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _prepare
short_description: "Internal: configure the kernel and the firewall of a host in one run"
description:
  - Only for the playbooks of this collection. It can change in any release.
author:
  - The meshwork.swarm contributors (@meshwork)
attributes:
  check_mode:
    support: full
    description: Each module returns its plan.
  diff_mode:
    support: none
    description: The plan of the playbook has shown the differences.
  idempotent:
    support: full
    description: Each module changes only what differs.
options:
  modules:
    description: Run these modules in their order. Each has a C(name) and C(options).
    type: list
    elements: dict
    required: true
"""

EXAMPLES = r"""
- name: Configure the kernel
  meshwork.swarm._prepare:
    modules:
      - name: host
        options: {}
"""

RETURN = r"""
outcomes:
  description: The result of each module that ran.
  returned: always
  type: list
  elements: dict
"""

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_host import prepare_host, prepare_options
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_inner import OuterModule as AnsibleModule


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=prepare_options(), supports_check_mode=True)
    run_reading(module, lambda outer: prepare_host(outer.params["modules"], outer))


if __name__ == "__main__":
    main()
