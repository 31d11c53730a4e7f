# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The overlay networks and the ingress network have their subnets, and encrypted ones send only ESP."""

import json
from ipaddress import ip_interface, ip_network
from itertools import permutations

import inventory
import pytest
import swarm
from traffic import TCPDUMP, capture

INGRESS = next((name for name, network in swarm.networks().items() if network["Ingress"]), "ingress")
DEFINED = {INGRESS: inventory.setting("ingress"), **inventory.entries("networks")}
# Docker also lists the networks of stacks and of roles
OVERLAYS = {name: network["Options"] for name, network in swarm.networks().items() if network["Driver"] == "overlay"}
ENCRYPTED = [name for name, options in OVERLAYS.items() if "encrypted" in options]


@pytest.mark.parametrize("network", DEFINED)
def test_a_network_is_as_in_the_inventory(network: str) -> None:
    entry = DEFINED[network]
    if not inventory.is_present(entry):
        assert network not in swarm.networks()
        return
    assert network in swarm.networks()
    assert set(map(ip_network, inventory.subnets(entry))) <= set(map(ip_network, swarm.subnets(network)))
    if inventory.is_encrypted(entry):
        assert network in ENCRYPTED


@pytest.mark.parametrize("network", OVERLAYS)
def test_each_task_has_an_address_in_the_subnet(network: str) -> None:
    tasks = swarm.tasks(f"network={network}")
    if not tasks:
        pytest.skip("no task uses this network")
    for task in tasks:
        assert addresses(task, network), f"a task on {task.node} has none"


@pytest.mark.parametrize("network", ENCRYPTED)
def test_an_encrypted_network_sends_only_esp(network: str) -> None:
    one_per_node = {task.node: task for task in swarm.tasks(f"network={network}")}
    if len(one_per_node) < 2:
        pytest.skip("this network does not have tasks on two nodes")
    ids = OVERLAYS[network]["com.docker.network.driver.overlay.vxlanid_list"].split(",")
    has_id = " or ".join(f"udp[12:4] >> 8 = {vxlan_id}" for vxlan_id in ids)
    cleartext = f"udp port {inventory.setting('data_path_port')} and ({has_id})"

    for sender, receiver in permutations(one_per_node.values(), 2):
        selection = f"dst {swarm.address(receiver.node)} and (esp or ({cleartext}))"
        with capture(sender.node, f"{TCPDUMP} -i eth0 '{selection}'") as packets:
            ping = swarm.host(sender.node).run(f"{sender.enter} ping -c 3 -i 0.3 -w 10 {addresses(receiver, network)[0]}")
        assert [packet for packet in packets if "ESP(" not in packet] == []
        assert packets, f"{sender.node} sends no ESP to {receiver.node}"
        assert ping.succeeded, f"the task on {receiver.node} does not answer the one on {sender.node}"


def addresses(task: swarm.Task, network: str) -> list[str]:
    """Return the addresses that the kernel has for a task in the subnets of a network."""
    links = json.loads(swarm.host(task.node).check_output(f"{task.enter} ip -json address"))
    found = [ip_interface((info["local"], info["prefixlen"])) for link in links for info in link["addr_info"]]
    return [str(address.ip) for address in found if address.network in map(ip_network, swarm.subnets(network))]
