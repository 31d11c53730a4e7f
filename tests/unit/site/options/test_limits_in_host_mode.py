# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A port in host mode opens only where a task runs."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import parse_published
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.limits import down_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.services_role.ports import ports_of

from .test_limits import DOWN, HAS, LACKS, LIMIT, NODES, ONE_DOWN, run_with, verdict

PORT = {"published_port": 9000, "target_port": 80, "mode": "host"}
ADMIN = {"name": "admin", "image": "admin:1", "publish": [PORT], "placement": {"constraints": ["node.role == manager"]}}


def test_a_worker_that_is_down_does_not_stop_a_port_of_the_managers() -> None:
    assert verdict(ONE_DOWN, [DOWN, HAS], swarm_services=[ADMIN])["problems"] == []


def placed(constraint: str) -> dict[str, object]:
    return {**ADMIN, "placement": {"constraints": [constraint]}}


@pytest.mark.parametrize(
    ("services", "variables", "is_refused"),
    [
        ([placed("Node.Hostname!=w1")], {}, False),
        ([placed("node.labels.admin == yes")], {}, False),
        ([placed("node.labels.admin == yes")], {"swarm_labels": {"admin": "yes"}}, True),
        ([placed("engine.labels.admin == yes")], {}, True),
        ([placed("node.role == worker")], {}, True),
        ([ADMIN], {"nodes_role": "manager"}, True),
        ([{**ADMIN, "publish": [{**PORT, "mode": "ingress"}]}], {}, True),
        ([ADMIN, {**placed("node.role == worker"), "name": "other"}], {}, True),
    ],
)
def test_a_role_and_a_module_refuse_only_a_port_that_can_open_on_the_node(services, variables, is_refused) -> None:
    found = verdict(ONE_DOWN, [DOWN, HAS], swarm_services=services, **variables)
    assert (bool(found["problems"]), bool(found["warnings"])) == (is_refused, not is_refused)
    ports = list(ports_of(services).values())
    assert bool(down_problems(run_with(ONE_DOWN, variables), ONE_DOWN, parse_published([LIMIT]), ports, services)) == is_refused


@pytest.mark.parametrize(("role", "is_refused"), [("worker", False), ("manager", True)])
def test_the_same_holds_for_a_node_that_the_inventory_lacks(role, is_refused) -> None:
    extra = {**NODES[1], "id": "n3", "hostname": "extra", "address": "10.0.0.3", "role": role}
    assert bool(verdict({"nodes": [*NODES, extra]}, [LACKS, LACKS], swarm_services=[ADMIN])["problems"]) == is_refused
