# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No subnet that the collection chooses, or lets Docker choose, covers an address that the hosts talk to."""

from dataclasses import asdict, replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.bridge_subnets import LocalAddresses, choose_subnet, needs_choice
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.distribution import parse_distribution
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import local_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.config_file import DEFAULT_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.default_bridge import plan_default_bridge
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.installation import System
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan_role import plan_role
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.role import Role
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.gwbridge.plan import GatewayBridge, parse_bridge, plan_bridge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import across_hosts as site_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.host_role import bridges
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.ingress_role.tasks import ingress_options
from fakes.engine import FakeEngine
from fakes.site import report, run_of

VPN = LocalAddresses("172.18.5.9", connected=["10.0.0.0/24", "172.17.0.0/16"], bridges=["docker0"])
BARE = LocalAddresses("172.17.5.9", connected=["10.0.0.0/24"])
CREATE = "create docker_gwbridge 172.19.0.0/16, outside of the addresses that this host must reach"


@pytest.fixture
def from_vpn(monkeypatch):
    monkeypatch.setattr(local_addresses, "read_kernel", lambda: VPN)


def subnet_of(engine, name):
    (network,) = [network for network in engine.get("/networks") if network["Name"] == name]
    return network["IPAM"]["Config"][0]["Subnet"]


@pytest.mark.parametrize(
    ("values", "subnet"),
    [
        ({}, "172.19.0.0/16"),
        ({"routed": ["172.19.4.0/24"]}, "172.20.0.0/16"),
        ({"needed": {"172.19.0.7": "a manager"}, "reserved": ["172.20.1.0/24"]}, "172.21.0.0/16"),
        ({"connected": [], "bridges": []}, "172.19.0.0/16"),
        ({"pools": [("172.18.5.0/24", 25)], "needed": {"172.18.5.0/24": "clients"}}, "172.18.5.128/25"),
        ({"pools": [("172.18.0.0/16", 16)]}, ""),
    ],
    ids=["SSH client", "route", "inventory", "docker0 comes first", "clients cover the pool", "none is free"],
)
def test_the_first_harmless_subnet(values, subnet):
    host = replace(VPN, **values)
    assert needs_choice(host)
    assert choose_subnet("docker_gwbridge", host) == subnet


@pytest.mark.parametrize("values", [{"ssh_client": "203.0.113.9"}, {"connected": ["172.18.1.0/24"]}, {"pools": [("10.200.0.0/16", 24)]}])
def test_docker_chooses_where_it_can_do_no_harm(values):
    assert not needs_choice(replace(VPN, **values))


def test_the_bridge_exists_before_a_host_creates_or_joins_a_swarm(run_module, from_vpn):
    manager = FakeEngine()
    worker = FakeEngine("10.0.0.12", "node2", hosts=manager.hosts)
    created = run_module("cluster", manager, {})
    options = {"remote_addrs": ["10.0.0.11:2377"], "join_token": manager.get("/swarm")["JoinTokens"]["Worker"]}
    joined = run_module("membership", worker, options)
    assert created["steps"][0]["description"] == joined["steps"][0]["description"] == CREATE
    assert subnet_of(manager, "docker_gwbridge") == subnet_of(worker, "docker_gwbridge") == "172.19.0.0/16"
    assert not run_module("membership", worker, options)["changed"]


def test_a_join_keeps_the_way_to_its_manager(run_module):
    result = run_module("membership", FakeEngine(), {"remote_addrs": ["172.18.0.11:2377"], "_bridges": {"fixed": ["docker0"]}}, check=True)
    assert result["steps"][0]["description"] == CREATE


def test_a_gwbridge_with_only_an_mtu_gets_a_subnet():
    plan = plan_bridge(parse_bridge({"mtu": 1400}), GatewayBridge(None, local=VPN), False, False)
    assert plan.steps[0].call.body["IPAM"]["Config"] == [{"Subnet": "172.19.0.0/16"}]


def test_a_requested_subnet_is_refused_only_if_it_ends_ssh():
    requested = parse_bridge({"subnets": [{"subnet": "172.18.0.0/16"}]})
    (problem,) = plan_bridge(requested, GatewayBridge(None, local=VPN), False, False).problems
    assert "172.18.5.9 (the SSH client of this run)" in problem.reason and "swarm_gwbridge" in problem.fix
    with_route = replace(VPN, routed=["172.18.5.0/24"])
    assert not plan_bridge(requested, GatewayBridge(None, local=with_route), False, False).problems


def test_local_bridges_leave_room_for_the_gwbridge(run_module, from_vpn):
    engine, options = FakeEngine(), {"scope": "local", "networks": [{"name": "one"}, {"name": "two"}]}
    run_module("networks", engine, options)
    assert [subnet_of(engine, name) for name in ("one", "two")] == ["172.20.0.0/16", "172.21.0.0/16"]
    assert not run_module("networks", engine, options)["changed"]


def test_a_bridge_of_the_swarm_cannot_get_a_subnet_and_is_refused(run_module, from_vpn):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    result = run_module("networks", engine, {"networks": [{"name": "side", "driver": "bridge"}]})
    assert "Docker would give it the subnet 172.18.0.0/16" in result["msg"]


def test_an_overlay_network_avoids_the_ssh_client(run_module, monkeypatch):
    monkeypatch.setattr(local_addresses, "read_kernel", lambda: LocalAddresses("10.255.255.7"))
    engine = FakeEngine()
    run_module("cluster", engine, {})
    run_module("networks", engine, {"networks": [{"name": "app"}]})
    assert subnet_of(engine, "app") == "10.255.254.0/24"
    assert not run_module("networks", engine, {"networks": [{"name": "own", "subnets": [{"subnet": "10.255.255.0/24"}]}]})["failed"]
    assert "Set another one in swarm_networks" in run_module.warnings[0]


def installation(settings, host=BARE, checking=False):
    system = System(parse_distribution('ID=debian\nVERSION_ID="13"'), "apt")
    found = Daemon(installed=False, system=system, bridge=plan_default_bridge({}, settings, (), host))
    return plan_role(Role(), RequestedDaemon(DEFAULT_FILE, settings), found, checking)


@pytest.mark.parametrize(
    ("settings", "early"),
    [
        ({"debug": True}, {"bip": "172.18.0.1/16"}),
        ({"bip": "172.30.0.1/24"}, {"bip": "172.30.0.1/24"}),
        ({"default-address-pools": [{"base": "10.200.0.0/16", "size": 24}]},) * 2,
    ],
)
def test_docker0_has_its_subnet_before_the_package_starts_docker(settings, early):
    plan = installation(settings)
    assert [step.action for step in plan.steps] == ["write"]
    assert plan.after.settings == early
    assert installation(settings, checking=True).after.settings == {**settings, **early}


def test_docker0_keeps_its_default_where_that_is_harmless():
    assert installation({}, replace(BARE, ssh_client="172.18.5.9")).steps == ()


def test_a_bip_that_ends_ssh_is_refused():
    (problem,) = installation({"bip": "172.17.0.1/16"}).problems
    assert "`bip` of engine_daemon" in problem.fix


def host(number, role="", local=VPN, bridge_networks=()):
    addresses = {"_local": asdict(local), "networks": bridge_networks, "addresses": [], "routes": [], "nameservers": [], "mtus": {}}
    return {"live_manager_info": {**report(number, role), "addresses": addresses}}


@pytest.mark.parametrize(("variables", "first"), [({}, CREATE), ({"swarm_gwbridge": {"mtu": 1400}}, "join the swarm as a worker")])
def test_the_plan_of_the_site_has_the_bridge_once(variables, first):
    plans = {"m1": {}, "w1": {}}
    site_plans._plan_members(run_of({"m1": host(1), "w1": host(2)}, common=variables, planning=True), plans)
    assert plans["w1"]["membership"]["steps"][0]["description"] == first


def test_the_first_ingress_network_avoids_the_ssh_client():
    run = run_of({"m1": host(1, local=LocalAddresses("10.0.0.200"))}, planning=True)
    assert ingress_options(run)["subnets"] == [{"subnet": "10.0.1.0/24"}]


def test_the_addresses_of_the_inventory():
    variables = {
        "swarm_published": [{"port": 80, "sources": ["172.19.4.0/24", "10.0.0.0/8", "peers"]}],
        "swarm_volumes": [{"name": "share", "driver_opts": {"type": "nfs", "o": "addr=172.20.0.5,rw", "device": ":/share"}}],
        "swarm_gwbridge": {"subnet": "172.31.240.0/24"},
        "engine_daemon": {"registry-mirrors": ["http://172.21.0.9:5000"], "dns": ["172.17.0.1"], "bip": "172.30.0.1/24"},
    }
    assert bridges.bridge_option(run_of({"m1": host(1)}, common=variables)) == {
        "needed": {
            "172.19.4.0/24": "in swarm_published",
            "172.20.0.5": "in swarm_volumes",
            "172.21.0.9": "in engine_daemon",
            "10.0.0.1": "a host of the swarm",
        },
        "reserved": ["172.30.0.0/24", "172.31.240.0/24"],
        "fixed": ["docker0", "docker_gwbridge"],
    }


def test_an_existing_bridge_gets_a_warning_with_its_variable():
    gwbridge = {"name": "docker_gwbridge", "interface": "docker_gwbridge", "subnets": ["172.18.0.0/16"]}
    member = host(1, "manager", bridge_networks=[gwbridge])
    assert bridges.bridge_warnings(run_of({"m1": member})) == []
    (warning,) = bridges.bridge_warnings(run_of({"m1": member, "w1": {**host(2), "ansible_host": "172.18.0.12"}}))
    assert "contains 172.18.0.12 (a host of the swarm)" in warning and "swarm_gwbridge" in warning
