# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Traffic on macvlan and ipvlan with VLANs, on local networks, and on an overlay network with two subnets.

The traffic in the LAN is checked from the controller on br1 with tcpdump, and in the containers with ip.
"""

import ipaddress
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run
from stories.wire import captured

WIRE = ipaddress.ip_network("10.97.1.0/24")
RANGES = {"node1": "10.97.1.64/27", "node2": "10.97.1.96/27", "node3": "10.97.1.128/27"}
VLAN = ipaddress.ip_network("10.98.10.0/24")
IPVLAN = ipaddress.ip_network("10.98.20.0/24")


def config(name: str, subnet: str, parent: str, ranges: dict[str, str], **more: Any) -> dict[str, Any]:
    """A config-only network with a different address range on each host."""
    pool = {"subnet": subnet, "gateway": subnet.replace(".0/24", ".1"), "ip_range": f"{{{{ {json.dumps(ranges)}[inventory_hostname] }}}}"}
    return {"name": name, "config_only": True, "subnets": [pool], "driver_opts": {"parent": parent, **more}}


def ranges(subnet: str) -> dict[str, str]:
    return {node: where.replace("10.97.1.", subnet.replace("0/24", "")) for node, where in RANGES.items()}


CONFIGS = [
    config("vlan-config", str(VLAN), "eth1.10", ranges(str(VLAN))),
    config("ipvlan-config", str(IPVLAN), "eth1.20", ranges(str(IPVLAN)), ipvlan_mode="l2"),
]
SWARM_WIDE = [
    {"name": "vlan", "driver": "macvlan", "config_from": "vlan-config"},
    {"name": "ipvlan", "driver": "ipvlan", "config_from": "ipvlan-config"},
]
HOUSE = {"name": "house", "subnets": [{"subnet": "10.99.1.0/24", "gateway": "10.99.1.1"}], "mtu": 1400}
OF_NODE2 = {
    "name": "own-wire",
    "driver": "macvlan",
    "subnets": [{"subnet": str(WIRE), "ip_range": RANGES["node2"], "aux_addresses": {"printer": "10.97.1.97"}}],
    "driver_opts": {"parent": "eth1"},
}


def networks(ansible: Ansible, local: list[dict[str, Any]], swarm: list[dict[str, Any]], **more: Any) -> Run:
    """Run the role networks with these networks."""
    variables = json.dumps({"swarm_local_networks": local, "swarm_networks": swarm, **more})
    return ansible.playbook("site.yml", "--tags", "networks", "-e", variables)


def names(cluster: Machines) -> dict[str, set[str]]:
    return {node: set(text.split()) for node, text in cluster.everywhere("docker network ls --format '{{.Name}}'").items()}


def absent(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [{"name": entry["name"], "state": "absent"} for entry in entries]


def addresses(cluster: Machines, service: str) -> dict[str, str]:
    """The address of the service's container on each node, as ip shows it in the container."""
    found: dict[str, str] = {}
    for node in cluster.nodes:
        for container in cluster.containers(service, node):
            shown = cluster.shell(node, f"docker exec {container} ip -4 -o addr show scope global", check=False)
            if "inet " in shown:
                found[node] = shown.split()[3].partition("/")[0]
    return found


def test_tasks_in_both_subnets_of_one_overlay_reach_each_other(cluster: Machines, ansible: Ansible) -> None:
    """The tasks do not fit into one of the two small subnets."""
    subnets = ["10.20.61.0/29", "10.20.62.0/29"]
    requested = [{"name": "two", "subnets": [{"subnet": each} for each in subnets], "vnis": [9001, 9002]}]
    ansible.module(cluster.manager, "networks", {"networks": requested}).succeeded()
    try:
        assert cluster.inspect("network", "two")["Options"]["com.docker.network.driver.overlay.vxlanid_list"] == "9001,9002"
        options = "--name on-two --endpoint-mode dnsrr --network two --replicas 6 --detach --no-resolve-image"
        cluster.shell(cluster.manager, f"docker service create {options} meshwork-lab:1")
        eventually(lambda: cluster.tasks("on-two"), lambda seen: len(seen) == 6, 120, "six tasks run")
        placed = {
            container: (node, cluster.shell(node, f"docker exec {container} ip -4 -o addr show").partition("10.20.6")[2].partition("/")[0])
            for node in cluster.nodes
            for container in cluster.containers("on-two", node)
        }
        first = {name: (node, "10.20.6" + rest) for name, (node, rest) in placed.items() if rest.startswith("1.")}
        second = {name: (node, "10.20.6" + rest) for name, (node, rest) in placed.items() if rest.startswith("2.")}
        assert first and second, f"all tasks are in one subnet: {placed}"
        pairs = [(one, other) for one in first.items() for other in second.items() if one[1][0] != other[1][0]]
        assert pairs, "no two tasks in different subnets are on different nodes"
        for (container, (node, own)), (peer, (peer_node, address)) in pairs[:3]:
            assert cluster.shell(node, f"docker exec {container} timeout 6 wget -q -O - http://{address}:8080/").strip() == peer[:12]
            assert cluster.shell(peer_node, f"docker exec {peer} timeout 6 wget -q -O - http://{own}:8080/").strip() == container[:12]
    finally:
        cluster.shell(cluster.manager, "docker service rm on-two", check=False)
        eventually(lambda: remove_network(ansible, cluster, "two"), bool, 60, "the network is removed")


def remove_network(ansible: Ansible, cluster: Machines, name: str) -> bool:
    return ansible.module(cluster.manager, "networks", {"networks": [{"name": name, "state": "absent"}]}).returncode == 0


@pytest.fixture(scope="module")
def wires(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    """Two networks in VLANs, each with a server on every node, and the local networks."""
    of_host = "{{ [story_network] if inventory_hostname == 'node2' else [] }}"
    networks(ansible, [*CONFIGS, HOUSE], SWARM_WIDE, swarm_host_local_networks=of_host, story_network=OF_NODE2).succeeded()
    requested = [each["name"] for each in SWARM_WIDE]
    for name in requested:
        options = f"--name on-{name} --mode global --endpoint-mode dnsrr --network {name} --detach --no-resolve-image"
        cluster.shell(cluster.manager, f"docker service create {options} meshwork-lab:1")
    for name in requested:
        eventually(lambda name=name: addresses(cluster, f"on-{name}"), lambda seen: set(seen) == set(cluster.nodes), 120, f"on-{name} runs")
    yield cluster
    cluster.shell(cluster.manager, "docker service rm " + " ".join(f"on-{name}" for name in requested))
    ended = "docker ps -q --filter name=on- | wc -l"
    eventually(lambda: set(cluster.everywhere_stripped(ended).values()), lambda seen: seen == {"0"}, 120, "the tasks have ended")
    local = [*CONFIGS, HOUSE, OF_NODE2]
    networks(ansible, absent(local), absent(SWARM_WIDE)).succeeded()
    created = {*requested, *(each["name"] for each in local)}
    eventually(lambda: set().union(*names(cluster).values()) & created, lambda seen: not seen, 20, "all are gone")


def test_local_networks(wires: Machines) -> None:
    """A bridge network on every host, with a published port, and a macvlan network on one host."""
    node = "node2"
    assert {name: {"house", "own-wire"} & each for name, each in names(wires).items()} == {
        name: {"house", "own-wire"} if name == node else {"house"} for name in wires.nodes
    }
    try:
        wires.shell(node, "docker run -d --name lodger --network house -p 8099:8080 meshwork-lab:1")
        wires.shell(node, "docker run -d --name neighbour --network own-wire meshwork-lab:1")
        assert wires.curl(f"http://{wires.addresses[node]}:8099/")
        assert "mtu 1400" in wires.shell(node, "docker exec lodger ip link show eth0")
        address = wires.shell(node, "docker exec neighbour ip -4 -o addr show scope global").split()[3].partition("/")[0]
        assert ipaddress.ip_address(address) in ipaddress.ip_network(RANGES[node]) and address != "10.97.1.97"
        assert wires.curl(f"http://{address}:8080/")
    finally:
        wires.shell(node, "docker rm -f lodger neighbour", check=False)


@pytest.mark.parametrize(("name", "subnet"), [("vlan", VLAN), ("ipvlan", IPVLAN)])
def test_containers_on_two_nodes_reach_each_other_through_the_lan(
    wires: Machines, name: str, subnet: ipaddress.IPv4Network, tmp_path: Path
) -> None:
    found = addresses(wires, f"on-{name}")
    own = ranges(str(subnet))
    for node, address in found.items():
        assert ipaddress.ip_address(address) in ipaddress.ip_network(own[node]), f"{address} is not in the range of {node}"
    first, second = wires.nodes[:2]
    container = wires.containers(f"on-{name}", first)[0]
    tagged = {"vlan": "vlan 10 and ", "ipvlan": "vlan 20 and "}[name]
    with captured(wires, tmp_path / "frames", bridge="br1", expression=f"{tagged}tcp port 8080") as caught:
        answer = wires.shell(first, f"docker exec {container} timeout 6 wget -q -O - http://{found[second]}:8080/")
        back = f"docker exec {wires.containers(f'on-{name}', second)[0]} timeout 6 wget -q -O - http://{found[first]}:8080/"
        assert wires.shell(second, back).strip() == container[:12]
    assert answer.strip() == wires.containers(f"on-{name}", second)[0][:12], (
        "the server answers with its hostname, which is the ID of its container"
    )
    assert caught.count("tcp") or caught.count("vlan and tcp"), "no packet was captured in the LAN"
