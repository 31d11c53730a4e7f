# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node with firewalld: a reload removes rules of Docker, and the role restores them. Checked with curl and a packet capture."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.firewalld import START, STOP
from stories.machines import Machines, eventually
from stories.playing import Ansible
from stories.wire import ESP, captured, vni

ROLE = ("site.yml", "--tags", "firewall")
PORT = 8081
SILENT = 20
"""After this many seconds without an answer, Docker does not restore its rules."""
RESTORING_ENGINE = 29
"""From this version on, Docker restores all rules but those of encryption."""


def address(cluster: Machines, node: str) -> str:
    return f"http://{cluster.addresses[node]}:{PORT}"


def processes(cluster: Machines) -> dict[str, str]:
    return cluster.everywhere_stripped("systemctl show docker.service --property=MainPID --value")


@pytest.fixture
def member(cluster: Machines, ansible: Ansible, wire: str) -> Iterator[str]:
    """The last node, with firewalld instead of iptables during the test."""
    node = cluster.nodes[-1]
    ansible.module(node, "firewall", {"state": "absent"}).succeeded()
    cluster.shell(node, f"{START}; systemctl reset-failed docker; systemctl restart docker", timeout=900)
    yield node
    ansible.module(node, "firewall", {"state": "absent"}).succeeded()
    cluster.shell(node, f"{STOP}; systemctl reset-failed docker; systemctl restart docker", timeout=900)
    ansible.playbook(*ROLE).succeeded()
    eventually(lambda: cluster.curl(address(cluster, node)), bool, 120, "the mesh answers on the node")


@pytest.fixture
def wire(cluster: Machines) -> Iterator[str]:
    """A service on the encrypted network with a published port, and a task on each worker.

    A slow reload of firewalld interrupts the gossip. A node without a task of a service then removes its port, and adds it again.
    """
    words = f"--detach --quiet --mode global --constraint node.role==worker --network back --publish {PORT}:8080 --no-resolve-image"
    cluster.shell(cluster.manager, f"docker service create {words} --name wire meshwork-lab:1")
    yield "wire"
    cluster.shell(cluster.manager, "docker service rm wire")


def frames(cluster: Machines, service: str, node: str, path: Path) -> tuple[int, int]:
    """The number of ESP packets and of cleartext packets from a task on this node to tasks on other nodes of the encrypted network."""
    number = int(cluster.inspect("network", "back")["Options"]["com.docker.network.driver.overlay.vxlanid_list"])
    task = eventually(lambda: cluster.containers(service, node), bool, 180, "the service has a task on the node")[0]
    known = eventually(
        lambda: cluster.lookup(node, task, f"tasks.{service}"), lambda found: len(found) > 1, 120, "names of the other tasks"
    )
    sent = f"src host {cluster.addresses[node]}"
    with captured(cluster, path) as capture:
        for address in sorted(known):
            cluster.shell(node, f"docker exec {task} ping -c 3 -W 1 {address}", check=False)
        eventually(lambda: capture.path.stat().st_size, lambda size: size > 300, 5, "frames in the capture")
    return capture.count(f"{sent} and {ESP}"), capture.count(f"{sent} and {vni(number)}")


def test_the_role_restores_rules_of_docker_after_a_reload_of_firewalld(
    cluster: Machines, ansible: Ansible, wire: str, member: str, tmp_path: Path, figures: list[str]
) -> None:
    ansible.playbook(*ROLE, timeout=900).succeeded()
    eventually(lambda: cluster.curl(address(cluster, member)), bool, 120, "the mesh answers on the node")
    before = frames(cluster, wire, member, tmp_path / "before.pcap")
    assert before[0] > 0 and before[1] == 0, before
    running = processes(cluster)

    # test_guard.py has the same reload with the guard. One that is only stopped would restore the encryption at its next start
    cluster.shell(member, "systemctl disable --now meshwork-swarm-guard; firewall-cmd --reload", timeout=600)
    if int(cluster.engine_versions()[0].partition(".")[0]) >= RESTORING_ENGINE:
        lost = "removed: encryption"
        eventually(lambda: cluster.curl(address(cluster, member)), bool, 120, "Docker restores the rules of the mesh")
    else:
        lost = f"{PORT}/tcp, isolation"
        until = time.monotonic() + SILENT
        while time.monotonic() < until:
            assert cluster.curl(address(cluster, member)) is None
    esp, clear = frames(cluster, wire, member, tmp_path / "reloaded.pcap")
    figures.append(f"an encrypted network after a reload of firewalld: {esp} ESP packets, {clear} cleartext packets")

    dry = ansible.playbook(*ROLE, "--check", timeout=900).succeeded()
    (planned,) = [step for step in dry.planned("firewall") if "meshwork-swarm-guard" not in step]
    assert "rules of Docker" in planned and lost in planned
    assert processes(cluster) == running

    repair = ansible.playbook(*ROLE, timeout=900).succeeded()
    figures.append(f"firewall role that restarts one Docker: {repair.seconds:.0f} s")
    eventually(lambda: cluster.curl(address(cluster, member)), bool, 120, "the mesh answers on the node again")
    after = frames(cluster, wire, member, tmp_path / "restored.pcap")
    assert after[0] > 0 and after[1] == 0, after
    now = processes(cluster)
    assert [node for node in cluster.nodes if now[node] != running[node]] == [member]

    again = ansible.playbook(*ROLE, timeout=900).succeeded()
    assert not any(result.changed for result in again.on_hosts)
    assert processes(cluster) == now
