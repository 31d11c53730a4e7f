# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""node3 of the recorded swarm as a network namespace, with the rules of its Engine, real routes and real connections.

A second namespace has its containers, and a third one the router with all that is behind it. No packet leaves these three.
"""

import ctypes
import json
import os
import socket
import subprocess
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import asdict
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read, read_flows
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.activity import Activity, FailedConnection
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import judge_firewall, read_host_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.owners import Installed
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_flows import flow_hints
from fakes.evidence import RECORDED, Hosts, recorded

NEW_NETWORK = 0x40000000
ADDRESS, CLIENT, STRANGER, SERVER = "10.97.0.13", "10.99.0.7", "203.0.113.9", "10.98.0.80"
PEER = "10.97.0.11"
MESH, AGENT, WEB = "172.18.0.2", "172.18.0.3", "172.18.0.4"
LIMIT = {"port": 8080, "protocol": "tcp", "sources": ["10.99.0.0/24"]}
NODE = """
ip link add eth0 type veth peer name port0 netns {outside}
ip link add eth1 type veth peer name port1 netns {outside}
ip link add veth0 type veth peer name eth0 netns {inside}
ip link add docker_gwbridge type bridge
ip link set veth0 master docker_gwbridge
ip tuntap add vpn0 mode tun
ip address add 10.97.0.13/24 dev eth0
ip address add 10.97.1.13/24 dev eth1
ip address add 172.18.0.1/16 dev docker_gwbridge
ip address add 100.64.0.3/32 dev vpn0
for name in lo eth0 eth1 veth0 docker_gwbridge vpn0; do ip link set $name up; done
ip route add default via 10.97.0.1
sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0
sysctl -qw net.netfilter.nf_conntrack_tcp_timeout_syn_recv=3600
iptables -t mangle -N MESHWORK-PUBLISHED
iptables -t mangle -A PREROUTING -m addrtype --dst-type LOCAL -m conntrack --ctdir ORIGINAL -j MESHWORK-PUBLISHED
iptables -t mangle -A MESHWORK-PUBLISHED -s 10.99.0.0/24 -p tcp --dport 8080 -j RETURN
iptables -t mangle -A MESHWORK-PUBLISHED -p tcp --dport 8080 -j DROP
"""
OUTSIDE = f"""
for name in lo port0 port1; do ip link set $name up; done
ip address add 10.97.0.1/24 dev port0
ip address add 10.97.1.1/24 dev port1
for address in {CLIENT} {STRANGER} {SERVER} {PEER}; do ip address add $address dev lo; done
sysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.port0.rp_filter=1 net.ipv4.conf.port1.rp_filter=1
"""
INSIDE = f"""
ip link set eth0 up
for address in {MESH} {AGENT} {WEB}; do ip address add $address/16 dev eth0; done
ip route add default via 172.18.0.1
"""
_LIBC = ctypes.CDLL(None)


def shell(script: str, text: str = "", descriptors: tuple[int, ...] = ()) -> None:
    subprocess.run(["sh", "-ec", script], input=text, text=True, check=True, timeout=120, pass_fds=descriptors)


class Node:
    """While it exists, the thread is in the namespace of the node. Port 8080 is limited, and 9100 is in host mode."""

    def __init__(self, stack: ExitStack) -> None:
        self._stack = stack
        stack.callback(self._enter, self._current())
        self._outside, self._inside, self._own = (self._create() for _each in range(3))
        self.installed = Installed()
        self.limit = LIMIT
        self.failed: list[FailedConnection] = []
        self.more: dict[str, Any] = {}
        rules, start, sets = (RECORDED / "engine-29.7" / "node3.iptables").read_text().partition("create ")
        shell("ipset restore", start + sets)
        # not each kernel has the matches for encryption
        shell("iptables-restore", "".join(line for line in rules.splitlines(True) if "-m bpf" not in line and "-m policy" not in line))
        paths = {"outside": f"/proc/self/fd/{self._outside}", "inside": f"/proc/self/fd/{self._inside}"}
        shell(NODE.format(**paths), descriptors=(self._outside, self._inside))
        for namespace, script, port in ((self._outside, OUTSIDE, 8000), (self._inside, INSIDE, 8080), (self._own, "", 5432)):
            with self._within(namespace):
                shell(script)
                stack.enter_context(socket.create_server(("", port)))

    def evidence(self) -> Hosts:
        hosts = recorded("engine-29.7")
        own = hosts["node3"]
        web = own["containers"][0]
        activity = Activity(web["task"].rpartition(".")[2], "web", web["id"], 600.0, failed_connections=self.failed)
        own.update(unread={}, own_rules={"published": [self.limit]}, activities=[asdict(activity)], **self.more)
        rules = read_host_rules(Host(timeout=120.0), True, netlink.nftables_chains())._replace(installed=self.installed)
        swarm = read._swarm(own, own["kernel"], own["namespaces"], ADDRESS, own["esp"]["to"])
        own["firewall"] = {**judge_firewall(rules, swarm), "encryption": own["firewall"]["encryption"]}
        own["flows"] = json.loads(json.dumps(read_flows.read_flows(own, rules)))
        assert not own["unread"]
        return hosts

    def findings(self) -> list[Any]:
        return [case.finding for case in find_causes(read_cluster(self.evidence()))]

    def hints(self) -> list[Any]:
        return list(flow_hints(read_cluster(self.evidence())))

    def connects(self, source: str, address: str, port: int, seconds: float) -> bool:
        with self._within({WEB: self._inside, ADDRESS: self._own}.get(source, self._outside)):
            client = self._stack.enter_context(socket.socket(socket.AF_INET6 if ":" in source else socket.AF_INET))
        client.settimeout(seconds)
        client.bind((source, 0))
        return client.connect_ex((address, port)) == 0

    def outside(self) -> AbstractContextManager[None]:
        return self._within(self._outside)

    def inside(self) -> AbstractContextManager[None]:
        return self._within(self._inside)

    def _current(self) -> int:
        descriptor = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        self._stack.callback(os.close, descriptor)
        return descriptor

    def _create(self) -> int:
        if _LIBC.unshare(NEW_NETWORK):
            pytest.skip("cannot create a network namespace")
        return self._current()

    def _enter(self, namespace: int) -> None:
        if os.fstat(namespace).st_ino != Path("/proc/thread-self/ns/net").stat().st_ino:
            assert _LIBC.setns(namespace, NEW_NETWORK) == 0

    @contextmanager
    def _within(self, namespace: int) -> Iterator[None]:
        self._enter(namespace)
        try:
            yield
        finally:
            self._enter(self._own)
