# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks with a network or IPAM plugin."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.model import changes_of, read_network
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_plans
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import site_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.networks_role.addresses import host_addresses
from fakes.engine import FakeEngine
from fakes.site import report, run_of

PLUGIN = "acme/net:latest"
NETWORK = {"name": "a", "ipam_driver": PLUGIN}


@pytest.fixture
def swarm(run_module, monkeypatch):
    def build(*with_plugin):
        manager = FakeEngine()
        run_module("cluster", manager, {})
        join = {"remote_addrs": ["10.0.0.11:2377"], "join_token": manager.get("/swarm")["JoinTokens"]["Worker"]}
        run_module("membership", FakeEngine("10.0.0.12", "node2", hosts=manager.hosts), join)
        for node in manager.swarm.nodes.values():
            plugins = node["Description"]["Engine"]["Plugins"] = [{"Type": "Network", "Name": "overlay"}]
            if node["Description"]["Hostname"] in with_plugin:
                plugins.append({"Type": "ipamdriver", "Name": PLUGIN})
        own, get = [{"Name": PLUGIN, "Enabled": "node1" in with_plugin}], manager.get
        monkeypatch.setattr(manager, "get", lambda path, query=None: own if path == "/plugins" else get(path, query))
        return manager

    return build


def test_the_plan_says_where_the_subnet_comes_from(run_module, swarm):
    result = run_module("networks", swarm("node1", "node2"), {"networks": [NETWORK]}, check=True)
    assert f"with a subnet from the IPAM driver {PLUGIN}" in result["steps"][0]["description"]
    assert run_module.warnings == []


def test_without_the_plugin_on_the_leader_nothing_changes(run_module, swarm):
    result = run_module("networks", swarm(), {"networks": [{"name": "first"}, NETWORK]})
    assert f"plugin {PLUGIN} is not enabled on node1, node2" in result["msg"]
    assert not result["changed"]


def test_in_check_mode_an_earlier_task_can_still_install_it(run_module, swarm):
    assert not run_module("networks", swarm(), {"networks": [NETWORK]}, check=True)["failed"]
    assert "is not enabled" in run_module.warnings[0]


def test_the_name_needs_its_tag(run_module, swarm):
    result = run_module("networks", swarm("node1", "node2"), {"networks": [{"name": "b", "driver": "acme/net"}]})
    assert f"Set `driver: {PLUGIN}`" in result["msg"]


@pytest.mark.parametrize(
    ("service", "fails"),
    [
        ({"mode": "global"}, True),
        ({"placement": {"constraints": ["node.role == worker"]}}, True),
        ({"mode": "global", "placement": {"constraints": ["node.role == manager"]}}, False),
        ({}, False),
    ],
)
def test_a_worker_without_it_stops_only_a_run_that_would_fail(monkeypatch, swarm, service, fails):
    variables = {"swarm_networks": [NETWORK], "swarm_services": [{"name": "web", "image": "web:1", "networks": ["a"], **service}]}
    site = host_addresses(run_of({"m1": {"live_manager_info": report(1, "manager"), **variables}}, planning=True))["_site"]
    manager = swarm("node1")
    monkeypatch.setattr(read_plans, "reading_engine", lambda _params: manager)
    entry = {"name": "networks", "module": "networks", "options": {"networks": [NETWORK], "_site": site}}
    plan = read_plans.plan_entries([entry], site_module)["networks"]
    assert bool(plan["problems"]) is fails
    (message,) = plan["problems"] + plan["warnings"]
    assert "is not enabled on node2" in message


@pytest.mark.parametrize(("tenant", "differs"), [("t", False), ("u", True)])
def test_an_option_that_the_plugin_adds_is_no_difference(tenant, differs):
    existing = read_network({"Name": "b", "Id": "1", "Driver": PLUGIN, "Scope": "swarm", "Options": {"tenant": "t", "segment": "7"}})
    assert bool(changes_of(Item("b", {"driver_opts": {"tenant": tenant}}), existing)) is differs
