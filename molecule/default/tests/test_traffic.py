# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Overlay networks in the kernel of each host, and published ports."""

import json
from collections.abc import Callable, Mapping
from typing import Any

import pytest
from testinfra.host import Host

Inspect = Callable[[str, str], Mapping[str, Any]]
VNI_OPTION = "com.docker.network.driver.overlay.vxlanid_list"

# with Debian's kernel, the nodes have no program nft
LIST_INET_TABLES = """
from pyroute2.nftables.main import NFTables
for table in NFTables(nfgen_family=1).get_tables():
    print(table.get_attr("NFTA_TABLE_NAME"))
"""


SERVICES = {"front": ("web", "agent"), "back": ("web", "api")}


def with_tasks(manager: Host, network: str) -> set[str]:
    """The nodes with tasks on the network. Only these have an overlay network, but all nodes have the ingress network."""
    if network == "ingress":
        return set(manager.check_output("docker node ls --format '{{.Hostname}}'").split())
    return set(
        manager.check_output(
            f"docker service ps --filter desired-state=running --format '{{{{.Node}}}}' {' '.join(SERVICES[network])}"
        ).split()
    )


@pytest.mark.parametrize(("network", "mtu"), [("ingress", 1450), ("front", 1450), ("back", 1424)])
def test_vni_and_mtu_in_the_kernel(node: Host, manager: Host, inspect: Inspect, network: str, mtu: int) -> None:
    found = inspect("network", network)
    namespace = node.check_output("find /run/docker/netns -name %s", f"*-{found['Id'][:10]}*")
    if node.check_output("hostname") not in with_tasks(manager, network):
        assert not namespace
        return
    links = json.loads(node.check_output(f"nsenter --net={namespace} ip -d -j link show type vxlan"))
    assert [link["linkinfo"]["info_data"]["id"] for link in links] == [int(found["Options"][VNI_OPTION])]
    assert [link["mtu"] for link in links] == [mtu]
    assert [link["linkinfo"]["info_data"]["port"] for link in links] == [4789]


def test_ipsec_between_the_hosts_of_the_encrypted_network(node: Host, manager: Host, addresses: Mapping[str, str]) -> None:
    """For each peer, the Engine has one key to send and three keys to receive (libnetwork, overlay/encryption.go)."""
    members, own = with_tasks(manager, "back"), node.check_output("hostname")
    peers = {addresses[name] for name in members - {own}} if own in members else set()
    states = [line.split() for line in node.check_output("ip xfrm state list").splitlines() if line.startswith("src ")]
    policies = node.check_output("ip -oneline xfrm policy list action allow").splitlines()
    for peer in peers:
        assert sum(1 for state in states if state[3] == peer) == 1, "keys to send"
        assert sum(1 for state in states if state[1] == peer) == 3, "keys to receive"
    assert len(states) == 4 * len(peers)
    assert len(policies) == len(peers)
    if peers:
        # a kernel without nf_tables for inet, such as Debian's for the lab, gets the policy
        has_table = "meshwork_encryption" in node.run("python3 -c %s", LIST_INET_TABLES).stdout.split()
        has_policy = bool(node.check_output("ip xfrm policy list action block"))
        assert has_table != has_policy, "exactly one rule of the guard drops cleartext"


def test_routing_mesh_answers_on_every_node(node: Host, addresses: Mapping[str, str]) -> None:
    for name, address in addresses.items():
        assert node.check_output(f"curl --silent --fail --max-time 5 http://{address}:8080/"), name


def test_port_in_host_mode_answers_only_on_workers(node: Host, addresses: Mapping[str, str], groups: Mapping[str, list[str]]) -> None:
    answers = {name: node.run(f"curl --silent --fail --max-time 5 http://{address}:9100/").rc == 0 for name, address in addresses.items()}
    assert answers == {name: name in groups["workers"] for name in groups["managers"] + groups["workers"]}
