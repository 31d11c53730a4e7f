# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a service gets a published port."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.port_change import forced, has_old_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._services.endpoints.taken_ports import with_taken_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.model import RequestedServices, Services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.planner.plan import plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.model import SERVICE

from .test_cutovers import HOST, MESH, TWO, swarm
from .test_taken_ports import HOSTS, NODES, judged

__all__ = ["swarm"]


def test_the_routing_mesh_takes_ssh_also_on_nodes_without_a_task():
    assert "SSH port of m1" in judged("22/tcp", placement={"constraints": ["node.role == worker"]})[0]


@pytest.mark.parametrize("mode", ["host", "ingress"])
def test_only_a_taken_port_in_host_mode_endangers_the_other_tasks_of_a_network(mode):
    node = replace(NODES[0], document={**NODES[0].document, "Description": {"Engine": {"EngineVersion": "29.7.2"}}})
    publish = [{"target_port": 80, "published_port": "80", "mode": mode}]
    web = {"name": "web", "image": "web:1", "state": "present", "publish": publish, "networks": [{"name": "back"}]}
    entries = parse_items(SERVICE, [web], "services")
    plan = plan_services(RequestedServices(entries), Services(nodes=(node,)), assumed=True)
    (problem,) = with_taken_ports(plan, entries, lambda: HOSTS).problems
    assert ("disconnects other tasks" in problem.reason) == (mode == "host")


def test_a_cutover_after_an_ordinary_update_needs_consent(swarm):
    swarm.deploy({"name": "api"}, MESH | TWO)
    result = swarm.deploy({"name": "api", "image": "web:2"}, HOST | TWO, allowed=False)
    assert "swarm_allow_interruption=true" in result["msg"]
    assert swarm.engine.done == []


def test_an_exchange_of_ports_is_refused_with_the_services_of_the_circle(swarm):
    def service(name, *ports):
        return {"name": name, "publish": [{"target_port": port, "published_port": port} for port in ports]}

    swarm.deploy(service("a", 81, 84), service("b", 82), service("c", 83))
    result = swarm.deploy(service("a", 82), service("b", 81), service("c", 84))
    assert "services a, b: they exchange published ports" in result["msg"]
    assert swarm.engine.done == []


def test_a_forced_update_counts_upward_since_docker_refuses_a_negative_count():
    assert forced({"TaskTemplate": {}})["TaskTemplate"]["ForceUpdate"] == 1


@pytest.mark.parametrize("previous", [79, 80, 81])
def test_a_skipped_task_has_old_ports_only_after_a_change_of_them(previous):
    def spec(port):
        return {"EndpointSpec": {"Ports": [{"Protocol": "tcp", "TargetPort": 80, "PublishedPort": port, "PublishMode": "host"}]}}

    assert has_old_ports({"Spec": spec(80), "PreviousSpec": spec(previous)}, {}, None) == (previous != 80)
