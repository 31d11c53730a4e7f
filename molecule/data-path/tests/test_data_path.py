# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which network carries which traffic. In the lab, br0 connects all eth0, and br1 all eth1."""

import json
from ipaddress import ip_address, ip_network
from pathlib import Path

from probes import address, fetch, in_both_directions, on_each_node, task, vxlan
from stories.machines import Machines, eventually
from stories.wire import captured
from testinfra.host import Host

Hosts = dict[str, Host]
PORT = 7789
TUNNELS = f"udp dst port {PORT} or udp dst port 4789"
RANGES = {"node1": "10.97.1.64/27", "node2": "10.97.1.96/27"}


def lan_address(host: Host) -> str:
    return address(host, task(host, "sensor"), "10.97.1.")


@on_each_node
def test_kernel_uses_the_data_path_port(hosts: Hosts, name: str) -> None:
    assert vxlan(hosts[name], "apps")["port"] == PORT
    assert vxlan(hosts[name], "ingress")["port"] == PORT
    assert not hosts[name].socket("udp://0.0.0.0:4789").is_listening


@on_each_node
def test_firewall_has_the_port_and_the_addresses_of_the_data_path(hosts: Hosts, name: str) -> None:
    rules = hosts[name].check_output("iptables -S MESHWORK-SWARM")
    assert str(PORT) in rules
    assert "4789" not in rules
    assert {"10.97.1.11", "10.97.1.12"} <= set(hosts[name].check_output("ipset list meshwork-swarm-4").split())


@in_both_directions
def test_overlay_traffic_uses_only_the_second_card(hosts: Hosts, lab: Machines, tmp_path: Path, name: str, peer: str) -> None:
    server = task(hosts[peer], "web")
    target = address(hosts[peer], server, "10.77.0.")
    with (
        captured(lab, tmp_path / "management", "br0", TUNNELS) as management,
        captured(lab, tmp_path / "data", "br1", TUNNELS) as data,
    ):
        assert fetch(hosts[name], task(hosts[name], "web"), target) == server
        eventually(lambda: server.encode() in data.path.read_bytes(), bool, 30, "the answer is captured")
    assert data.count("udp dst port 4789") == 0
    assert management.count(TUNNELS) == 0


def test_worker_reaches_its_manager_on_the_first_card(hosts: Hosts) -> None:
    connections = hosts["node2"].check_output("ss -Htn state established dport = :2377")
    assert {line.split()[-1] for line in connections.splitlines()} == {"10.97.0.11:2377"}


@on_each_node
def test_routing_mesh_reaches_all_tasks(hosts: Hosts, lab: Machines, name: str) -> None:
    answers = {lab.curl(f"http://{lab.addresses[name]}:8080/") for _request in range(4)}
    assert answers == {task(host, "web") for host in hosts.values()}


@on_each_node
def test_macvlan_task_answers_the_lan_from_the_range_of_its_host(hosts: Hosts, lab: Machines, name: str) -> None:
    found = lan_address(hosts[name])
    assert ip_address(found) in ip_network(RANGES[name])
    assert lab.curl(f"http://{found}:8080/") == task(hosts[name], "sensor")


@in_both_directions
def test_macvlan_task_sends_with_its_own_mac_address(hosts: Hosts, lab: Machines, tmp_path: Path, name: str, peer: str) -> None:
    host = hosts[name]
    client = task(host, "sensor")
    mac = host.check_output("docker exec %s cat /sys/class/net/eth0/address", client)
    with captured(lab, tmp_path / "lan", "br1", "tcp port 8080") as capture:
        assert fetch(host, client, lan_address(hosts[peer])) == task(hosts[peer], "sensor")
        eventually(lambda: capture.count(f"ether src {mac}"), bool, 30, "the request is captured")
    assert mac != host.check_output("cat /sys/class/net/eth1/address")


def test_dns_has_the_macvlan_addresses(hosts: Hosts, lab: Machines) -> None:
    found = lab.lookup("node1", task(hosts["node1"], "sensor"), "tasks.sensor")
    assert found == {lan_address(host) for host in hosts.values()}


@on_each_node
def test_task_has_its_address_from_the_plugin(hosts: Hosts, name: str) -> None:
    found = address(hosts[name], task(hosts[name], "web"), "10.77.0.")
    assert ip_address(found) >= ip_address("10.77.0.100")


def test_network_driver_of_the_plugin_got_its_options(hosts: Hosts) -> None:
    (network,) = json.loads(hosts["node1"].check_output("docker network inspect fabric"))
    assert (network["Driver"], network["Scope"]) == ("acme/net:latest", "swarm")
    assert network["Options"] == {"tenant": "blue", "segment": "blue-1"}
