#!/usr/bin/python
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_wait`. Its code is in module_utils/_diagnosis/repair."""

from __future__ import annotations

DOCUMENTATION = r"""
module: _wait
short_description: "Internal: Wait until the swarm has recovered"
description:
  - For the roles that restart Docker, repair a host or demote a manager.
author:
  - The meshwork.swarm contributors (@meshwork)
extends_documentation_fragment:
  - meshwork.swarm.engine
  - meshwork.swarm.engine.reading
options:
  step:
    description:
      - Wait until the only manager is in the V(gossip), until nodes and V(tasks) are stable, or until this demoted host is a V(worker).
      - The last two take at most 90 seconds.
    type: str
    required: true
    choices: [gossip, tasks, worker]
  removed:
    description: The IDs of the containers that repairs have removed.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Wait until the only manager is in the gossip
  meshwork.swarm._wait:
    step: gossip
"""

RETURN = r"""
addresses:
  description: The nodes that the manager must call, because none of them has called it.
  returned: for V(gossip)
  type: list
waiting:
  description: The nodes and tasks that are still not stable.
  returned: for V(tasks)
  type: list
membership:
  description: The membership of the host, as M(meshwork.swarm.cluster_info) returns it.
  returned: for V(worker)
  type: dict
is_worker:
  description: Whether the host has become a worker in time.
  returned: for V(worker)
  type: bool
"""

from collections.abc import Mapping
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.apply_module import AnsibleModule, run_reading
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import SOCKET, argument_spec, connect
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import show_membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.read import wait_for_worker
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_gossip import nodes_to_call
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_tasks import wait_for_tasks


def _run_step(module: AnsibleModule) -> Mapping[str, Any]:
    params = module.params
    if params["step"] == "tasks":
        return {"waiting": wait_for_tasks(connect(params), params["removed"])}
    if params["step"] == "worker":
        found = wait_for_worker(connect(params))
        return {"membership": show_membership(found), "is_worker": found.live_worker}
    # a repair can make only the default Engine call other nodes
    return {"addresses": nodes_to_call(connect(params)) if params["docker_host"] == SOCKET else []}


def main() -> None:
    """Run the module."""
    options = {
        **argument_spec(),
        "step": {"type": "str", "required": True, "choices": ["gossip", "tasks", "worker"]},
        "removed": {"type": "list", "elements": "str", "default": []},
    }
    run_reading(AnsibleModule(argument_spec=options, supports_check_mode=True), _run_step)


if __name__ == "__main__":
    main()
