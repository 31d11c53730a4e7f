# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The conditions under which a network is created, kept or removed."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.address_plan import (
    HostAddresses,
    Underlay,
    collect_host_addresses,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.problems import parent_problems
from fakes.engine import FakeEngine


@pytest.fixture
def run(run_module):
    """Runs a module on the manager of a new swarm."""
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return lambda module, **options: run_module(module, engine, options)


def test_exclusive_keeps_an_ingress_network_of_the_collection(run):
    assert run("ingress_network", mtu=1400)["changed"]
    result = run("networks", networks=[{"name": "back"}], exclusive=True)
    assert not result["failed"]
    assert [step["action"] for step in result["steps"]] == ["create"]


def test_the_removal_of_a_network_is_refused_if_one_of_its_services_stays(run):
    run("networks", networks=[{"name": "back"}])
    run("services", services=[{"name": name, "image": "app:1", "networks": [{"name": "back"}]} for name in ("web", "api")])
    result = run("networks", networks=[{"name": "back", "state": "absent"}], planned_services={"web": []})
    assert "in use by" in result["msg"]


@pytest.mark.parametrize(("vlan", "is_valid"), [(0, False), (1, True), (4094, True), (4095, False)])
def test_the_parent_can_be_each_valid_vlan(vlan, is_valid):
    network = Item("wire", {"driver": "macvlan", "driver_opts": {"parent": f"eth1.{vlan}"}})
    assert bool(parent_problems(network, frozenset({"eth1"}))) != is_valid


@pytest.mark.parametrize(("underlay", "mtu"), [(1280, 1210), (1450, 1380), (1500, 1430)])
def test_the_chosen_mtu_has_room_for_the_header_of_ipv6(underlay, mtu):
    hosts = HostAddresses(underlays=(Underlay("node1", "eth0", underlay, ipv6=True),))
    assert hosts.chosen_mtu({}) == {"mtu": mtu}


@pytest.mark.parametrize(("route", "address"), [("2001:db8::/64", "192.0.2.7/32"), ("192.0.2.0/24", "2001:db8::7/128")])
def test_an_address_is_in_use_beside_a_route_of_the_other_family(route, address):
    routes = [{"subnet": route, "interface": "eth0"}]
    report = {"networks": [], "routes": routes, "addresses": [address.partition("/")[0]], "nameservers": [], "mtus": {}}
    found = collect_host_addresses([{"inventory_hostname": "node1", "live_manager_info": {"addresses": report}}])
    assert [used["subnet"] for used in found["used_subnets"]] == [route, address]
