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
DEFINED = {INGRESS: {**inventory.setting("ingress"), "origin": "the inventory"}, **inventory.entries("networks")}
PRESENT = {name: entry for name, entry in DEFINED.items() if inventory.is_present(entry)}
OVERLAYS = [name for name, entry in PRESENT.items() if (entry.get("driver") or "overlay") == "overlay"]
ENCRYPTED = [name for name in OVERLAYS if inventory.is_true(DEFINED[name].get("encrypted"))]
# The tests cannot read the variables of a role, so only Docker knows its networks. They add cases, and replace none.
OF_ROLES = [name for name, network in swarm.networks().items() if network["Driver"] == "overlay" and name not in DEFINED]
OVERLAYS += OF_ROLES
ENCRYPTED += [name for name in OF_ROLES if "encrypted" in swarm.network(name)["Options"]]
ACTIVE_NODES = sum(node["availability"] == "active" for node in inventory.nodes().values())


@pytest.mark.parametrize("network", DEFINED)
def test_a_network_is_as_in_the_inventory(network: str) -> None:
    entry = DEFINED[network]
    origin = entry["origin"]
    if not inventory.is_present(entry):
        assert network not in swarm.networks(), f"{network} exists, but {origin} removes it"
        return
    found = swarm.network(network)
    subnets = set(map(ip_network, swarm.subnets(network)))
    wrong = [f"lacks the subnet {subnet} of {origin}" for subnet in inventory.subnets(entry) if ip_network(subnet) not in subnets]
    for option, is_set in [("encrypted", "encrypted" in (found["Options"] or {})), ("attachable", found["Attachable"])]:
        if entry.get(option) is not None and inventory.is_true(entry[option]) != is_set:
            wrong.append(f"is {option}, but {origin} does not say so" if is_set else f"is not {option}, but {origin} says so")
    assert not wrong, ". ".join(f"{network} {text}" for text in wrong)


@pytest.mark.parametrize("network", OVERLAYS)
def test_each_task_has_an_address_in_the_subnet(network: str) -> None:
    with swarm.tasks_on(network, nodes=1) as tasks:
        assert tasks, f"no node runs a task on {network}"
        for task in tasks:
            assert addresses(task, network), f"a task on {task.node} has no address in the subnet of {network}"


# with one active node, no packet leaves a host
@pytest.mark.parametrize("network", ENCRYPTED if ACTIVE_NODES > 1 else [])
def test_an_encrypted_network_sends_only_esp(network: str) -> None:
    ids = swarm.network(network)["Options"]["com.docker.network.driver.overlay.vxlanid_list"].split(",")
    has_id = " or ".join(f"udp[12:4] >> 8 = {vxlan_id}" for vxlan_id in ids)
    cleartext = f"udp port {inventory.setting('data_path_port')} and ({has_id})"

    with swarm.tasks_on(network, nodes=2) as tasks:
        one_per_node = {task.node: task for task in tasks}
        assert len(one_per_node) > 1, f"fewer than two nodes run a task on {network}"
        for sender, receiver in permutations(one_per_node.values(), 2):
            targets = addresses(receiver, network)
            assert targets, f"a task on {receiver.node} has no address in the subnet of {network}"
            selection = f"dst {swarm.address(receiver.node)} and (esp or ({cleartext}))"
            with capture(sender.node, f"{TCPDUMP} -i eth0 '{selection}'") as packets:
                ping = swarm.host(sender.node).run(f"{sender.enter} ping -c 3 -i 0.3 -w 10 {targets[0]}")
            readable = [packet for packet in packets if "ESP(" not in packet]
            assert not readable, f"{sender.node} sends the packets of {network} to {receiver.node} in cleartext: {readable[0]}"
            assert packets, f"{sender.node} sends no ESP to {receiver.node}"
            assert ping.succeeded, f"the task on {receiver.node} does not answer the one on {sender.node}"


def addresses(task: swarm.Task, network: str) -> list[str]:
    """Return the addresses that the kernel has for a task in the subnets of a network."""
    links = json.loads(swarm.host(task.node).check_output(f"{task.enter} ip -json address"))
    found = [ip_interface((info["local"], info["prefixlen"])) for link in links for info in link["addr_info"]]
    return [str(address.ip) for address in found if address.network in map(ip_network, swarm.subnets(network))]
