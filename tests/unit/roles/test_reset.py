# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role reset removes all services, also those of stacks."""

from __future__ import annotations

from ansible.parsing.dataloader import DataLoader
from ansible_collections.meshwork.swarm.plugins.module_utils._core.stack import stack_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils.role_options import RoleOptions


def test_services_of_stacks_are_removed_with_the_name_of_their_stack() -> None:
    stacks = {"shop_web": stack_of({"Spec": {"Labels": {"com.docker.stack.namespace": "shop"}}}), "api": stack_of({"Spec": {}})}
    info = {"services": [{"name": name, "stack": stack} for name, stack in stacks.items()]}
    variables = {"live_manager_host": "one", "hostvars": {"one": {"live_manager_info": info}}}
    services = RoleOptions(DataLoader(), variables).module("reset", "remove_services", "services")["services"]
    assert services == [{"name": "shop_web", "stack": "shop", "state": "absent"}, {"name": "api", "stack": "", "state": "absent"}]
