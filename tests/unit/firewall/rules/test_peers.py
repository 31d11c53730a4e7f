# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses of all hosts, for management and for the data path."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import members, peers, with_separate_data_path
from fakes.site import report, run_of


def host(name: str, **variables: Any) -> dict[str, Any]:
    """The variables of an inventory host."""
    return {"inventory_hostname": name, **variables}


def read(**interfaces: list[str]) -> dict[str, Any]:
    """The result of the role live_manager on a host."""
    return {"interfaces": interfaces}


def test_the_order_of_the_address_variables() -> None:
    hosts = [
        host("a", swarm_address="10.0.0.1:2377", ansible_host="192.0.2.1"),
        host("b", swarm_address=["10.0.0.2", "fd00::2"], ansible_host="192.0.2.2"),
        host("10.0.0.3"),
    ]
    assert peers(hosts) == ["10.0.0.1", "10.0.0.2", "fd00::2", "10.0.0.3"]


def test_a_host_that_can_join_needs_an_address() -> None:
    """Firewalls do not resolve names. The swarm knows the address of a node, also while its host is down."""
    down, joined = host("down.example.com"), member("b", "10.0.0.2", "", ansible_host="b.example.com")
    assert peers([down, joined]) == ["10.0.0.2"]
    new = {"live_manager_info": {"membership": {"state": "inactive"}}}
    with pytest.raises(SwarmError, match=r"new: new.example.com is a name, and firewalls need an address. Set swarm_address"):
        peers([host("new", ansible_host="new.example.com", **new)])


def test_the_data_path_address_is_included_once() -> None:
    both = read(eth0=["10.0.0.3"], eth1=["fe80::3", "fd01::3"])
    hosts = [
        host("a", ansible_host="10.0.0.1", swarm_data_path_addr="10.1.0.1"),
        host("b", ansible_host="10.0.0.2", swarm_data_path_addr="eth0", live_manager_info=read(eth0=["10.0.0.2", "fe80::2"])),
        host("c", swarm_address="eth0", swarm_data_path_addr="eth1", live_manager_info=both),
    ]
    assert peers(hosts) == ["10.0.0.1", "10.1.0.1", "10.0.0.2", "10.0.0.3", "fd01::3"]


@pytest.mark.parametrize(
    ("more", "known"),
    [
        ({}, "The host did not answer in this run."),
        ({"live_manager_info": read(lo=["127.0.0.1"], eth0=["10.0.0.1"])}, "eth0 10.0.0.1"),
    ],
)
def test_an_interface_without_a_known_address_is_an_error(more: dict[str, Any], known: str) -> None:
    with pytest.raises(SwarmError) as raised:
        peers([host("a", ansible_host="10.0.0.1", swarm_data_path_addr="eth1", **more)])
    assert "a: eth1 is not an address, and no interface with this name" in str(raised.value)
    assert known in str(raised.value)


@pytest.mark.parametrize(("targeted", "reason"), [(["m1"], "outside of --limit"), (["m1", "w1"], "did not answer")])
def test_a_host_outside_of_the_limit_is_not_called_silent(targeted: list[str], reason: str) -> None:
    hosts = {"m1": {"live_manager_info": report(1)}, "w1": {"swarm_address": "eth1"}}
    (problem,) = run_of(hosts, targeted=targeted, active=["m1"]).hosts.address_problems
    assert problem.startswith("w1: ")
    assert reason in problem


def member(name: str, node_addr: str, data_path_addr: str, **variables: Any) -> dict[str, Any]:
    """A host that has joined."""
    membership = {"state": "active", "node_addr": node_addr, "data_path_addr": data_path_addr}
    return host(name, live_manager_info={"membership": membership}, **variables)


def test_the_addresses_of_a_node_in_the_swarm_are_included_until_it_moves() -> None:
    hosts = [member("a", "10.0.0.1", "10.1.0.1", swarm_address="10.2.0.1"), member("b", "", "", ansible_host="10.0.0.2")]
    assert peers(hosts) == ["10.2.0.1", "10.0.0.1", "10.1.0.1", "10.0.0.2"]


def test_hosts_with_a_separate_data_path_address() -> None:
    hosts = [
        member("together", "10.0.0.1", "10.0.0.1", swarm_data_path_addr="10.1.0.1"),
        member("apart", "10.0.0.2", "10.1.0.2"),
        member("unknown", "10.0.0.3", "", ansible_host="10.0.0.3", swarm_data_path_addr="10.1.0.3"),
        host("coming", ansible_host="10.0.0.4", swarm_data_path_addr="10.1.0.4"),
        host("plain", ansible_host="10.0.0.5", swarm_data_path_addr="10.0.0.5"),
        host("simple", ansible_host="10.0.0.6"),
    ]
    assert with_separate_data_path(hosts) == ["apart", "coming"]


def node(identity: str, address: str, role: str = "worker") -> dict[str, str]:
    """A node as a live manager lists it."""
    return {"id": identity, "hostname": f"host-{identity}", "role": role, "address": address}


def engine(identity: str, state: str = "active", managers: list[str] | None = None, **more: Any) -> dict[str, Any]:
    """The result of the role live_manager on a host."""
    membership = {"state": state, "node_id": identity, "node_addr": "", "managers": managers or []}
    return {"live_manager_info": {"membership": membership, **more}}


def test_members_come_from_managers_and_from_nodes() -> None:
    nodes = [node("a", "0.0.0.0", "manager"), node("b", "10.0.0.2"), node("c", "10.0.0.3", "manager"), node("d", "10.0.0.4")]
    overlays = {"peers": ["10.0.0.1", "10.1.0.3"], "encrypted": ["back"]}
    hosts = [
        host("one", **engine("a", managers=["10.0.0.1:2377", "[fd00::3]:2377"], nodes=nodes, overlays=overlays)),
        host("two", ansible_host="192.0.2.2", **engine("b", overlays={"peers": [], "encrypted": ["deep"]})),
        host("away", ansible_host="10.0.0.4"),
    ]
    found = members(hosts)
    assert found.addresses == ("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.1.0.3", "fd00::3")
    assert (found.unlisted, found.encrypted, found.complete) == (("host-c (manager, 10.0.0.3)",), ("back", "deep"), True)


@pytest.mark.parametrize(("state", "complete"), [("inactive", True), ("active", False), ("locked", False), ("pending", False)])
def test_the_list_of_members_is_not_complete_without_a_live_manager(state: str, complete: bool) -> None:
    hosts = [host("new", ansible_host="10.0.0.9"), host("one", **engine("a", state))]
    assert members(hosts).complete is complete
