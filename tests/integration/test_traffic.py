# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Traffic in the cluster of inventories/lab: DNS, the routing mesh, ports in host mode, and encryption."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible
from stories.wire import ESP, captured, vni


def virtual_ip(cluster: Machines, service: str, network: str) -> str:
    requested = cluster.inspect("network", network)["Id"]
    addresses = cluster.inspect("service", service)["Endpoint"]["VirtualIPs"]
    return next(each["Addr"].partition("/")[0] for each in addresses if each["NetworkID"] == requested)


def task_addresses(cluster: Machines, service: str, network: str) -> set[str]:
    found = set()
    for task in cluster.tasks(service):
        attachments = cluster.inspect("", task)["NetworksAttachments"]
        found |= {
            address.partition("/")[0] for each in attachments if each["Network"]["Spec"]["Name"] == network for address in each["Addresses"]
        }
    return found


def test_dns_on_the_unencrypted_network(cluster: Machines) -> None:
    node, container = cluster.container("agent")
    vip = virtual_ip(cluster, "web", "front")
    tasks = task_addresses(cluster, "web", "front")
    assert len(tasks) == 2
    assert cluster.lookup(node, container, "web") == {vip}
    assert cluster.lookup(node, container, "www") == {vip}
    assert cluster.lookup(node, container, "tasks.web") == tasks
    assert cluster.lookup(node, container, "api") == set(), "api is not on this network"


def test_dnsrr_returns_the_addresses_of_the_tasks(cluster: Machines) -> None:
    node, container = cluster.container("web")
    assert cluster.lookup(node, container, "api") == task_addresses(cluster, "api", "back")


def test_routing_mesh_answers_on_every_node_from_every_node(cluster: Machines) -> None:
    containers = {container for node in cluster.nodes for container in cluster.containers("web", node)}
    for source in (None, *cluster.nodes):
        answers = {node: cluster.curl(f"http://{address}:8080/", source) for node, address in cluster.addresses.items()}
        assert all(answer in containers for answer in answers.values()), f"from {source or 'the controller'}: {answers}"


def test_routing_mesh_uses_all_tasks(cluster: Machines) -> None:
    containers = {container for node in cluster.nodes for container in cluster.containers("web", node)}
    address = cluster.addresses[cluster.manager]
    assert {cluster.curl(f"http://{address}:8080/") for _request in range(9)} == containers


def test_port_in_host_mode_answers_only_on_nodes_with_a_task(cluster: Machines) -> None:
    for node, address in cluster.addresses.items():
        expected = (cluster.containers("agent", node) or [None])[0]
        assert (expected is None) is (node == cluster.manager)
        assert cluster.curl(f"http://{address}:9100/") == expected


@pytest.mark.parametrize("network", ["back", "front"])
def test_only_encrypted_networks_use_esp(cluster: Machines, tmp_path: Path, network: str) -> None:
    number = int(cluster.inspect("network", network)["Options"]["com.docker.network.driver.overlay.vxlanid_list"])
    target = {"back": "api", "front": "web"}[network]
    source = {"back": "web", "front": "agent"}[network]
    node, container = cluster.container(source)
    if set(cluster.tasks(target).values()) == {node}:
        # an earlier story has moved all tasks to one node, and their packets would not leave it
        cluster.shell(cluster.manager, f"docker service update --force --quiet {target}", timeout=180)
    peers = task_addresses(cluster, target, network)
    fetch = "; ".join(f"timeout 3 wget -q -O - http://{peer}:8080/ || exit 1" for peer in sorted(peers))
    with captured(cluster, tmp_path / "packets.pcap") as capture:
        answers = cluster.shell(node, f"docker exec {container} sh -c '{fetch}'").split()
        cluster.shell(node, f"docker exec {container} sh -c '{fetch}'")
        # tcpdump writes the file with a delay
        eventually(lambda: capture.path.stat().st_size, lambda size: size > 1000, 5, "packets in the capture")
    assert len(set(answers)) == len(peers)
    if network == "back":
        assert capture.count(ESP) > 0
        assert capture.count(vni(number)) == 0, "unencrypted packets of an encrypted network"
    else:
        assert capture.count(vni(number)) > 0


def test_verify_reports_what_it_tested_and_changes_nothing(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    report = tmp_path / "report.json"
    before = cluster.swarm_objects()
    ansible.playbook("verify.yml", "-e", f"verify_report_path={report}").succeeded()
    assert cluster.swarm_objects() == before
    tests = {(row["test"], row["subject"]): row for row in json.loads(report.read_text())["tests"]}
    assert tests["nodes", "all"]["passed"] == "3 of 3"
    assert "0 unencrypted" in tests["encryption", "back"]["details"] and "VXLAN" in tests["encryption", "front"]["details"]
    assert tests["routing_mesh", "web:8080/tcp"]["passed"] == "9 of 9"
