# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The swarm, its services and its firewall on each host."""

from collections.abc import Mapping

from testinfra.host import Host


def test_docker_is_running_and_enabled(node: Host) -> None:
    engine = node.service("docker")
    assert engine.is_running
    assert engine.is_enabled


def test_host_is_in_the_swarm(node: Host) -> None:
    assert node.check_output("docker info --format '{{.Swarm.LocalNodeState}}'") == "active"


def test_all_nodes_are_ready(manager: Host, groups: Mapping[str, list[str]]) -> None:
    rows = manager.check_output("docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'").splitlines()
    assert all(row.split()[1:3] == ["Ready", "Active"] for row in rows)
    managers = {row.split()[0]: row.split()[3] for row in rows if len(row.split()) > 3}
    assert sorted(managers) == sorted(groups["managers"])
    assert sorted(managers.values()) == ["Leader", *["Reachable"] * (len(managers) - 1)]
    assert sorted(row.split()[0] for row in rows) == sorted(groups["managers"] + groups["workers"])


def test_all_tasks_are_running(manager: Host) -> None:
    rows = manager.check_output("docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}}'").splitlines()
    assert sorted(rows) == ["agent global 2/2", "api replicated 2/2", "web replicated 2/2"]


def test_ports_of_the_swarm_are_open_on_each_node(node: Host) -> None:
    for socket in ("tcp://:::7946", "udp://:::7946", "udp://0.0.0.0:4789", "tcp://:::8080"):
        assert node.socket(socket).is_listening, socket


def test_manager_has_the_management_port(manager: Host) -> None:
    assert manager.socket("tcp://:::2377").is_listening


def test_worker_runs_the_agent_and_has_no_management_port(worker: Host) -> None:
    assert worker.socket("tcp://0.0.0.0:9100").is_listening
    assert not worker.socket("tcp://:::2377").is_listening


def test_firewall_accepts_only_hosts_of_the_swarm(node: Host, addresses: Mapping[str, str]) -> None:
    rules = node.iptables.rules("filter", "MESHWORK-SWARM")
    rejected = [rule for rule in rules if "-j REJECT" in rule]
    assert len(rejected) == 2
    assert "2377,7946" in rejected[0] + rejected[1] and "4789,7946" in rejected[0] + rejected[1]
    assert rules.index(rejected[0]) > max(index for index, rule in enumerate(rules) if "-j ACCEPT" in rule)
    assert [rule for rule in node.iptables.rules("filter", "INPUT") if rule.endswith("-j MESHWORK-SWARM")]
    members = node.check_output("ipset list meshwork-swarm-4").partition("Members:")[2].split()
    assert set(members) == set(addresses.values())
