# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network whose tasks all run, and use its last address. One of its services has a constraint, as each pinned database does."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.scheduling import SchedulingEngine

from .test_full_network import ALLOWED, LARGER
from .test_recreate_plan import network, running


def full_swarm(run_module, constraints):
    """14 addresses: the gateway, two virtual IPs, eight tasks and three nodes."""
    engine = SchedulingEngine.with_three_nodes()
    run_module("networks", engine, {"networks": [{"name": "tiny", "subnets": [{"subnet": "10.20.3.0/28"}]}]})
    for name, count, placement in (("web", 7, []), ("db", 1, constraints)):
        template = {"ContainerSpec": {"Image": "app:1"}, "Networks": [{"Target": "tiny"}], "Placement": {"Constraints": placement}}
        spec = {"Name": name, "Labels": {}, "Mode": {"Replicated": {"Replicas": count}}, "TaskTemplate": template}
        engine.do(Call("POST", "/services/create", body=spec))
    swarm = running(engine).managed()
    # Docker spreads the tasks of web
    for task, node in zip(swarm.tasks, swarm.nodes, strict=False):
        task["NodeID"] = node
    return engine


each_placement = pytest.mark.parametrize("constraints", [[], ["node.role == manager"]], ids=["without", "with a constraint"])


@each_placement
def test_without_consent_the_plan_refuses(run_module, constraints):
    engine = full_swarm(run_module, constraints)
    result = run_module("networks", engine, LARGER, check=True)
    assert "docker service scale" in result.get("msg", ""), [step["description"] for step in result["steps"]]


@each_placement
def test_with_consent_no_new_task_needs_an_address_of_the_full_network(run_module, constraints):
    engine = full_swarm(run_module, constraints)
    old = network(engine, "tiny")["Id"]
    run_module("networks", engine, ALLOWED)
    updates = [call.body for call in engine.done if call.path.startswith("/services/")]
    assert updates
    assert [(spec["Name"], spec["UpdateConfig"]["Order"]) for spec in updates if old in str(spec)] == []


def test_nodes_count_although_a_new_constraint_excludes_them(run_module):
    """The tasks still have their addresses there."""
    engine = full_swarm(run_module, ["node.role == manager"])
    web = next(service for service in engine.managed().services.values() if service["Spec"]["Name"] == "web")
    web["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = ["node.hostname == node1"]
    assert "docker service scale" in run_module("networks", engine, LARGER, check=True).get("msg", "")


@pytest.mark.parametrize(("constraints", "fits"), [([], False), (["node.hostname == node1"], True)], ids=["spread", "on one node"])
def test_a_deploy_counts_the_nodes_of_each_service(run_module, constraints, fits):
    """14 addresses: the gateway, two virtual IPs, nine tasks, and one node or three."""
    engine = SchedulingEngine.with_three_nodes()
    run_module("networks", engine, {"networks": [{"name": "tiny", "subnets": [{"subnet": "10.20.3.0/28"}]}]})
    common = {"image": "app:1", "networks": [{"name": "tiny"}]}
    web = {**common, "name": "web", "replicas": 8, "placement": {"constraints": constraints}}
    database = {**common, "name": "db", "placement": {"constraints": ["node.hostname == node1"]}}
    result = run_module("services", engine, {"services": [web, database]}, check=True)
    assert ("some tasks would never start" not in result.get("msg", "")) == fits, result
    assert bool(result.get("failed")) != fits
