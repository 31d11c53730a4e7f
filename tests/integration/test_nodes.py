# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Promotions and demotions that Docker does not complete by itself. The tests run in their order, and end with one manager."""

import json
from functools import partial
from pathlib import Path

from stories.machines import Machines, eventually
from stories.playing import Ansible

LATE_CERTIFICATE = """
while [ "$(docker info --format '{{.Swarm.ControlAvailable}}')" = true ]; do sleep 0.1; done
ip rule add ipproto tcp dport 2377 prohibit
sleep 36
timeout 120 sh -c 'while iptables -S MESHWORK-SWARM | grep -q "dport 2377"; do sleep 1; done'
ip rule del ipproto tcp dport 2377 prohibit
"""
"""Keeps a manager from the others after its demotion, until it has given up waiting for its new certificate, and its port is closed."""


def test_site_brings_back_a_node_that_was_promoted_behind_the_closed_port(cluster: Machines, ansible: Ansible) -> None:
    managers = "node1,node3"
    refused = ansible.playbook("site.yml", "--tags", "nodes", managers=managers).refused()
    assert refused.startswith("node3: the promotion needs 2377/tcp on node3") and "Add firewall to --tags" in refused
    assert cluster.inspect("node", "node3")["Spec"]["Role"] == "worker"

    cluster.shell("node1", "docker node promote node3")
    error = "docker info --format '{{.Swarm.Error}}'"
    eventually(lambda: "prospective" in cluster.shell("node3", error, check=False), bool, 90, "the swarm mode of node3 has stopped")
    run = ansible.playbook("site.yml", managers=managers).succeeded()
    assert run.planned("cluster") == ["restart Docker, whose swarm mode has stopped since its promotion"]
    listing = "docker node ls --format '{{.Hostname}}/{{.Status}}/{{.ManagerStatus}}'"
    expected = ["node1/Ready/Leader", "node2/Ready/", "node3/Ready/Reachable"]
    eventually(lambda: sorted(cluster.shell("node1", listing, check=False).split()), expected.__eq__, 90, "node3 is a manager")


def test_a_demoted_node_whose_certificate_comes_late_runs_tasks_again(cluster: Machines, ansible: Ansible) -> None:
    late = cluster.nodes[2]
    ansible.playbook("site.yml", "--tags", "firewall,nodes", managers=3).succeeded()
    cluster.shell(late, "cat > /run/late.sh && systemd-run --collect sh /run/late.sh", stdin=LATE_CERTIFICATE)

    run = ansible.playbook("site.yml", timeout=900)

    assert "failed to get worker role" in cluster.shell(late, "journalctl -u docker --since -15min -o cat")
    assert "ManagerStatus" not in cluster.inspect("node", late)
    # each start of the node is a race between its new certificate and its failing manager
    if run.returncode:
        assert run.shows(f"{late}: this host is demoted, but has not become a worker") and run.shows("state: left"), run.output
        old = cluster.inspect("node", late)["ID"]
        ansible.module(late, "membership", {"state": "left", "force": True}).succeeded()
        ansible.playbook("site.yml", timeout=900).succeeded()
        cluster.shell(cluster.manager, f"docker node rm {old}")
    assert cluster.shell(late, "docker info --format '{{.Swarm.LocalNodeState}}'").strip() == "active"
    assert sorted(cluster.tasks("agent").values()) == cluster.workers
    assert ansible.playbook("site.yml").succeeded().shows("Nothing to do")


def test_a_last_manager_that_the_workers_do_not_call_is_mended(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    def peers() -> set[str]:
        return {peer["IP"] for peer in cluster.inspect("network", "ingress")["Peers"]}

    def restart(node: str) -> None:
        cluster.shell(node, "systemctl restart docker", timeout=180)
        eventually(lambda: peers() == set(cluster.addresses.values()), bool, 180, "all nodes are in the gossip")

    # Engine 29 calls each manager that it knew at its start. So the later workers must start while the first node is none.
    ansible.playbook("site.yml", managers=",".join(cluster.workers)).succeeded()
    for node in cluster.workers:
        restart(node)
        line = "docker node ls --format '{{.ManagerStatus}}' | grep -c 'Leader\\|Reachable'"
        eventually(partial(cluster.shell, node, line, check=False), "2\n".__eq__, 120, "all managers are reachable")
    major, minor = map(int, cluster.engine_versions()[0].split(".")[:2])
    assert ansible.playbook("site.yml").succeeded().shows("restart Docker on one worker") == ((major, minor) < (29, 10))

    backup = ("backup.yml", "-e", json.dumps({"backup_folder": str(tmp_path), "backup_allow_interruption": True, "backup_encrypt": False}))
    ansible.playbook(*backup, timeout=600).succeeded()
    assert peers() == set(cluster.addresses.values())

    # only a restart of the collection lets the manager call the workers
    cluster.shell(cluster.manager, "systemctl restart docker", timeout=180)
    listing = "docker network inspect ingress --format '{{len .Peers}}'"
    if (major, minor) >= (29, 10):
        # its workers call the present managers, so there is nothing to mend
        eventually(partial(cluster.shell, cluster.manager, listing, check=False), "3\n".__eq__, 120, "the workers have called the manager")
        return
    eventually(partial(cluster.shell, cluster.manager, listing, check=False), "1\n".__eq__, 120, "the manager has its ingress network")
    assert peers() == {cluster.addresses[cluster.manager]}
    doctor = ansible.playbook("doctor.yml")
    assert doctor.shows(f"F46 {cluster.manager}") and doctor.shows("restart Docker on the workers, one at a time"), doctor.output

    engines = "systemctl show docker.service --property=MainPID; cat /etc/docker/daemon.json; ss -Hltn src 127.0.0.1 | wc -l"
    before = cluster.everywhere(engines)
    ansible.playbook("mend.yml", timeout=900).succeeded()
    assert peers() == set(cluster.addresses.values())
    assert all(cluster.curl(f"http://{address}:8080") for address in cluster.addresses.values())
    assert cluster.everywhere(engines) == before

    restart(cluster.workers[0])
    # the other worker still has its old list of managers
    ansible.playbook(*backup, timeout=600).succeeded()
    eventually(lambda: all(cluster.curl(f"http://{at}:8080") for at in cluster.addresses.values()), bool, 120, "web answers on every node")
