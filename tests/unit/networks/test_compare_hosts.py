# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conflicts between the local networks of hosts."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members import local_networks

LAN = {"name": "lan", "driver": "macvlan", "config_from": "lan-config"}


def local_network_problems(hosts, networks=(), others=()):
    """`others` are the variables of the hosts that the run has not read."""
    read = [local_networks.parse_host(host["name"], host["requested"], host["info"], host["drained"]) for host in hosts]
    not_read = []
    for host in others:
        requested = [*host.get("swarm_local_networks", ()), *host.get("swarm_host_local_networks", ())]
        not_read.append(local_networks.parse_host(host["inventory_hostname"], requested, {"local_networks": (), "interfaces": {}}, False))
    return local_networks.local_network_problems(read, networks, not_read)


def config(ip_range: str, parent: str = "eth1", **pool: Any) -> dict[str, Any]:
    """A config-only network for the LAN."""
    subnet = {"subnet": "192.0.2.0/24", "gateway": "192.0.2.1", "ip_range": ip_range, **pool}
    return {"name": "lan-config", "config_only": True, "subnets": [subnet], "driver_opts": {"parent": parent}}


def host(name: str, requested: list[dict[str, Any]], found: list[dict[str, Any]] | None = None, drained: bool = False) -> dict[str, Any]:
    """A host with eth1 in the LAN."""
    info = {"interfaces": {"lo": ["127.0.0.1"], "eth1": [f"192.0.2.{10 + int(name[-1])}", "fe80::1"]}, "local_networks": found or []}
    return {"name": name, "requested": requested, "info": info, "drained": drained}


def test_different_ranges_are_valid() -> None:
    hosts = [host("node1", [config("192.0.2.64/27")]), host("node2", [config("192.0.2.96/27")])]
    assert local_network_problems(hosts, [LAN]) == []


def test_overlapping_ranges_are_reported() -> None:
    hosts = [host("node1", [config("192.0.2.64/26")]), host("node2", [config("192.0.2.96/27")]), host("node3", [config("192.0.2.32/27")])]
    assert local_network_problems(hosts, [LAN]) == [
        "node1 and node2: the address ranges of network lan-config overlap (192.0.2.64/26 and 192.0.2.96/27), "
        "so two containers can get the same address. Set a different `ip_range` on each host."
    ]


@pytest.mark.parametrize("variable", ["swarm_local_networks", "swarm_host_local_networks"])
def test_ranges_of_hosts_outside_of_the_run_are_compared(variable: str) -> None:
    others = [{"inventory_hostname": "node2", variable: [config("192.0.2.96/27")]}, {"inventory_hostname": "node3"}]
    (problem,) = local_network_problems([host("node1", [config("192.0.2.64/26")])], [LAN], others)
    assert problem.startswith("node1 and node2: the address ranges of network lan-config overlap")


def test_without_a_range_the_whole_subnet_is_compared() -> None:
    problems = local_network_problems([host("node1", [config("")]), host("node2", [config("192.0.2.96/27")])])
    assert [each.split(": ")[0] for each in problems] == ["node1 and node2", "node1", "node1"]


def test_existing_networks_are_compared_unless_they_are_replaced() -> None:
    existing = {**config("192.0.2.96/27"), "id": "f1", "scope": "local", "driver": "null", "ingress": False, "vnis": []}
    others = host("node1", [config("192.0.2.64/26")])
    assert len(local_network_problems([others, host("node2", [], [existing])], [LAN])) == 1
    assert local_network_problems([others, host("node2", [config("192.0.2.128/27")], [existing])], [LAN]) == []
    assert "node2: there is no config-only network lan-config" in "".join(
        local_network_problems([others, host("node2", [{"name": "lan-config", "state": "absent"}], [existing])], [LAN])
    )


def test_host_addresses_in_a_range_are_reported() -> None:
    hosts = [host("node1", [config("192.0.2.8/29", aux_addresses={"node1": "192.0.2.11"})]), host("node2", []), host("node4", [])]
    assert local_network_problems(hosts) == [
        "node1: the address range 192.0.2.8/29 of network lan-config contains 192.0.2.12, an address of node2. "
        "Set another `ip_range`, or add the address to `aux_addresses`.",
        "node1: the address range 192.0.2.8/29 of network lan-config contains 192.0.2.14, an address of node4. "
        "Set another `ip_range`, or add the address to `aux_addresses`.",
    ]


def test_a_missing_config_only_network_is_reported_on_hosts_that_run_tasks() -> None:
    hosts = [host("node1", [config("192.0.2.64/27")]), host("node2", []), host("node3", [], drained=True)]
    assert local_network_problems(hosts, [LAN]) == [
        "node2: there is no config-only network lan-config, which the network lan needs on each host. "
        "Add it to swarm_host_local_networks of this host with `config_only: true`."
    ]
    assert local_network_problems(hosts, [{**LAN, "state": "absent"}]) == []


def test_a_missing_parent_interface_is_reported() -> None:
    problems = local_network_problems([host("node1", [config("192.0.2.64/27", parent="eth9.10")])])
    assert problems == [
        "node1: network lan-config: parent interface eth9.10 does not exist on this host. "
        "Use eth1, or a VLAN interface such as eth1.10, which Docker creates."
    ]
    assert local_network_problems([host("node1", [config("192.0.2.64/27", parent="eth1.10")])]) == []


def test_bridge_networks_of_hosts_can_have_the_same_subnet() -> None:
    internal = {"name": "internal", "subnets": [{"subnet": "10.99.1.0/24"}]}
    assert local_network_problems([host("node1", [internal]), host("node2", [internal])]) == []


def test_an_invalid_option_is_reported_with_its_host() -> None:
    with pytest.raises(SwarmError, match=r"node2: swarm_local_networks\[0\] \(lan-config\).subnets\[0\].gateway: .* Use an address inside"):
        local_network_problems([host("node1", []), host("node2", [config("", gateway="192.0.3.1")])])
