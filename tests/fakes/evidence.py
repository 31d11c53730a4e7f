# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evidence of healthy clusters: one that was recorded on the lab, and simulated ones with any number of hosts."""

import ipaddress
import json
from pathlib import Path
from typing import Any

Hosts = dict[str, Any]
RECORDED = Path(__file__).resolve().parents[1] / "unit" / "diagnosis" / "doctor" / "recorded"

HOSTS_ON_NETWORK = 20
CLOCK = 1_800_000_000.0


def recorded(folder: str = "") -> Hosts:
    """The evidence of three nodes with the cluster of inventories/lab: node1 is the manager. Engine 26.1, or that of a folder."""
    return {path.stem: json.loads(path.read_text()) for path in sorted((RECORDED / folder).glob("*.json"))}


def destroy(hosts: Hosts, host: str, name: str) -> None:
    """Delete a namespace as the kernel does, with the other ends of its veth pairs."""
    namespaces = hosts[host]["namespaces"]
    peers = {link["peer"] for link in namespaces.pop(name)["links"].values() if link["kind"] == "veth"}
    for state in namespaces.values():
        state["links"] = {key: link for key, link in state["links"].items() if link["kind"] != "veth" or link["index"] not in peers}


def network(hosts: Hosts, host: str, name: str) -> Any:
    """The namespace of an overlay network on a host."""
    return next(state for key, state in hosts[host]["namespaces"].items() if key.endswith(hosts[host]["networks"][name]["id"][:10]))


def balancer(hosts: Hosts, host: str, name: str) -> Any:
    """The namespace of the load balancer of a network on a host."""
    return hosts[host]["namespaces"]["ingress_sbox" if name == "ingress" else f"lb_{hosts[host]['networks'][name]['id'][:9]}"]


def container(hosts: Hosts, host: str, service: str) -> Any:
    """The namespace of the first container of a service on a host."""
    own = next(each for each in hosts[host]["containers"] if each["service"] == service)
    states = (state for state in hosts[host]["namespaces"].values() if state["kind"] == "container")
    address = next(iter(own["networks"].values()))
    return next(
        state for state in states if any(each.startswith(f"{address}/") for link in state["links"].values() for each in link["addresses"])
    )


def _mac(address: str) -> str:
    return "02:42:" + ":".join(f"{byte:02x}" for byte in ipaddress.ip_address(address).packed)


def _link(index: int, kind: str, mtu: int, *addresses: str, **values: Any) -> dict[str, Any]:
    common = {"index": index, "kind": kind, "up": True, "carrier": True, "mtu": mtu, "mac": "", "master": 0, "peer": 0}
    return {**common, "addresses": list(addresses), **values}


class Overlay:
    """A network with a load balancer and a task on each of its hosts. Its neighbors are the same document for all hosts."""

    def __init__(self, number: int, hosts: range, name: str) -> None:
        self.id = f"{number:025d}"[::-1]
        self.name, self.hosts, self.vni = name, hosts, 4097 + number
        self.subnet = ipaddress.ip_network((int(ipaddress.ip_address("10.128.0.0")) + (number << 12), 20))
        first = int(self.subnet.network_address) + 2
        self.balancers = {host: str(ipaddress.ip_address(first + 2 * place)) for place, host in enumerate(hosts)}
        self.tasks = {host: str(ipaddress.ip_address(first + 2 * place + 1)) for place, host in enumerate(hosts)}
        ends = [(host, address) for each in (self.balancers, self.tasks) for host, address in each.items()]
        self.neighbors = {address: _mac(address) for _host, address in ends}
        self.forwarding = {_mac(address): address_of(host) for host, address in ends}
        self.peers = {str(each): address_of(each) for each in hosts}
        self.tasks_by_address = {address: address_of(host) for host, address in self.tasks.items()}

    def document(self, host: int) -> dict[str, Any]:
        """The network as the Engine of a host shows it."""
        ends = {self.balancers[host]: "", self.tasks[host]: f"{self.name}.{host}"}
        return {
            "id": self.id,
            "driver": "overlay",
            "scope": "swarm",
            "config_only": False,
            "ranges": [str(self.subnet)],
            "ingress": self.name == "ingress",
            "encrypted": False,
            "mtu": 1450,
            "vnis": [self.vni],
            "subnets": [str(self.subnet)],
            "gateways": [str(self.subnet[1])],
            "direct_routing": False,
            "masquerade": True,
            "peers": self.peers,
            "endpoints": {address: {"mac": _mac(address), "name": name} for address, name in ends.items()},
            "services": {self.name: {"vip": "", "mark": 256, "ports": [], "tasks": self.tasks_by_address}},
        }

    def namespaces(self, host: int) -> dict[str, Any]:
        """The namespaces of the network and of its load balancer on a host."""
        network = {"br0": _link(2, "bridge", 1450), "vxlan0": _link(3, "vxlan", 1450, master=2, vni=self.vni, port=4789)}
        balancer = {"eth0": _link(4, "veth", 1450, f"{self.balancers[host]}/20", mac=_mac(self.balancers[host]))}
        name = "ingress_sbox" if self.name == "ingress" else f"lb_{self.id[:9]}"
        if self.name == "ingress":
            balancer["eth1"] = _link(5, "veth", 1500, "172.18.0.2/16")
        common = {"shaped": {}, "routes": {"0.0.0.0/0": "172.18.0.1", "172.18.0.0/16": "", str(self.subnet): ""}}
        return {
            f"1-{self.id[:10]}": {
                "kind": "network",
                "links": network,
                "neighbors": self.neighbors,
                "forwarding": self.forwarding,
                **common,
            },
            name: {"kind": "balancer", "links": balancer, "ipvs": {}, "marks": {}, "ports": {}, "translated": [], "denied": [], **common},
        }


def address_of(host: int) -> str:
    """The address of a host."""
    return str(ipaddress.ip_address("10.64.0.0") + host + 1)


def simulate(count: int, on_ingress: int | None = None) -> dict[str, dict[str, Any]]:
    """Hosts in groups of 20. Each group has three networks, and the first host is the manager.

    The ingress network has all hosts, so the evidence grows with their square. `on_ingress` limits it to the first ones.
    """
    ingress = Overlay(0, range(on_ingress or count), "ingress")
    groups = [range(first, min(first + HOSTS_ON_NETWORK, count)) for first in range(0, count, HOSTS_ON_NETWORK)]
    overlays = [Overlay(1 + 3 * place + part, group, f"net{place}-{part}") for place, group in enumerate(groups) for part in range(3)]
    by_host = {host: [each for each in (ingress, *overlays) if host in each.hosts] for host in range(count)}
    evidence = {f"host{host}": _host(host, by_host[host]) for host in range(count)}
    evidence["host0"]["swarm"] = _swarm(count, [ingress, *overlays])
    return evidence


def _host(number: int, overlays: list[Overlay]) -> dict[str, Any]:
    address = address_of(number)
    membership = {
        "state": "active",
        "role": "worker" if number else "manager",
        "node_id": f"node{number}",
        "node_addr": address,
        "listen_addr": "",
        "data_path_addr": address,
        "data_path_port": 4789,
        "cluster_id": "" if number else "swarm1",
        "live_manager": not number,
        "error": "",
        "hostname": f"host{number}",
        "engine_version": "28.5.2",
        "managers": [f"{address_of(0)}:2377"],
        "answering_managers": None,
        "restart_needed": False,
    }
    host = {
        "clock": CLOCK,
        "clock_offset": 2.0,
        "address_here": True,
        "address_interface": "eth0",
        "manager_addr": "",
        "manager_addr_here": None,
        "certificate": None,
        "routing_mesh": True,
    }
    return {
        "clock": CLOCK,
        "units": {},
        "disks": [],
        "journal": {},
        "membership": membership,
        "host": host,
        "engine": {"version": "28.5.2", "error": ""},
        "networks": {each.name: each.document(number) for each in overlays},
        "containers": [
            {
                "id": f"{each.name}.{number}",
                "name": f"{each.name}.{number}",
                "task": "",
                "service": each.name,
                "created": CLOCK - 3600,
                "state": "running",
                "host_network": False,
                "ports": [],
                "networks": {each.name: each.tasks[number]},
            }
            for each in overlays
        ],
        "swarm": None,
        "addresses": {
            "routes": [{"subnet": "10.64.0.0/16", "interface": "eth0"}],
            "addresses": [address],
            "nameservers": [],
            "mtus": {"eth0": 1500},
            "networks": [],
        },
        "namespaces": {name: state for each in overlays for name, state in each.namespaces(number).items()},
        "kernel": {
            "links": {"eth0": _link(2, "", 1500, f"{address}/16"), "docker_gwbridge": _link(3, "bridge", 1500, "172.18.0.1/16")},
            "shaped": {},
            "routes": {"172.18.0.0/16": "", "10.64.0.0/16": ""},
            "parameters": {},
            "neighbors": {},
            "ipsec": None,
        },
        "firewall": None,
        "reach": {address_of(number + 1): {"source": address, "mtu": 1500, "error": "", "7946/tcp": ""}},
        "pings": [],
        "esp": {},
    }


def _swarm(count: int, overlays: list[Overlay]) -> dict[str, Any]:
    names = [each.name for each in overlays]
    return {
        "data_path_port": 4789,
        "pools": ["10.128.0.0/9"],
        "subnet_size": 20,
        "root_rotation": False,
        "nodes": [
            {
                "id": f"node{number}",
                "hostname": f"host{number}",
                "role": "worker" if number else "manager",
                "availability": "active",
                "address": address_of(number),
                "state": "ready",
                "leader": not number,
                "reachability": "",
            }
            for number in range(count)
        ],
        "networks": [
            {
                "id": each.id,
                "name": each.name,
                "driver": "overlay",
                "config_from": "",
                "ingress": each.name == "ingress",
                "encrypted": False,
                "mtu": 1450,
                "vnis": [each.vni],
                "subnets": [str(each.subnet)],
                "ipv6": False,
                "created": CLOCK - 7200,
                "capacity": {"size": 4094, "used": 2 * len(each.hosts), "free": 4094 - 2 * len(each.hosts)},
            }
            for each in overlays
        ],
        "services": [
            {
                "name": name,
                "updated": CLOCK - 3600,
                "updating": "",
                "mode": "global",
                "replicas": 0,
                "networks": [name],
                "order": "",
                "constraints": [],
                "ports": [],
            }
            for name in names
        ],
        "tasks": [
            {
                "id": f"{each.name}.{host}",
                "service": each.name,
                "slot": 0,
                "node": f"node{host}",
                "state": "running",
                "wanted": "running",
                "age": 3600.0,
                "error": "",
                "addresses": {each.name: address},
            }
            for each in overlays
            for host, address in each.tasks.items()
        ],
    }
