# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The address of a host that has only a name, or an address for SSH, in the inventory."""

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan import on_each_host as host_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import LIVE_MANAGER_HOSTS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import addresses, judge_member_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.cluster_role.tasks import judge_member_states as cluster_states
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.firewall_role.tasks import firewall_problems, rule_options
from fakes.site import report, run_of

NO_OTHERS = {"addresses": [], "networks": [], "nameservers": [], "mtus": {}}


def named(number, resolved=(), cards=2, role=""):
    """A host with an address in 10.0.0.0/24, and with two cards one in 10.0.1.0/24."""
    interfaces = {f"eth{card}": [f"10.0.{card}.{number}", "fe80::1"] for card in range(cards)}
    routes = [{"subnet": f"10.0.{card}.0/24", "interface": f"eth{card}"} for card in range(cards)]
    info = {
        **report(number, role),
        "_name_addresses": list(resolved),
        "interfaces": {**interfaces, "lo": ["127.0.0.1"], "docker0": ["172.17.0.1"]},
        "addresses": {"routes": [{"subnet": "0.0.0.0/0", "interface": "eth0"}, *routes], **NO_OTHERS},
    }
    return {"ansible_host": f"node{number}.example.com", "live_manager_info": info}


@pytest.mark.parametrize(
    ("manager", "worker", "expected"),
    [
        (named(1, ["10.0.1.1"]), named(2, ["10.0.0.2"]), {"m1": "10.0.1.1", "w1": "10.0.0.2"}),
        (named(1, ["127.0.1.1"], cards=1), named(2, ["203.0.113.2"]), {"m1": "10.0.0.1", "w1": "10.0.0.2"}),
        ({**named(1), "swarm_address": "eth1"}, named(2), {"w1": "10.0.1.2"}),
        (named(1), named(2, ["10.0.1.2"]), {"m1": "10.0.1.1", "w1": "10.0.1.2"}),
        (named(1, ["10.0.1.1"], role="manager"), named(2), {"m1": "10.0.0.1", "w1": "10.0.0.2"}),
    ],
    ids=["the name is on the host", "the only address", "the way to the managers", "the way to a worker", "a member keeps its address"],
)
def test_the_address_is_chosen(manager, worker, expected):
    run = run_of({"m1": manager, "w1": worker}, "w1")
    assert (run.hosts.addresses, run.hosts.address_problems) == (expected, [])
    assert addresses(run, "w1") == {"advertise_addr": expected["w1"]}
    assert set(expected.values()) <= set(rule_options(run)["peers"])


def test_one_problem_names_all_hosts_with_several_addresses():
    run = run_of({"m1": named(1), "w1": named(2), "w2": named(3)})
    assert firewall_problems(run) == [
        "m1, w1, w2: the address for the swarm is not clear. node1.example.com is no address or interface of m1, which has 10.0.0.1 on "
        "eth0, 10.0.1.1 on eth1. Set the interface or the address, for example `swarm_address: eth0`."
    ]


def reached_at(address, number, cards=1, role="", **variables):
    """A host that Ansible reaches at an address that it does not have."""
    info = named(number, cards=cards, role=role)["live_manager_info"]
    del info["_name_addresses"]
    return {"ansible_host": address, "live_manager_info": info, **variables}


def in_vagrant(number, cards):
    """A machine of VirtualBox, whose first card has the same address as those of the others."""
    host = reached_at("127.0.0.1", number, cards)
    host["live_manager_info"]["interfaces"]["eth0"] = ["10.0.2.15"]
    return host


@pytest.mark.parametrize(
    ("manager", "worker", "expected"),
    [
        (reached_at("203.0.113.11", 1), reached_at("203.0.113.12", 2), ["10.0.0.1", "10.0.0.2"]),
        (reached_at("127.0.0.1", 1), reached_at("127.0.0.1", 2), ["10.0.0.1", "10.0.0.2"]),
        (reached_at("::1", 1, cards=2), reached_at("127.0.0.1", 2), ["10.0.0.1", "10.0.0.2"]),
        (in_vagrant(1, cards=2), in_vagrant(2, cards=2), ["10.0.1.1", "10.0.1.2"]),
        (reached_at("203.0.113.11", 1, cards=2, role="manager"), reached_at("203.0.113.12", 2, cards=2), ["10.0.0.1", "10.0.0.2"]),
        (reached_at("10.0.1.1", 1, cards=2), reached_at("203.0.113.12", 2, cards=2), ["10.0.1.1", "10.0.1.2"]),
    ],
    ids=["NAT", "forwarded ports", "two cards", "Vagrant", "a member", "only one is behind NAT"],
)
def test_an_address_for_ssh_is_not_the_one_in_the_swarm(manager, worker, expected):
    run = run_of({"m1": manager, "w1": worker})
    assert [addresses(run, host)["advertise_addr"] for host in ("m1", "w1")] == expected
    assert rule_options(run)["peers"] == expected
    assert [*run.hosts.address_problems, *run.hosts.join_problems] == []


@pytest.mark.parametrize("address", ["203.0.113.12", "127.0.0.1"])
def test_the_firewall_does_not_get_the_ssh_address_of_a_host_that_is_down(address):
    run = run_of({"m1": reached_at("203.0.113.11", 1, role="manager"), "w1": {"ansible_host": address}}, active=["m1"])
    assert rule_options(run)["peers"] == ["10.0.0.1"]


def test_machines_with_the_same_address_need_a_network():
    run = run_of({"m1": in_vagrant(1, cards=1), "w1": in_vagrant(2, cards=1)})
    assert run.hosts.address_problems == [
        "m1, w1: no address is suitable for the swarm. m1 has only 10.0.2.15 on eth0, which another host has, too. Connect the hosts "
        "with a private network or a tunnel, and set its interface, for example `swarm_address: eth1`."
    ]


@pytest.mark.parametrize(
    ("variable", "address", "reason"),
    [
        ("swarm_address", "203.0.113.11", "is not an address of m1, which has 10.0.0.1 on eth0"),
        ("cluster_advertise_addr", "203.0.113.11", "is not an address of m1, which has 10.0.0.1 on eth0"),
        ("swarm_data_path_addr", "10.0.9.1", "is not an address of m1, which has 10.0.0.1 on eth0"),
        ("swarm_address", "127.0.0.1", "is a loopback address, at which no other host reaches m1"),
    ],
)
def test_a_wrong_address_is_one_problem_with_the_line_that_corrects_it(variable, address, reason):
    run = run_of({"m1": reached_at("10.0.0.1", 1, **{variable: address}), "w1": reached_at("10.0.0.2", 2)}, planning=True)
    problem = f"m1: {variable} {address} {reason}. Set `{variable}: eth0` for this host, or remove the variable."
    assert judge_member_states(run)["problems"] == [problem]
    # the test packets and the plans of these modules would report what follows from it
    assert run.result(LIVE_MANAGER_HOSTS)["before_plan"] == []
    assert {"firewall", "cluster"}.isdisjoint(host_plans.requested_plans(run).phases)


def test_a_run_that_joins_no_host_allows_any_address_in_the_firewall():
    run = run_of({"m1": reached_at("10.0.0.1", 1, swarm_address="203.0.113.11")}, planning=True, tags=["firewall"])
    plans = host_plans.requested_plans(run)
    assert plans.problems == []
    assert plans.entries[0]["options"]["peers"] == ["203.0.113.11"]


def with_member(variables, **membership):
    """A swarm of one manager with these variables, and a new host."""
    member = reached_at("10.0.0.1", 1, cards=2, role="manager", **variables)
    member["live_manager_info"]["membership"].update(data_path_addr="10.0.0.1", listen_addr="0.0.0.0:2377", **membership)
    member["live_manager_info"]["nodes"] = [{"id": "n1", "hostname": "", "address": "10.0.0.1", "state": "ready", "role": "manager"}]
    return run_of({"m1": member, "w1": reached_at("10.0.0.2", 2)}, planning=True)


@pytest.mark.parametrize(
    ("variable", "address", "reason", "value"),
    [
        ("swarm_address", "203.0.113.11", "is not an address of this host", "10.0.0.1"),
        ("cluster_advertise_addr", "10.0.0.2", "is not an address of this host", "10.0.0.1"),
        ("swarm_address", "127.0.0.1", "is a loopback address", "10.0.0.1"),
        ("swarm_data_path_addr", "fd00::9", "is not an address of this host", "10.0.0.1"),
        ("swarm_listen_addr", "10.0.9.1", "is not an address of this host", '"0.0.0.0:2377"'),
    ],
)
def test_a_member_with_an_address_that_it_lacks_gets_a_line_that_works(variable, address, reason, value):
    run = with_member({variable: address})
    (problem,) = judge_member_states(run)["problems"]
    assert problem.startswith(f"m1: {variable} {address} {reason}")
    assert problem.endswith(f"Set `{variable}: {value}` for this host.")
    assert run.result(LIVE_MANAGER_HOSTS)["before_plan"] == []
    assert {"firewall", "cluster"}.isdisjoint(host_plans.requested_plans(run).phases)
    assert judge_member_states(with_member({variable: value.strip('"')}))["problems"] == []


@pytest.mark.parametrize("address", ["10.0.1.1", "eth1"])
def test_a_member_can_move_to_another_address_of_its_host(address):
    (problem,) = judge_member_states(with_member({"swarm_address": address}))["problems"]
    assert "run the playbook readdress" in problem


def test_the_address_of_a_router_can_be_accepted():
    run = with_member({"swarm_address": "203.0.113.11", "cluster_ignored_states": ["address_differs"]})
    states = cluster_states(run)
    assert states["problems"] == []
    assert [warning.partition(". ")[0] for warning in states["warnings"]] == [
        "m1: swarm_address 203.0.113.11 is not an address of this host"
    ]
