# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When the rules of an earlier backend go, and when the list of the peers is complete."""

import json

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Plan, Step
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import members
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.plan import DIRECT_RULES, Observed, replace_previous


def plan_of(backend, actions):
    return Plan(Observed(backend), Observed(backend), tuple(Step(action, "firewall", action, None) for action in actions))


@pytest.mark.parametrize(
    "order",
    [["remove", "reload"], [DIRECT_RULES, "remove"], ["write", "reload", DIRECT_RULES, "remove"], ["write", "remove", "reload"]],
)
def test_old_limits_stay_until_the_direct_rules_replace_them(order):
    planned = plan_of("firewalld", [action for action in order if action != "remove"])
    steps = replace_previous([plan_of("iptables", ["remove"])], planned).steps
    assert [step.action for step in steps] == order


@pytest.mark.parametrize("state", ["inactive", "active", "pending"])
def test_without_a_manager_the_peers_are_known_only_if_no_host_is_in_a_swarm(state):
    # as it arrives from a host
    report = json.loads(json.dumps({"membership": {"state": state}}))
    assert members([{"inventory_hostname": "node1", "live_manager_info": report}]).complete == (state == "inactive")
