# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The address plan: the subnets of hosts, the interface for container traffic, and the free subnets and addresses."""

import ipaddress
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.records import Entry
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.address_plan import collect_host_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.capacity import (
    Listing,
    NetworkSpace,
    capacity,
    check_capacity,
    count_addresses,
    count_gateways,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.pools import DefaultPools
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.definitions.subnets import Pool
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.ports import Port
from hypothesis import given
from hypothesis import strategies as st


def host(name: str, **changed: Any) -> dict[str, Any]:
    """The variables of a host, as on a node of the lab."""
    addresses = {
        "routes": [
            {"subnet": "0.0.0.0/0", "interface": "eth0"},
            {"subnet": "10.97.0.0/24", "interface": "eth0"},
            {"subnet": "172.18.0.0/16", "interface": "docker_gwbridge"},
            {"subnet": "fe80::/64", "interface": "eth0"},
        ],
        "addresses": ["127.0.0.1", "10.97.0.11", "172.18.0.1", "fe80::1"],
        "nameservers": ["127.0.0.53", "10.97.0.1", "10.97.0.999"],
        "_interfaces": {"eth0": ["10.97.0.11"]},
        "mtus": {"lo": 65536, "eth0": 1500, "docker_gwbridge": 1500},
        "networks": [{"name": "docker_gwbridge", "interface": "docker_gwbridge", "subnets": ["172.18.0.0/16"]}],
    }
    variables = {"inventory_hostname": name, "live_manager_info": {"membership": {}, "addresses": {**addresses, **changed}}}
    return {**variables, "ansible_host": "10.97.0.11"}


def by_subnet(*hosts: dict[str, Any]) -> dict[str, str]:
    return {each["subnet"]: each["used_by"] for each in collect_host_addresses(hosts)["used_subnets"]}


def test_each_subnet_is_listed_once_with_its_hosts() -> None:
    assert by_subnet(host("a"), host("b")) == {
        "172.18.0.0/16": "network docker_gwbridge of a, b",
        "10.97.0.0/24": "route on eth0 of a, b",
        "10.97.0.1/32": "nameserver of a, b",
    }


def test_many_hosts_are_shortened() -> None:
    assert by_subnet(*map(host, "abcde"))["10.97.0.0/24"] == "route on eth0 of a, b, c and 2 more"


def test_default_routes_of_a_vpn_are_ignored() -> None:
    routes = [{"subnet": half, "interface": "wg0"} for half in ("0.0.0.0/1", "128.0.0.0/1")]
    assert "0.0.0.0/1" not in by_subnet(host("a", routes=routes))


def test_an_address_without_a_route_is_listed() -> None:
    assert by_subnet(host("a", addresses=["10.97.0.11", "192.0.2.9"]))["192.0.2.9/32"] == "address of a"


def test_a_host_without_addresses_is_left_out() -> None:
    assert collect_host_addresses([{"inventory_hostname": "a"}, {"inventory_hostname": "b", "live_manager_info": {"membership": {}}}]) == {
        "used_subnets": [],
        "underlay": [],
    }


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, ("eth0", 1500)),
        ({"swarm_data_path_addr": "eth1"}, ("eth1", 1400)),
        ({"swarm_address": "10.97.1.11:2377"}, ("eth1", 1400)),
        ({"swarm_address": "fd97::b"}, ("eth1", 1400)),
        ({"swarm_address": "node1.example.com"}, None),
        ({"membership": {"data_path_addr": "10.97.1.11", "node_addr": "10.97.0.11"}, "swarm_data_path_addr": "eth0"}, ("eth1", 1400)),
    ],
)
def test_the_underlay_is_the_interface_of_the_data_path(variables: dict[str, Any], expected: tuple[str, int] | None) -> None:
    routes = [("0.0.0.0/0", "eth0"), ("10.97.0.0/16", "eth0"), ("10.97.1.0/24", "eth1"), ("fd97::/64", "eth1")]
    one = host(
        "a",
        routes=[{"subnet": subnet, "interface": interface} for subnet, interface in routes],
        addresses=["10.97.0.11", "10.97.1.11", "fd97::b"],
        mtus={"eth0": 1500, "eth1": 1400},
        _interfaces={"eth0": ["10.97.0.11"], "eth1": ["10.97.1.11", "fd97::b"]},
    )
    one["live_manager_info"]["membership"] = variables.pop("membership", {})
    found = collect_host_addresses([{**one, **variables}])["underlay"]
    assert [(each["interface"], each["mtu"]) for each in found] == ([expected] if expected else [])
    assert any(each.get("ipv6") for each in found) == (variables.get("swarm_address") == "fd97::b")


SMALL = st.integers(22, 29).flatmap(
    lambda prefix: st.integers(0, 2 ** (prefix - 20) - 1).map(
        lambda place: str(ipaddress.ip_network(((10 << 24) + (place << (32 - prefix)), prefix)))
    )
)


@given(st.lists(SMALL, max_size=8), st.integers(22, 27))
def test_free_subnets_overlap_no_used_subnet(used: list[str], length: int) -> None:
    pools = DefaultPools(("10.0.0.0/21", "10.0.12.0/22"), length)
    cut = [each for pool in pools.subnets for each in ipaddress.ip_network(pool).subnets(new_prefix=length)]
    left = [each for each in cut if not any(each.overlaps(ipaddress.ip_network(one)) for one in used)]
    assert (pools.free(used), pools.free(())) == (len(left), len(cut))
    assert pools.first_free(["::/96", *used]) == str(next(iter(left), ""))
    in_first_pool = [each for each in left if each.subnet_of(ipaddress.ip_network(pools.subnets[0]))]
    assert pools.last_free(length, ["::/96", *used]) == str((in_first_pool or left or [""])[-1])


def test_the_free_subnets_of_a_large_pool_are_counted_fast() -> None:
    assert DefaultPools(("10.0.0.0/8",), 24).free(["10.20.0.0/16", "10.20.1.0/24", "9.0.0.0/8"]) == 65536 - 256


@pytest.mark.parametrize(
    ("pool", "expected"),
    [
        (Pool("10.50.0.0/29", "10.50.0.1", ""), (6, 1)),
        (Pool("10.50.0.0/24", "", ""), (254, 1)),
        (Pool("10.53.0.0/24", "10.53.0.8", "10.53.0.8/29"), (8, 1)),
        (Pool("10.53.0.0/24", "10.53.0.1", "10.53.0.8/29"), (8, 0)),
        (Pool("10.53.0.0/24", "10.53.0.1", "10.53.0.0/25"), (127, 1)),
        (Pool("fd00::/64", "fd00::1", ""), (2**64 - 1, 1)),
    ],
)
def test_usable_addresses_of_a_subnet(pool: Pool, expected: tuple[int, int]) -> None:
    assert (count_addresses([pool]), count_gateways([pool])) == expected


def task(node: str, state: str = "running", desired: str = "running", network: str = "n") -> dict[str, Any]:
    return {
        "NodeID": node,
        "Status": {"State": state},
        "DesiredState": desired,
        "NetworksAttachments": [{"Network": {"ID": network}, "Addresses": ["10.50.0.3/29"]}],
    }


def network(**document: Any) -> Item:
    return Item("back", {"subnets": (Pool("10.50.0.0/29", "10.50.0.1", ""),)}, id="n", document=document)


def test_used_addresses_match_the_lab() -> None:
    """A /29 is full with one service and two tasks on two nodes. A third task stayed in the state new."""
    services = [{"Endpoint": {"VirtualIPs": [{"NetworkID": "n", "Addr": "10.50.0.2/29"}, {"NetworkID": "other", "Addr": "10.1.0.2/24"}]}}]
    gone = task("a", "shutdown", "shutdown")
    ending = task("a", "running", "shutdown")
    listing = Listing(services, [task("a"), task("b"), gone], [{}, {}, {}])
    assert capacity(network(), listing) == {"size": 6, "used": 6, "free": 0}
    assert capacity(network(), Listing((), [ending, task("a", network="other")], [{}])) == {"size": 6, "used": 3, "free": 3}
    assert capacity(network(Ingress=True), Listing((), (), [{}, {}, {}])) == {"size": 6, "used": 4, "free": 2}


def test_free_addresses_are_taken_from_newer_engines() -> None:
    status = {"IPAM": {"Subnets": {"10.50.0.0/29": {"IPsInUse": 5, "DynamicIPsAvailable": 3}}}}
    assert capacity(network(Status=status), Listing((), (), ())) == {"size": 6, "used": 3, "free": 3}, "Docker never assigns two of the 5"


def service(name: str, **values: Any) -> Item:
    return Item(name, {"networks": (Entry(name="back"),), "update_config.parallelism": 1, **values})


SPACE = {
    "back": NetworkSpace((Pool("10.50.0.0/29", "10.50.0.1", ""),)),
    "ingress": NetworkSpace((Pool("10.0.0.0/28", "10.0.0.1", ""),), nodes=3),
}


def test_unchanged_services_are_left_to_the_doctor() -> None:
    assert check_capacity([service("a")], {"a": 5}, SPACE, 2, []) == ([], [])


def test_constrained_tasks_can_run_on_one_node() -> None:
    placed = service("a", **{"placement.constraints": ("node.id == x",)})
    assert check_capacity([placed], {"a": 3}, SPACE, 5, ["a"])[0] == []
    assert check_capacity([service("a")], {"a": 3}, SPACE, 5, ["a"])[0] != []


def test_standalone_containers_need_addresses() -> None:
    space = {"back": NetworkSpace(SPACE["back"].pools, containers=2)}
    assert check_capacity([service("a")], {"a": 1}, space, 2, ["a"])[0] != []


def test_the_ingress_network_needs_an_address_for_every_node() -> None:
    """14 addresses: the gateway, 3 nodes, and a virtual IP and 4 tasks for each of two services."""
    published = [Item(name, {"publish": (Port(80, 8080, "tcp", "ingress"),)}) for name in "ab"]
    assert check_capacity(published, {"a": 4, "b": 4}, SPACE, 3, ["a"])[0] == []
    assert check_capacity(published, {"a": 4, "b": 5}, SPACE, 3, ["a"])[0] != []


def test_nothing_is_checked_without_nodes() -> None:
    assert check_capacity([service("a")], {"a": 50}, SPACE, 0, ["a"]) == ([], [])
