# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""firewalld, IPsec and the ingress network, in the kernel of each node and between the nodes."""

from pathlib import Path

import pytest
from probes import address, fetch, in_both_directions, on_each_node, task, vxlan
from stories.machines import Machines, eventually, run
from stories.wire import ESP, captured, vni
from testinfra.host import Host

Hosts = dict[str, Host]


@in_both_directions
def test_firewalld_has_the_peer_now_and_at_boot(hosts: Hosts, lab: Machines, name: str, peer: str) -> None:
    host = hosts[name]
    assert host.service("firewalld").is_running
    assert host.service("firewalld").is_enabled
    assert lab.addresses[peer] in host.check_output("firewall-cmd --ipset=meshwork-swarm-4 --get-entries").split()
    assert host.file("/etc/firewalld/ipsets/meshwork-swarm-4.xml").contains(lab.addresses[peer])


@pytest.mark.parametrize(("port", "public"), [(22, True), (2377, False), (7946, False)])
def test_ports_of_the_swarm_are_open_only_for_peers(hosts: Hosts, lab: Machines, port: int, public: bool) -> None:
    connect = f"timeout 10 bash -c 'exec 3<>/dev/tcp/{lab.addresses['node1']}/{port}'"
    assert hosts["node2"].run(connect).succeeded
    from_outside = run(["ip", "netns", "exec", lab.netns, "sh", "-c", connect], check=False)
    assert (from_outside.returncode == 0) is public


@in_both_directions
def test_kernel_has_a_key_for_the_peer(hosts: Hosts, lab: Machines, name: str, peer: str) -> None:
    states = hosts[name].check_output("ip xfrm state list nokeys dst %s", lab.addresses[peer])
    assert "proto esp" in states
    assert "rfc4106(gcm(aes))" in states


@on_each_node
def test_mtu_leaves_room_for_esp(hosts: Hosts, name: str) -> None:
    assert vxlan(hosts[name], "private")["mtu"] == 1424
    assert vxlan(hosts[name], "plain")["mtu"] == 1450


@in_both_directions
def test_encrypted_network_sends_only_esp(hosts: Hosts, lab: Machines, tmp_path: Path, name: str, peer: str) -> None:
    text = f"records of {peer}"
    with captured(lab, tmp_path / "packets") as capture:
        assert text in fetch(hosts[name], f"store-{name}", f"store-{peer}.private")
        eventually(lambda: capture.count(f"{ESP} and src {lab.addresses[peer]}"), bool, 30, "ESP is captured")
    assert capture.count(vni(vxlan(hosts[name], "private")["id"])) == 0
    assert text.encode() not in capture.path.read_bytes()


def test_capture_shows_the_same_answer_on_the_plain_network(hosts: Hosts, lab: Machines, tmp_path: Path) -> None:
    with captured(lab, tmp_path / "packets") as capture:
        fetch(hosts["node1"], "store-node1", "store-node2.plain")
        eventually(lambda: b"records of node2" in capture.path.read_bytes(), bool, 30, "the answer is captured")
    assert capture.count(vni(vxlan(hosts["node1"], "plain")["id"])) > 0


def test_container_and_service_reach_each_other_by_name(hosts: Hosts) -> None:
    web = task(hosts["node2"], "web")
    assert fetch(hosts["node1"], "store-node1", "web") == web
    assert "records of node1" in fetch(hosts["node2"], web, "store-node1")


def test_full_packets_pass_the_encrypted_network(hosts: Hosts) -> None:
    command = "docker exec store-node1 timeout 60 wget -q -O - http://web:8080/large"
    assert len(hosts["node1"].check_output(command)) == 65536


@on_each_node
def test_routing_mesh_uses_the_subnet_of_the_inventory(hosts: Hosts, lab: Machines, name: str) -> None:
    url = f"http://{lab.addresses[name]}:8080/cgi-bin/client"
    assert "10.41.0." in eventually(lambda: lab.curl(url), bool, 60, "the port answers")
    backend = address(hosts["node2"], task(hosts["node2"], "web"), "10.41.0.")
    balancer = hosts[name].check_output("nsenter --net=/run/docker/netns/ingress_sbox ipvsadm -Ln")
    assert f"-> {backend}:0" in balancer
