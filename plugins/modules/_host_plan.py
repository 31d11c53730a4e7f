#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_host_plan`. Its code is in module_utils/_site."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _host_plan
short_description: "Internal: Plan all changes of one host in one run"
description:
  - Plans what the roles of the playbook C(site) would change on a host, and changes nothing. On the manager of the run, it also plans the
    changes of the swarm.
  - The action plugin of this module takes the options from the roles. So tasks do not set any.
  - The action plugin C(_site_plan) combines the plans of all hosts.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine.reading
options:
  plans:
    description:
      - The modules to plan, each with its C(name), its C(module) and its C(options). The action plugin sets this option.
    type: list
    elements: dict
    default: []
  test_packets:
    description: Run M(meshwork.swarm._preflight_host) with these options first. The action plugin sets this option.
    type: dict
"""

EXAMPLES = r"""
- name: Plan the changes of each host
  meshwork.swarm._host_plan:
  register: site_host_plan
"""

RETURN = r"""
plans:
  description: The plan of each module by name, with its C(steps), C(problems), C(warnings), C(pending) changes and C(results).
  returned: always
  type: dict
mistakes:
  description: The mistakes in the variables of this host, each with its file and line. Everything else is planned without them.
  returned: always
  type: list
  elements: str
roles:
  description: The roles that C(--tags) and C(--skip-tags) select.
  returned: always
  type: list
  elements: str
manager:
  description: The manager on which the run changes the swarm. Empty if there is none.
  returned: always
  type: str
membership:
  description: The requested addresses and role of this host, and what M(meshwork.swarm.cluster_info) has returned about it.
  returned: always
  type: dict
demoted_last:
  description: Whether this host is the manager of the run, and another manager demotes it after all other changes.
  returned: always
  type: bool
local_networks:
  description: The current and the requested local networks of this host, for the comparison of all hosts. Null if they were not read.
  returned: always
  type: dict
"""

from typing import cast

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_host_plan import serve_host_plan
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import plan_options
from ansible_collections.meshwork.swarm.plugins.module_utils._site.model import DeployRequest


def main() -> None:
    """Run the module."""
    # The options of other modules can contain secrets, which must not be in the journal.
    module = AnsibleModule(argument_spec={**plan_options(), "test_packets": {"type": "dict"}}, supports_check_mode=True, no_log=True)
    params = cast(DeployRequest, module.params)
    module.params = {}
    run_reading(module, lambda _module: serve_host_plan(params))


if __name__ == "__main__":
    main()
