# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services are planned on the nodes and networks that the earlier phases of the run will leave."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.node_names import Identity
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.read_inventory import HOSTS

from .test_read import engine, entry, plan

__all__ = ["engine", "plan"]


@pytest.mark.parametrize(
    ("hostname", "constraint", "is_met"),
    [
        ("", "node.hostname == node2", True),
        ("node2", "node.hostname == node2", True),
        ("vm-17", "node.hostname == vm-17", True),
        ("vm-17", "node.hostname == node2", False),
        ("node2", "node.platform.os == linux", True),
    ],
)
def test_a_host_that_joins_in_this_run_can_meet_a_constraint(engine, plan, monkeypatch, hostname, constraint, is_met):
    monkeypatch.setitem(HOSTS, "node2", Identity("", hostname, "10.0.0.12"))
    web = {"name": "web", "image": "x", "placement": {"constraints": [constraint, "node.role == worker"]}}
    planned = plan(engine, entry("nodes", nodes=[{"id": "", "name": "node2"}]), entry("services", services=[web]))["services"]
    assert planned["problems"] == []
    assert ["The hostnames are node1, vm-17." in text for text in planned["warnings"]] == ([] if is_met else [True])


@pytest.mark.parametrize("module", ["networks", "ingress_network"])
def test_one_run_can_enlarge_a_network_and_add_tasks(engine, plan, run_module, module):
    def options(subnet):
        subnets = {"subnets": [{"subnet": subnet}]}
        return {"networks": [{"name": "tiny", "replace": "rolling", **subnets}]} if module == "networks" else subnets

    assert run_module(module, engine, options("10.20.3.0/29"))["changed"]
    uses = {"networks": [{"name": "tiny"}]} if module == "networks" else {"publish": [{"target_port": 80}]}
    services = entry("services", services=[{"name": "web", "image": "x", "replicas": 9, **uses}])
    assert "would never start" in plan(engine, services)["services"]["problems"][0]
    planned = plan(engine, entry(module, **options("10.20.3.0/24")), services)["services"]
    assert (planned["problems"], planned["warnings"]) == ([], [])


def test_the_plan_knows_the_subnets_of_a_network_that_the_run_creates(engine, plan):
    def planned(replicas, *subnets):
        networks = entry("networks", networks=[{"name": "new", "subnets": [{"subnet": subnet} for subnet in subnets]}])
        web = {"name": "web", "image": "x", "replicas": replicas, "networks": [{"name": "new"}]}
        return plan(engine, networks, entry("services", services=[web], planned={"networks": ["new"]}))["services"]

    assert "would never start" in planned(9, "10.20.3.0/29")["problems"][0]
    assert "it has several subnets" in planned(1, "10.20.3.0/26", "10.20.3.128/26")["warnings"][0]
