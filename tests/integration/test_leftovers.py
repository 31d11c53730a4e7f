# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes keep containers and networks if they leave a broken swarm, or if an older state is restored. The playbook site repairs it."""

import json

from stories.machines import Machines, eventually
from stories.playing import Ansible

INFO = "docker info --format '{{.Swarm.%s}}'"
NETWORKS = "docker network ls --filter scope=swarm --format '{{.ID}}'"
# Docker starts the node again after each failure, with pauses that grow to 10 s. The leave must come during a pause. On a busy
# machine, each start takes seconds, and so does the docker CLI, so the first pauses are too short.
LEAVE = f"sleep 45; until [ $({INFO % 'LocalNodeState'}) = error ]; do sleep 0.2; done; docker swarm leave --force"


def leave_broken(cluster: Machines, node: str) -> None:
    """Promote a worker whose firewall closes 2377/tcp, so that its node fails, and make it leave."""
    node_id = cluster.shell(node, INFO % "NodeID").strip()
    # the promotion ends the task of agent, which can be the only one on this node
    options = f"--quiet --no-resolve-image --name story-left --network front --constraint node.id=={node_id}"
    cluster.shell(cluster.manager, f"docker service create {options} meshwork-lab:1", timeout=120)
    cluster.shell(cluster.manager, f"docker node promote {node_id}")
    cluster.shell(node, LEAVE, timeout=180)
    cluster.shell(cluster.manager, "docker service rm story-left")
    remove = f"docker node rm --force {node_id}; docker node ls -q"
    eventually(lambda: cluster.shell(cluster.manager, remove), lambda listed: node_id not in listed, 60, "the old node is removed")


def test_site_restarts_docker_on_a_host_with_leftovers(cluster: Machines, ansible: Ansible) -> None:
    node = cluster.workers[-1]
    # a leave that meets the next start of the node is clean
    for _attempt in range(3):
        leave_broken(cluster, node)
        old = set(cluster.shell(node, "docker ps -q").split())
        if old:
            break
        ansible.playbook("site.yml").succeeded()
        eventually(cluster.serve_as_defined, bool, 120, "all services run their tasks")
    assert old and cluster.shell(node, NETWORKS).split()

    played = ansible.playbook("site.yml").succeeded()

    assert any("restart Docker, which still has" in step for step in played.planned("cluster")), played.output
    assert not old & set(cluster.shell(node, "docker ps -q").split())
    eventually(cluster.serve_as_defined, bool, 120, "all services run their tasks")
    assert cluster.curl(f"http://{cluster.addresses[node]}:8080/")


def test_site_repairs_workers_with_an_ingress_network_that_is_newer_than_the_restored_state(cluster: Machines, ansible: Ansible) -> None:
    stopped = "systemctl stop docker.socket docker.service && {} && systemctl reset-failed docker.service; systemctl start docker.service"
    cluster.shell(cluster.manager, stopped.format("cp -a /var/lib/docker/swarm /root/story-state"), timeout=180)
    eventually(cluster.serve_as_defined, bool, 180, "all services run their tasks")
    other = {"swarm_ingress": {"subnet": "10.20.6.0/24"}, "ingress_replace": "in_use"}
    ansible.playbook("site.yml", "--tags", "ingress", "-e", json.dumps(other), timeout=600).succeeded()
    cluster.shell(cluster.manager, stopped.format("rm -r /var/lib/docker/swarm && mv /root/story-state /var/lib/docker/swarm"), timeout=180)
    states = "docker node ls --format '{{.Status}}'"
    eventually(lambda: cluster.shell(cluster.manager, states, check=False).split(), (["Ready"] * 3).__eq__, 120, "all nodes are ready")

    played = ansible.playbook("site.yml", timeout=600).succeeded()

    assert "restart Docker, which still has the old network ingress" in played.planned("cluster"), played.output
    eventually(cluster.serve_as_defined, bool, 120, "all services run their tasks")
    assert all(cluster.curl(f"http://{address}:8080/") for address in cluster.addresses.values())
