# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings for one fault each, injected into the evidence of a healthy cluster that was recorded on the lab."""

import json
import re
from collections.abc import Callable
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import held
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.journal import classify
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_engine import read_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.send_packets import next_peers
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.model import MISDIRECTED, OUTSIDE, Flow, Obstacle, Passage
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from fakes.evidence import Hosts, balancer, container, destroy, network, recorded, simulate
from fakes.growth import QUADRATIC, assert_growth

from .findings import diagnose

CHECKOUT = Path(__file__).resolve().parents[4]
ALL_NODES = ("node1", "node2", "node3")


@pytest.fixture
def hosts() -> Hosts:
    return recorded()


def lose_pings(hosts: Hosts, host: str, *networks: str, size: str = "small", peer: str = "") -> None:
    """Packets over these networks do not arrive at a host, or do not leave it."""
    for name, evidence in hosts.items():
        for ping in evidence["pings"]:
            if ping["network"] in networks and {host, peer or host} <= {name, node_at(hosts, ping["vtep"])}:
                ping.update({"full": False, size: False})


def node_at(hosts: Hosts, address: str) -> str:
    return next(name for name, evidence in hosts.items() if evidence["membership"]["node_addr"] == address)


def stop_connections(hosts: Hosts, host: str) -> None:
    """No other node reaches a host over TCP, and it reaches none."""
    for name, evidence in hosts.items():
        for address, found in evidence["reach"].items():
            if host in (name, node_at(hosts, address)):
                found.update({port: "timed out" for port in found if port.endswith("/tcp")})


def block_manager(hosts: Hosts) -> None:
    """node3 does not reach 2377/tcp of the manager, so its heartbeats are lost."""
    hosts["node3"]["reach"][hosts["node1"]["membership"]["node_addr"]]["2377/tcp"] = "timed out"
    next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node3")["state"] = "down"


def stop_engine(hosts: Hosts) -> None:
    """Docker is stopped on node3, as the other nodes see it, too."""
    hosts["node3"].update(engine={"error": "No Engine answers"}, networks={}, containers=[], addresses=None, pings=[], reach={})
    hosts["node3"]["units"]["docker"].update(active="inactive", state="dead")
    hosts["node3"]["membership"]["state"] = "unknown"
    node = next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node3")
    node["state"] = "down"
    lose_pings(hosts, "node3", "ingress", "front", "back")


def close_port(hosts: Hosts) -> None:
    """A rule on node2 drops VXLAN."""
    rule = "iptables: -A INPUT -p udp -m udp --dport 4789 -j DROP"
    peers = [hosts[name]["membership"]["node_addr"] for name in ("node1", "node3")]
    hosts["node2"]["firewall"]["denied"].append({"port": "4789/udp", "direction": "in", "rule": rule, "partial": False, "peers": peers})
    lose_pings(hosts, "node2", "ingress", "front")


def isolate(hosts: Hosts) -> None:
    """node3 is partitioned, and the others have forgotten it."""
    address = hosts["node3"]["membership"]["node_addr"]
    stop_connections(hosts, "node3")
    lose_pings(hosts, "node3", "ingress", "front", "back")
    for name in ("node1", "node2"):
        for each in hosts[name]["networks"].values():
            each["peers"] = {peer: own for peer, own in each["peers"].items() if own != address}


def lower_mtu(hosts: Hosts) -> None:
    hosts["node3"]["kernel"]["links"]["eth0"]["mtu"] = 1400
    lose_pings(hosts, "node3", "ingress", "front", "back", size="full")


def flush_ipsec(hosts: Hosts) -> None:
    hosts["node1"]["kernel"]["ipsec"] = {"states": [], "policies": []}
    lose_pings(hosts, "node1", "back")


def lose_mark(hosts: Hosts) -> None:
    for found in hosts["node1"]["firewall"]["encryption"].values():
        found["marked"] = False
    lose_pings(hosts, "node1", "back")


def flush_rules(hosts: Hosts) -> None:
    firewall = hosts["node2"]["firewall"]
    for port in firewall["published"].values():
        port["to"] = ""
    firewall["egress"]["translated"] = False
    firewall["encryption"] = {vni: {"marked": False, "guarded": False} for vni in firewall["encryption"]}


def reject_task(hosts: Hosts) -> None:
    """A stale VXLAN interface on node2 prevents a task of web."""
    link = {**hosts["node2"]["kernel"]["links"]["eth0"], "kind": "vxlan", "up": False, "vni": 4242, "addresses": []}
    hosts["node2"]["kernel"]["links"]["vx-001092-i2oyy"] = link
    task = next(each for each in hosts["node1"]["swarm"]["tasks"] if each["service"] == "web")
    node = hosts["node2"]["membership"]["node_id"]
    task.update(node=node, state="pending", age=60.0, error="error creating vxlan interface: file exists")


def overlap(hosts: Hosts) -> None:
    hosts["node2"]["addresses"]["routes"].append({"subnet": "10.20.1.0/25", "interface": "eth0"})


def lose_parameter(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"


def take_address(hosts: Hosts) -> None:
    """A container on node1 also has an address of another host."""
    address = next(each["networks"]["front"] for each in hosts["node2"]["containers"] if "front" in each["networks"])
    link = next(iter(container(hosts, "node1", "web")["links"].values()))
    link["addresses"].append(f"{address}/24")


def promote(hosts: Hosts) -> None:
    node = next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node2")
    node.update(role="manager", reachability="reachable")


def use_gwbridge(hosts: Hosts) -> None:
    hosts["node3"]["addresses"]["routes"].append({"subnet": "172.18.16.0/20", "interface": "eth0"})


def send_gossip(hosts: Hosts) -> None:
    last = hosts["node1"]["clock"] - 10
    hosts["node1"]["journal"]["gossip_key"] = {"count": 20, "last": last, "values": ["10.9.9.9:40000"]}


def fill_bridge(hosts: Hosts) -> None:
    links = hosts["node2"]["kernel"]["links"]
    bridge = links["docker_gwbridge"]["index"]
    links.update({f"filler{number}": {**links["eth0"], "addresses": [], "master": bridge} for number in range(1000)})


def leave(hosts: Hosts) -> None:
    """`docker swarm leave` on node3."""
    stop_engine(hosts)
    hosts["node3"]["engine"] = {"error": ""}
    hosts["node3"]["units"]["docker"].update(active="active", state="running")
    hosts["node3"]["membership"].update(state="inactive", role="", node_id="", node_addr="", data_path_addr="", managers=[])


def own_containers(hosts: Hosts, host: str, service: str) -> dict[str, Any]:
    """The first container of a service on a host, as its Engine lists it."""
    found: dict[str, Any] = next(each for each in hosts[host]["containers"] if each["service"] == service)
    return found


def stop_program(hosts: Hosts) -> None:
    """No container of web listens on its port for others."""
    for host in ("node1", "node2"):
        container(hosts, host, "web")["listening"] = {"8080/tcp": ["127.0.0.1"]}


def lose_default_route(hosts: Hosts) -> None:
    routes = hosts["node2"]["addresses"]["routes"]
    routes[:] = [route for route in routes if route["subnet"] != "0.0.0.0/0"]


def set_card_down(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["links"]["eth0"]["up"] = False
    stop_connections(hosts, "node2")
    lose_pings(hosts, "node2", "ingress", "front", "back")


def add_address_of_node3(hosts: Hosts) -> None:
    """node2 also has the address of node3, and its packets leave with it."""
    address = hosts["node3"]["membership"]["node_addr"]
    hosts["node2"]["kernel"]["links"]["eth0"]["addresses"].append(f"{address}/24")
    hosts["node2"]["reach"][address]["source"] = address
    lose_pings(hosts, "node3", "ingress", "front", "back")


def add_route(hosts: Hosts) -> None:
    """node2 sends packets for node3 to a router that does not exist."""
    address = hosts["node3"]["membership"]["node_addr"]
    hosts["node2"]["addresses"]["routes"].append({"subnet": f"{address}/32", "interface": "eth0"})
    hosts["node2"]["reach"][address].update({port: "timed out" for port in hosts["node2"]["reach"][address] if port.endswith("/tcp")})


def close_way_to_manager(hosts: Hosts) -> None:
    """A rule on the worker node3 drops its packets to 2377/tcp."""
    block_manager(hosts)
    rule = "iptables: -A OUTPUT -p tcp -m tcp --dport 2377 -j DROP"
    peers = [hosts["node1"]["membership"]["node_addr"]]
    hosts["node3"]["firewall"]["denied"].append({"port": "2377/tcp", "direction": "out", "rule": rule, "partial": False, "peers": peers})
    hosts["node3"]["firewall"]["denied"][0]["fixes"] = {peer: {"commands": ["iptables -D OUTPUT 1"]} for peer in peers}


def fail_to_start(hosts: Hosts) -> None:
    """dockerd fails for a reason that the doctor does not know. An earlier start failed for another one."""
    stop_engine(hosts)
    hosts["node3"]["units"]["docker"].update(active="failed", state="failed")
    clock = hosts["node3"]["clock"]
    hosts["node3"]["journal"].update(
        no_space={"count": 1, "last": clock - 1800, "values": []}, start_failed={"count": 3, "last": clock - 20, "values": []}
    )


def set_weight(hosts: Hosts) -> None:
    """The load balancer of node1 sends nothing to one of the tasks of web."""
    backends = next(each for each in balancer(hosts, "node1", "ingress")["ipvs"].values() if each)
    backends[next(iter(backends))] = 0


def lose_own_address(hosts: Hosts) -> None:
    own = next(address for address, each in hosts["node2"]["networks"]["front"]["endpoints"].items() if not each["name"])
    for link in balancer(hosts, "node2", "front")["links"].values():
        link["addresses"] = [address for address in link["addresses"] if not address.startswith(f"{own}/")]


def drop_in_network(hosts: Hosts) -> None:
    network(hosts, "node2", "front")["denied"] = ["-t filter -A FORWARD -j DROP"]
    lose_pings(hosts, "node2", "front")


def filter_packets(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["shaped"]["eth0"] = "clsact"
    lose_pings(hosts, "node2", "ingress", "front")


def use_other_table(hosts: Hosts) -> None:
    """node2 sends its packets for node3 to another router."""
    hosts["node2"]["kernel"]["rules"].append(f"to {hosts['node3']['membership']['node_addr']} lookup 100")
    for name, other in (("node2", "node3"), ("node3", "node2")):
        for ping in hosts[name]["pings"]:
            if node_at(hosts, ping["vtep"]) == other:
                ping.update(full=False, small=False)


def copy_mac(hosts: Hosts) -> None:
    hosts["node3"]["kernel"]["links"]["eth0"]["mac"] = hosts["node2"]["kernel"]["links"]["eth0"]["mac"]
    lose_pings(hosts, "node3", "ingress", "front", "back")


def copy_hostname(hosts: Hosts) -> None:
    """node2 has the hostname node3."""
    next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node2")["hostname"] = "node3"


def redirect_port(hosts: Hosts) -> None:
    rule = "iptables: -t nat -A PREROUTING -p tcp -m tcp --dport 8080 -j REDIRECT --to-ports 9999"
    hosts["node2"]["firewall"]["published"]["8080/tcp"] = {"to": ":9999"}
    deletion = "iptables -t nat -D PREROUTING 1"
    flow = Flow(OUTSIDE, "tcp", "192.0.2.1", "10.97.0.12", 8080, "eth0")
    obstacle = Obstacle(MISDIRECTED, rule, "a rule sends the packets to port 9999 of this host", commands=[deletion])
    hosts["node2"]["flows"] = [asdict(Passage(flow, (), [obstacle]))]


def drop_large_packets(hosts: Hosts) -> None:
    """A rule that depends on the size. Without lost packets, it has no finding."""
    close_port(hosts)
    rule = "iptables: -A INPUT -p udp -m udp --dport 4789 -m length --length 1000:65535 -j DROP"
    hosts["node2"]["firewall"]["denied"][0].update(rule=rule, partial=True, uncertain=True)
    for evidence in hosts.values():
        for ping in evidence["pings"]:
            ping["small"] = True


def remove_node(hosts: Hosts) -> None:
    """`docker node rm --force node3`. Its Engine tries to connect, and the manager refuses it."""
    nodes = hosts["node1"]["swarm"]["nodes"]
    nodes[:] = [node for node in nodes if node["hostname"] != "node3"]
    hosts["node3"]["membership"]["state"] = "pending"


def change_data_folder(hosts: Hosts) -> None:
    leave(hosts)
    hosts["node3"]["engine"]["root"] = "/srv/docker"
    hosts["node3"]["settings"]["left_state"] = "/var/lib/docker"


def start_own_swarm(hosts: Hosts) -> None:
    """node3 has left the swarm, and has created one."""
    swarm, member = hosts["node1"]["swarm"], hosts["node1"]["membership"]
    address = hosts["node3"]["membership"]["node_addr"]
    leave(hosts)
    own = {"node_id": "own", "cluster_id": "own", "role": "manager", "state": "active", "live_manager": True}
    hosts["node3"]["membership"].update({**member, **own, "node_addr": address, "data_path_addr": address})
    node = {**next(each for each in swarm["nodes"] if each["hostname"] == "node1"), "id": "own", "hostname": "node3"}
    hosts["node3"]["swarm"] = {**swarm, "nodes": [node], "services": [], "tasks": [], "networks": []}
    hosts["node3"]["clock"] += 5


def drain_needed_node(hosts: Hosts) -> None:
    swarm = hosts["node1"]["swarm"]
    node = next(each for each in swarm["nodes"] if each["hostname"] == "node3")
    node["availability"] = "drain"
    service = next(each for each in swarm["services"] if each["name"] == "web")
    service["suitable"] = [node["id"]]
    error = "no suitable node (scheduling constraints not satisfied on 2 nodes; 1 node not available for new tasks)"
    task = next(each for each in swarm["tasks"] if each["service"] == "web")
    swarm["tasks"].append(
        {**task, "id": "new", "state": "pending", "wanted": "running", "node": "", "age": 60.0, "error": error, "addresses": {}}
    )


FAULTS: dict[str, tuple[Callable[[Hosts], object], str, str, str]] = {
    "a host that has left the swarm": (leave, "F113", "node3", "Run the playbook site"),
    "wrong clock of the manager": (lambda hosts: hosts["node1"]["host"].update(clock_offset=900.0), "F14", "node1", "ahead"),
    "no program on the published port": (stop_program, "F110", "swarm", "8080/tcp"),
    "a container that was disconnected": (
        lambda hosts: own_containers(hosts, "node1", "web")["networks"].pop("front"),
        "F107",
        "node1",
        "not connected to network front",
    ),
    "another nameserver": (
        lambda hosts: own_containers(hosts, "node1", "web").update(nameservers=["192.0.2.53"]),
        "F107",
        "node1",
        "192.0.2.53",
    ),
    "a rule in a container": (
        lambda hosts: container(hosts, "node1", "web").update(denied=["-A INPUT -p tcp -m tcp --dport 8080 -j DROP"]),
        "F63",
        "node1",
        "--dport 8080 -j DROP",
    ),
    "no default route": (lose_default_route, "F13", "node2", "default route"),
    "a card that is down": (set_card_down, "F105", "node2", "ip link set dev eth0 up"),
    "the address of another node": (add_address_of_node3, "F115", "node2", "ip address del"),
    "a closed way to the manager": (close_way_to_manager, "F01", "node3", "iptables -D OUTPUT"),
    "dockerd does not start": (fail_to_start, "F102", "node3", "not known. dockerd does not start"),
    "a backend without weight": (set_weight, "F49", "node1", "weight is 0"),
    "a load balancer without its address": (lose_own_address, "F49", "node2", "ip address add"),
    "no route from the routing mesh": (
        lambda hosts: balancer(hosts, "node3", "ingress")["routes"].pop("0.0.0.0/0"),
        "F49",
        "node3",
        "ip route add default",
    ),
    "no evidence": (lambda hosts: hosts.update(node2={"error": "Connection refused"}), "F101", "node2", "Connection refused"),
    "Docker is stopped": (stop_engine, "F102", "node3", "systemctl start docker"),
    "no new networks": (lambda hosts: hosts["node2"]["membership"].update(restart_needed=True), "F116", "node2", "Restart Docker"),
    "the disk is full": (lambda hosts: hosts["node1"]["disks"][0].update(free_space=0.4), "F104", "node1", "0.4 %"),
    "wrong clock": (lambda hosts: hosts["node3"]["host"].update(clock_offset=-900.0), "F14", "node3", "behind"),
    "a closed management port": (block_manager, "F01", "node3", "2377/tcp"),
    "a closed port": (close_port, "F01", "node2", "--dport 4789 -j DROP"),
    "VXLAN is lost between hosts": (lambda hosts: lose_pings(hosts, "node2", "ingress", "front"), "F01", "node2", "4789/udp"),
    "ESP is lost between hosts": (lambda hosts: lose_pings(hosts, "node2", "back"), "F04", "node2", "ESP"),
    "large packets are lost": (lambda hosts: lose_pings(hosts, "node2", "ingress", "front", "back", size="full"), "F07", "node2", "large"),
    "a partition": (isolate, "F01", "node3", "all packets"),
    "a smaller MTU": (lower_mtu, "F07", "node3", "Set the MTU of eth0 to 1500"),
    "no forwarding": (lose_parameter, "F28", "node2", "sysctl -w net.ipv4.ip_forward=1"),
    "IPsec is flushed": (flush_ipsec, "F73", "node1", "Restart Docker on this node"),
    "packets are not marked for IPsec": (lose_mark, "F71", "node1", "-j MARK --set-mark 13681891"),
    "rules are flushed": (flush_rules, "F61", "node2", "port 8080/tcp of web"),
    "a stale interface": (reject_task, "F36", "node2", "ip link delete vx-001092-i2oyy"),
    "a used subnet": (overlap, "F15", "swarm", "route on eth0 of node2"),
    "no ingress sandbox": (lambda hosts: destroy(hosts, "node3", "ingress_sbox"), "F54", "node3", "ingress_sbox"),
    "a paused container": (lambda hosts: hosts["node1"]["containers"][0].update(state="paused"), "F109", "node1", "docker unpause"),
    "a stopped program": (lambda hosts: hosts["node1"]["containers"][0].update(state="suspended"), "F109", "node1", "SIGSTOP"),
    "IPVS is flushed": (lambda hosts: balancer(hosts, "node1", "ingress").update(ipvs={}), "F49", "node1", "IPVS has no service for web"),
    "a load balancer that does not forward": (
        lambda hosts: balancer(hosts, "node2", "back")["parameters"].update(ip_forward="0"),
        "F28",
        "node2",
        "sysctl -w net.ipv4.ip_forward=1",
    ),
    "an interface that is down": (
        lambda hosts: network(hosts, "node1", "back")["links"]["vxlan0"].update(up=False),
        "F105",
        "node1",
        "vxlan0",
    ),
    "no neighbor": (lambda hosts: network(hosts, "node1", "front")["neighbors"].clear(), "F106", "node1", "ip neighbor replace"),
    "a foreign address": (take_address, "F23", "node1", "ip address del"),
    "two managers": (promote, "F40", "swarm", "node1, node2"),
    "live-restore": (lambda hosts: hosts["node2"]["settings"].update(live_restore=True), "F38", "node2", "live-restore"),
    "a route to docker_gwbridge": (use_gwbridge, "F20", "node3", "172.18.16.0/20 on eth0"),
    "foreign gossip": (send_gossip, "F47", "node1", "10.9.9.9"),
    "a full bridge": (fill_bridge, "F22", "node2", "docker_gwbridge"),
    "a container without a route to its network": (
        lambda hosts: container(hosts, "node3", "agent")["routes"].pop("10.20.1.0/24"),
        "F107",
        "node3",
        "ip route add 10.20.1.0/24 dev eth0",
    ),
    "a container with another default route": (
        lambda hosts: container(hosts, "node3", "agent")["routes"].update({"0.0.0.0/0": "10.20.1.1"}),
        "F107",
        "node3",
        "ip route replace default via 172.18.0.1",
    ),
    "a container that is not connected to its host": (
        lambda hosts: container(hosts, "node3", "agent")["links"]["eth1"].update(up=False),
        "F105",
        "node3",
        "ip link set dev eth1 up",
    ),
    "a container without loopback": (
        lambda hosts: container(hosts, "node1", "web").update(loopback=False),
        "F105",
        "node1",
        "ip link set dev lo up",
    ),
    "a wrong neighbor in a container": (
        lambda hosts: container(hosts, "node3", "agent")["neighbors"].update({"10.20.1.3": "02:00:00:00:00:99"}),
        "F107",
        "node3",
        "ip neighbor del 10.20.1.3 dev eth0",
    ),
    "a load balancer without a route": (
        lambda hosts: balancer(hosts, "node3", "front")["routes"].pop("10.20.1.0/24"),
        "F49",
        "node3",
        "ip route add 10.20.1.0/24",
    ),
    "a load balancer without an interface": (
        lambda hosts: (balancer(hosts, "node3", "front")["links"].clear(), lose_pings(hosts, "node3", "front")),
        "F114",
        "node3",
        "Restart Docker",
    ),
    "a blocked port of a bridge": (
        lambda hosts: network(hosts, "node1", "back")["links"]["vxlan0"].update(blocked=True),
        "F105",
        "node1",
        "bridge link set dev vxlan0 state 3",
    ),
    "another VXLAN port": (
        lambda hosts: (network(hosts, "node1", "back")["links"]["vxlan0"].update(port=8472), lose_pings(hosts, "node1", "back")),
        "F105",
        "node1",
        "port 8472, not to 4789",
    ),
    "a rule in the namespace of a network": (drop_in_network, "F63", "node2", "iptables -t filter -D FORWARD -j DROP"),
    "a slow queue": (lambda hosts: hosts["node2"]["kernel"]["shaped"].update(eth0="tbf"), "F108", "node2", "tc qdisc del dev eth0 root"),
    "no route to docker_gwbridge": (
        lambda hosts: hosts["node2"]["kernel"]["routes"].pop("172.18.0.0/16"),
        "F21",
        "node2",
        "ip route add 172.18.0.0/16 dev docker_gwbridge",
    ),
    "the MAC address of another node": (copy_mac, "F115", "node3", "also the one of node2"),
    "the hostname of another node": (copy_hostname, "F43", "node2", "hostnamectl"),
    "a redirected port": (redirect_port, "F63", "node2", "iptables -t nat -D PREROUTING"),
    "a rule for large packets": (drop_large_packets, "F108", "node2", "--length 1000:65535"),
    "a removed node that connects again": (remove_node, "F113", "node3", "removed from the swarm"),
    "another data folder": (change_data_folder, "F113", "node3", "data-root: /var/lib/docker"),
    "a worker with its own swarm": (start_own_swarm, "F113", "node3", "swarm"),
    "an Engine that ends again and again": (
        lambda hosts: hosts["node3"]["units"]["docker"].update(restarts=7, uptime=12.0),
        "F102",
        "node3",
        "restarted it 7 times",
    ),
    "an Engine that does not start at boot": (
        lambda hosts: hosts["node3"]["units"]["docker"].update(enabled=False),
        "F102",
        "node3",
        "systemctl enable docker",
    ),
    "a drained node that a service needs": (drain_needed_node, "F112", "swarm", "node3 (drain)"),
    "no DNS": (lambda hosts: container(hosts, "node1", "web").update(dns=False), "F107", "node1", "DNS"),
}
"""The change of the evidence, and the finding: its ID, its host, and a part of its text."""


def text(finding: Finding) -> str:
    return " ".join(str(value) for value in vars(finding).values())


def test_a_healthy_swarm_has_no_findings(hosts: Hosts) -> None:
    assert diagnose(hosts) == ()


def test_usual_differences_of_hosts_are_no_findings(hosts: Hosts) -> None:
    """A VPN with its own routing table, a default route over another interface, and a firewall with filters of tc."""
    hosts["node2"]["kernel"]["rules"] += ["not from all fwmark 0xca6c lookup 51820", "from all lookup 100"]
    hosts["node2"]["kernel"]["routes"]["0.0.0.0/0"] = "10.97.1.1"
    hosts["node3"]["kernel"]["shaped"]["eth0"] = "clsact"
    assert diagnose(hosts) == ()


@pytest.mark.parametrize("fault", FAULTS)
def test_one_fault_is_one_finding(hosts: Hosts, fault: str) -> None:
    inject, identity, host, words = FAULTS[fault]
    inject(hosts)
    found = diagnose(hosts)
    assert {(finding.id, finding.host) for finding in found} == {(identity, host)}
    assert words in " ".join(map(text, found))


@pytest.mark.parametrize("inject", [add_route, filter_packets, use_other_table])
def test_a_setting_that_can_be_right_is_not_named_as_the_cause(hosts: Hosts, inject: Any) -> None:
    """The comparison of the nodes shows it."""
    inject(hosts)
    (found,) = diagnose(hosts)
    assert (found.id, found.cause[:9], found.repair) == ("F01", "not known", None)


@pytest.mark.parametrize("fault", FAULTS)
def test_no_cause_blames_somebody_whom_nobody_has_seen(hosts: Hosts, fault: str) -> None:
    FAULTS[fault][0](hosts)
    assert not re.search(r"another program|by hand|was (deleted|added|changed)|missed", " ".join(each.cause for each in diagnose(hosts)))


def test_two_faults_are_two_findings(hosts: Hosts) -> None:
    lower_mtu(hosts)
    balancer(hosts, "node1", "ingress").update(ipvs={})
    assert {(finding.id, finding.host) for finding in diagnose(hosts)} == {("F07", "node3"), ("F49", "node1")}


def test_a_cause_lists_what_it_explains(hosts: Hosts) -> None:
    stop_engine(hosts)
    (finding,) = diagnose(hosts)
    assert "node3: node: the managers list the node as down" in finding.explains


def test_new_containers_are_not_compared(hosts: Hosts) -> None:
    """The other nodes learn of a container only after a moment."""
    new = next(each for each in hosts["node2"]["containers"] if each["service"] == "web")
    new["created"] = hosts["node2"]["clock"] - 5
    address = new["networks"]["back"]
    network(hosts, "node1", "back")["neighbors"].pop(address)
    assert diagnose(hosts) == ()


def test_a_repair_has_no_values_that_could_be_options(hosts: Hosts) -> None:
    """The names of interfaces come from the hosts."""
    links = hosts["node2"]["kernel"]["links"]
    links["vx- -all"] = {**links["eth0"], "kind": "vxlan", "up": False, "vni": 4242, "addresses": []}
    (finding,) = diagnose(hosts)
    assert finding.id == "F36"
    assert finding.repair is None


def test_every_finding_is_documented() -> None:
    code = "".join(path.read_text() for path in (CHECKOUT / "plugins/plugin_utils/_doctor").rglob("*.py"))
    code += (CHECKOUT / "plugins/plugin_utils/_edge/answers.py").read_text()
    rows = re.findall(r"^\| (F[\d, F]+) \|", (CHECKOUT / "docs/diagnosis/findings.md").read_text(), re.MULTILINE)
    assert {each for row in rows for each in row.split(", ")} == set(re.findall(r'"(F\d+)"', code))


@pytest.mark.slow
def test_the_time_grows_with_the_evidence() -> None:
    """With networks of 20 hosts, the evidence is linear. The hosts outside of the ingress network each have a finding."""

    def prepare(count: int) -> Callable[[], None]:
        evidence = simulate(count, on_ingress=20)

        def find_the_faults() -> None:
            assert [finding.id for finding in diagnose(evidence)] == ["F54"] * (count - 20)

        return find_the_faults

    assert_growth(prepare, 1000, below=12)


@pytest.mark.slow
def test_the_time_for_a_fault_between_all_hosts_grows_with_their_pairs() -> None:
    def prepare(count: int) -> Callable[[], None]:
        evidence = simulate(count)
        for host in evidence.values():
            for known in host["networks"].values():
                known["peers"] = {"own": host["membership"]["node_addr"]}

        def find_the_faults() -> None:
            assert {finding.id for finding in diagnose(evidence)} == {"F46"}

        return find_the_faults

    assert_growth(prepare, 160, below=QUADRATIC)


def test_parameters_of_ipvs_matter_only_where_it_has_services(hosts: Hosts) -> None:
    state = balancer(hosts, "node1", "ingress")
    state["parameters"]["vs/conntrack"] = "0"
    assert [finding.id for finding in diagnose(hosts)] == ["F29"]
    # Docker sets the parameter together with the first published port
    balancer(hosts, "node1", "ingress")["ipvs"] = {}
    assert "F29" not in {finding.id for finding in diagnose(hosts)}


@pytest.mark.parametrize(("seconds", "found"), [(1.0, ["F03"]), (60.0, [])], ids=["now", "some time ago"])
def test_gossip_that_arrives_only_over_tcp(hosts: Hosts, seconds: float, found: list[str]) -> None:
    """Docker seems to work. Only the journals of the nodes show the lost packets, each second."""
    names = {address: name for name, address in hosts["node1"]["networks"]["ingress"]["peers"].items()}
    blocked = names[hosts["node3"]["membership"]["node_addr"]]
    for host in ("node1", "node2"):
        recent = [[hosts[host]["clock"] - seconds * number, blocked] for number in range(5, 0, -1)]
        hosts[host]["journal"]["gossip_udp"] = {"count": 9, "last": recent[-1][0], "values": [blocked], "recent": recent}
    assert [(finding.id, finding.host) for finding in diagnose(hosts)] == [(identity, "node3") for identity in found]


def test_only_tasks_of_global_services_are_removed(hosts: Hosts) -> None:
    """A new task writes the IPsec states again. That of a replicated service can start on another node, without its local volumes."""
    # the name of a task has its slot, or the ID of its node
    others: Hosts = json.loads(re.sub(r"\b(web|api)\.[0-9]\.", r"\1.7gq1kdx4.", json.dumps(hosts)))
    for each, removed in ((hosts, False), (others, True)):
        flush_ipsec(each)
        (finding,) = diagnose(each)
        assert finding.fix.startswith("Run on this host: docker rm -f") is removed


@pytest.mark.parametrize(
    ("rule", "repaired"),
    [
        ("-A INPUT -p udp -m udp --dport 4789 -j DROP", True),
        ("-A INPUT -j DROP", False),
        ("-A DOCKER-USER -p udp -m udp --dport 4789 -j DROP", False),
        ("-t raw -A PREROUTING -p udp -m udp --dport 4789 -j DROP", True),
    ],
)
def test_a_closed_port_is_opened_only_for_the_nodes(hosts: Hosts, rule: str, repaired: bool) -> None:
    """Without the rule that drops the packets, all clients could reach the port. A rule for all packets ends an allow list."""
    close_port(hosts)
    hosts["node2"]["firewall"]["denied"][0]["rule"] = f"iptables: {rule}"
    (finding,) = diagnose(hosts)
    commands = finding.repair.commands if finding.repair else ()
    assert bool(commands) is repaired
    assert all(("-I" in command, "-s" in command, command[-1]) == (True, True, "ACCEPT") for command in commands)


def test_docker_is_not_restarted_if_its_library_is_missing(hosts: Hosts) -> None:
    """The Engine works, but the doctor cannot ask it."""
    hosts["node2"].update(engine={"error": "The Python library docker is missing"}, networks={}, containers=[], addresses=None, pings=[])
    (finding,) = [finding for finding in diagnose(hosts) if finding.host == "node2"]
    assert (finding.id, finding.repair) == ("F102", None)


def test_a_network_has_a_bridge_for_each_subnet(hosts: Hosts) -> None:
    links = network(hosts, "node1", "front")["links"]
    links["br1"] = {**links["br0"], "index": 900}
    links["vxlan1"] = {**links["vxlan0"], "index": 901, "master": 900}
    assert diagnose(hosts) == ()


def test_a_port_that_was_in_use_is_reported_until_it_is_free_or_docker_restarts(hosts: Hosts) -> None:
    host = hosts["node1"]
    host["journal"]["port_in_use"] = {"count": 1, "last": host["clock"] - 60, "values": ["8080"]}
    host["units"]["docker"]["uptime"] = 3600.0
    host["listening"] = ["8080/tcp"]
    assert [finding.id for finding in diagnose(hosts)] == ["F55"]
    host["listening"] = []
    assert diagnose(hosts) == ()
    host["listening"], host["units"]["docker"]["uptime"] = ["8080/tcp"], 30.0
    assert diagnose(hosts) == ()


def test_a_job_that_succeeded_later_has_no_finding(hosts: Hosts) -> None:
    swarm = hosts["node1"]["swarm"]
    swarm["services"].append({**swarm["services"][0], "name": "backup", "mode": "replicated-job", "ports": [], "networks": []})
    task = {**swarm["tasks"][0], "service": "backup", "addresses": {}, "age": 60.0, "slot": 1}
    swarm["tasks"] += [
        {**task, "id": "t1", "state": "failed", "wanted": "shutdown", "error": "task: non-zero exit (1)"},
        {**task, "id": "t2", "state": "complete", "wanted": "complete", "error": ""},
    ]
    assert diagnose(hosts) == ()


def test_the_backend_of_a_running_task_stays_if_the_engine_has_lost_its_record(hosts: Hosts) -> None:
    hosts["node1"]["networks"]["front"]["services"]["web"]["tasks"].popitem()
    assert [(finding.id, finding.repair) for finding in diagnose(hosts)] == [("F46", None)]


def test_a_backend_with_the_address_of_another_service_is_stale(hosts: Hosts) -> None:
    services = hosts["node1"]["networks"]["front"]["services"]
    balancer(hosts, "node1", "front")["ipvs"][str(services["web"]["mark"])][min(services["agent"]["tasks"])] = 1
    assert [finding.id for finding in diagnose(hosts)] == ["F49"]


def test_a_host_without_nat_rules_does_not_show_whether_esp_arrives(hosts: Hosts) -> None:
    hosts["node2"]["esp"].update(seen={}, read=max(each["esp"]["read"] for each in hosts.values()))
    assert [finding.id for finding in diagnose(hosts)] == ["F04"]
    hosts["node2"]["firewall"]["egress"]["translated"] = False
    assert [finding.id for finding in diagnose(hosts)] == ["F61"]


def test_docker_is_not_restarted_for_rules_that_it_is_told_not_to_create(hosts: Hosts) -> None:
    hosts["node2"]["settings"]["without_iptables"] = True
    assert diagnose(hosts) == ()
    flush_rules(hosts)
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.repair) == ("F67", "node2", None)
    assert "iptables: null" in finding.fix


def test_docker_is_not_restarted_for_rules_that_cannot_return_to_their_table(hosts: Hosts) -> None:
    flush_rules(hosts)
    hosts["node2"]["firewall"]["replaced"] = ["filter"]
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.repair, "nft delete table ip filter" in finding.fix) == ("F67", None, True)


def test_the_only_manager_without_peers_needs_a_restart_of_the_workers(hosts: Hosts) -> None:
    own = hosts["node1"]["membership"]["node_addr"]
    for name, host in hosts.items():
        host["journal"] = {}
        for each in host["networks"].values():
            each["peers"] = {peer: at for peer, at in each["peers"].items() if (at == own) == (name == "node1")}
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host) == ("F46", "node1")
    assert finding.cause.startswith("node1 is the only manager") and "restart Docker on the workers" in finding.fix
    assert str(finding.repair) == "join-gossip 10.97.0.13 10.97.0.12"


def test_the_file_that_turns_forwarding_off_is_named(hosts: Hosts) -> None:
    lose_parameter(hosts)
    hosts["node2"]["settings"]["against_forwarding"] = ["/etc/sysctl.d/60-hardening.conf"]
    (finding,) = diagnose(hosts)
    assert "60-hardening.conf" in finding.cause and "--tags host" in finding.whole_fix and finding.repair


def test_a_node_that_was_briefly_unreachable_has_no_closed_port(hosts: Hosts) -> None:
    peers = hosts["node1"]["networks"]["ingress"]["peers"]
    (name,) = (name for name, address in peers.items() if address == hosts["node2"]["membership"]["node_addr"])
    del peers[name]
    for host in hosts.values():
        host["journal"] = {}
    assert [finding.id for finding in diagnose(hosts)] == ["F03"]
    hosts["node1"]["journal"]["gossip_lost"] = {"count": 1, "last": hosts["node1"]["clock"] - 10, "values": [name], "recent": []}
    assert [(finding.id, finding.host) for finding in diagnose(hosts)] == [("F46", "node2")]


def test_dns_returns_the_address_of_a_removed_task(hosts: Hosts) -> None:
    addresses = [*hosts["node2"]["networks"]["front"]["services"]["web"]["tasks"]]
    hosts["node2"]["dns"] = [{"network": "front", "service": "web", "addresses": addresses}]
    assert diagnose(hosts) == ()
    addresses.append("10.20.1.250")
    (finding,) = diagnose(hosts)
    assert (finding.host, finding.seen) == ("node2", "tasks.web on network front returns 10.20.1.250, where no task runs")


def test_a_service_without_a_mark_needs_a_restart_and_no_rule_with_the_mark_0(hosts: Hosts) -> None:
    hosts["node2"]["networks"]["front"]["services"]["web"]["mark"] = 0
    hosts["node2"]["units"]["docker"]["uptime"] = 50.0
    assert diagnose(hosts) == (), "this is usual after a start"
    hosts["node2"]["units"]["docker"]["uptime"] = 500.0
    (finding,) = diagnose(hosts)
    assert finding.id == "F49" and finding.repair and finding.repair.restarts_docker


def test_an_engine_that_fails_to_list_the_services_of_a_network_still_answers(hosts: Hosts) -> None:
    front = hosts["node2"]["networks"]["front"]
    document = {"Id": front["id"], "Name": "front", "Driver": "overlay", "Scope": "swarm"}

    class Panicking:
        def get(self, path: str, query: Any = None) -> Any:
            if query:
                raise EngineUnreachable("Remote end closed connection without response")
            return [document] if path == "/networks" else document

    found = read_networks(Panicking(), (), [{"networks": ["front"]}])["front"]
    hosts["node2"]["units"]["docker"]["uptime"] = 500.0
    front.update(services=found["services"], services_unknown=found["services_unknown"])
    assert [(finding.id, finding.subject) for finding in diagnose(hosts)] == [("F49", "load balancer of network front")]


def test_a_container_that_starts_need_not_answer_pings(hosts: Hosts) -> None:
    hosts["node2"]["networks"]["back"]["endpoints"]["10.20.2.99"] = {"mac": "02:42:0a:14:02:63", "name": "web.3.starting"}
    lost = {"network": "back", "vtep": hosts["node2"]["membership"]["node_addr"], "address": "10.20.2.99", "small": False, "full": False}
    hosts["node1"]["pings"].append(lost)
    assert diagnose(hosts) == ()


@pytest.mark.parametrize(
    ("version", "restarts"), [("26.1.5+dfsg1", False), ("28.5.2", False), ("25.0.12", False), ("25.0.13", True), ("29.7.2", True)]
)
def test_a_new_container_repairs_ipsec_only_on_engines_that_then_write_it_again(hosts: Hosts, version: str, restarts: bool) -> None:
    flush_ipsec(hosts)
    hosts["node1"]["engine"]["version"] = version
    next(each for each in hosts["node1"]["containers"] if "back" in each["networks"])["name"] = "agent.x1.y1"
    for endpoint in hosts["node1"]["networks"]["back"]["endpoints"].values():
        endpoint["name"] = endpoint["name"] and "agent.x1.y1"
    (finding,) = diagnose(hosts)
    assert finding.repair and (finding.id, finding.repair.restarts_docker) == ("F73", restarts)


def test_a_full_disk_of_containerd_is_found_beside_a_free_one_of_docker(hosts: Hosts) -> None:
    hosts["node2"]["disks"].append({"path": "/var/lib/containerd", "free_space": 0.1, "free_files": 50.0, "read_only": False})
    assert [(each.id, each.host, each.subject) for each in diagnose(hosts)] == [("F104", "node2", "disk of /var/lib/containerd")]


def test_peers_are_addresses_in_their_usual_spelling() -> None:
    assert next_peers(["10.0.0.2", "FD97:0::B", "fd97::b", "db.example.org", "cafe.de", "", "10.0.0.1"], "10.0.0.1") == [
        "10.0.0.2",
        "fd97::b",
    ]


@pytest.mark.parametrize(("version", "found"), [("29.8.0", ["F55"]), ("29.7.2", ["F55", "F61"])])
def test_a_port_in_use_explains_its_missing_rule_from_29_8_on(hosts: Hosts, version: str, found: list[str]) -> None:
    host = hosts["node2"]
    host["engine"]["version"] = version
    host["journal"]["port_in_use"] = {"count": 1, "last": host["clock"], "values": ["8080"]}
    host["listening"] = ["8080/tcp"]
    # with the rule, a new Engine has tried again and succeeded
    assert [each.id for each in diagnose(hosts)] == ([] if version == "29.8.0" else ["F55"])
    host["firewall"]["published"]["8080/tcp"]["to"] = ""
    assert [each.id for each in diagnose(hosts)] == found
    assert ("restart with `-e service=web`" in diagnose(hosts)[0].fix) == (found == ["F55"])


@pytest.mark.parametrize(("network_id", "found"), [("current", []), ("earlier", [("F117", "node3", True)])])
def test_a_network_of_an_earlier_swarm_explains_the_tasks_that_do_not_start(hosts: Hosts, network_id: str, found: list[Any]) -> None:
    for name, own in (("node1", "current"), ("node3", network_id)):
        hosts[name]["host"]["_held"] = held("id", [{"Id": own, "Name": "front", "Scope": "swarm"}], [])
    task = next(each for each in hosts["node1"]["swarm"]["tasks"] if each["node"] == hosts["node3"]["membership"]["node_id"])
    task.update({"state": "starting", "age": 200.0} if found else {})
    assert [(each.id, each.host, each.repair and each.repair.restarts_docker) for each in diagnose(hosts)] == found


def test_a_learned_forwarding_entry_is_named_before_it_expires(hosts: Hosts) -> None:
    state = network(hosts, "node1", "front")
    mac = min(state["forwarding"])
    state["learned"] = ["02:00:00:00:00:99"]
    assert diagnose(hosts) == ()
    state["learned"] = [mac]
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.seen) == ("F106", "node1", "their forwarding entries (FDB) are not permanent")
    assert f"bridge fdb replace {mac}" in finding.fix
    hosts["node1"]["journal"] = classify(['1.0 node1 dockerd[9]: level=warning msg="overlay: failed to add peer entry"'])
    assert '"failed to add peer entry"' in diagnose(hosts)[0].cause


def test_the_original_of_a_clone_is_the_one_cause(hosts: Hosts) -> None:
    original = hosts["node2"]["membership"]["node_addr"]
    for evidence in hosts.values():
        for known in evidence["networks"].values():
            known["peers"] = {name: address for name, address in known["peers"].items() if address != original}
    (finding,) = diagnose(hosts)
    assert (finding.id, finding.host, finding.subject) == ("F46", "node2", "gossip")
    assert finding.repair.restarts_docker
