# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses: hosts that join in parallel, separate interfaces for management and container traffic, and nodes that move between them.

Management uses eth0 (br0). The tests move the container traffic to eth1 (br1) and back.
"""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible
from stories.wire import ESP, VXLAN, captured

DATA_PATH = "swarm_data_path_addr=eth1"
SEPARATE = ("-e", DATA_PATH, "-e", "readdress_allow_unencrypted=true")
SHARED = "swarm_data_path_addr=eth0"
MEMBERS = ("--tags", "firewall,cluster,nodes")
RECORD = "io.meshwork.swarm.readdress"


def data_path(cluster: Machines) -> dict[str, str]:
    """The address for container traffic of each node, from docker-state.json."""
    files = cluster.everywhere("cat /var/lib/docker/swarm/docker-state.json")
    joined = {node: json.loads(text) for node, text in files.items()}
    return {node: state["DataPathAddr"] or state["AdvertiseAddr"].rpartition(":")[0] for node, state in joined.items()}


def node_list(cluster: Machines, node: str) -> list[tuple[str, str, str]]:
    """Hostname, state and manager status of each node, from the docker CLI on a node. Empty if this fails."""
    text = cluster.shell(node, "docker node ls --format '{{.Hostname}}/{{.Status}}/{{.ManagerStatus}}'", check=False)
    rows = [line.split("/") for line in text.split()]
    return [(row[0], row[1], row[2]) for row in rows if len(row) == 3]


@contextmanager
def watched(cluster: Machines, node: str) -> Iterator[list[list[tuple[str, str, str]]]]:
    """The results of node_list during the block, twice a second."""
    seen: list[list[tuple[str, str, str]]] = []
    ended = threading.Event()

    def watch() -> None:
        while not ended.wait(0.5):
            seen.append(node_list(cluster, node))

    watcher = threading.Thread(target=watch, daemon=True)
    watcher.start()
    try:
        yield seen
    finally:
        ended.set()
        watcher.join()


def workers_leave(cluster: Machines) -> None:
    """Drain the workers first. A leave that waits for tasks can time out, and then Docker does not release the gossip port."""
    cluster.shell(
        cluster.manager, "for node in $(docker node ls --filter role=worker -q); do docker node update --availability drain $node; done"
    )
    running = "docker ps -q | wc -l"
    eventually(lambda: set(cluster.everywhere_stripped(running, cluster.workers).values()), lambda seen: seen == {"0"}, 120, "no tasks run")
    cluster.leave(cluster.workers)
    cluster.shell(cluster.manager, "docker node rm --force $(docker node ls --filter role=worker -q)")
    assert [row[0] for row in node_list(cluster, cluster.manager)] == [cluster.manager]


def test_a_worker_is_removed_and_the_workers_join_again_in_parallel(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    removed = cluster.workers[-1]
    ansible.playbook("remove_node.yml", "-e", f"removal_node={removed}").succeeded()
    assert sorted(row[0] for row in node_list(cluster, cluster.manager)) == cluster.nodes[:-1]
    assert cluster.membership()[removed] == "inactive"
    placed = eventually(lambda: cluster.tasks("web"), lambda seen: len(seen) == 2, 60, "web runs without the node")
    assert removed not in placed.values()

    workers_leave(cluster)
    run = ansible.playbook("site.yml", *MEMBERS).succeeded()
    joins = run.doing("join")
    assert sorted(result.host for result in joins) == cluster.workers
    # if the hosts joined one after the other, a whole join would lie between their new nodes
    created = [datetime.fromisoformat(cluster.inspect("node", node)["CreatedAt"]).timestamp() for node in cluster.workers]
    assert max(created) - min(created) < min(result.seconds for result in joins)
    longest, whole = max(result.seconds for result in joins), sum(result.seconds for result in joins)
    figures.append(f"{len(joins)} workers joined at once: the longest join took {longest:.1f} s, all of them {whole:.1f} s")
    assert sorted(node_list(cluster, cluster.manager)) == [
        (node, "Ready", "Leader" if node == cluster.manager else "") for node in cluster.nodes
    ]


@pytest.fixture(scope="module")
def joined(cluster: Machines, ansible: Ansible) -> Iterator[list[list[tuple[str, str, str]]]]:
    """All nodes join as managers. Yields what the first manager lists during the joins. At the end, there is one manager again."""
    workers_leave(cluster)
    with watched(cluster, cluster.manager) as seen:
        ansible.playbook("site.yml", *MEMBERS, managers=3).succeeded()
    yield seen
    ansible.playbook("site.yml", managers=1).succeeded()
    assert sorted(row[2] for row in node_list(cluster, cluster.manager)) == ["", "", "Leader"]


def test_managers_join_one_at_a_time(cluster: Machines, joined: list[list[tuple[str, str, str]]]) -> None:
    reachable_managers = [{row[0] for row in rows if row[2] == "Reachable"} for rows in joined]
    listed = [{row[0] for row in rows if row[0] != cluster.manager} for rows in joined]
    assert reachable_managers[-1] == set(cluster.workers)
    # a new manager appears only after the last one is reachable
    assert all(len(names - reachable) <= 1 for names, reachable in zip(listed, reachable_managers, strict=True))


@pytest.mark.usefixtures("joined")
def test_all_nodes_move_container_traffic_to_another_interface(
    cluster: Machines, ansible: Ansible, tmp_path: Path, figures: list[str]
) -> None:
    cluster.shell("node2", "docker node update --label-add rack=r1 node3 && docker node update --availability pause node3")
    with watched(cluster, "node1") as seen, watched(cluster, "node2") as also_seen:
        interrupted = ansible.playbook("readdress.yml", *SEPARATE, managers=3, interrupt_at="Join with the new addresses", timeout=900)
        assert interrupted.returncode
        assert RECORD in cluster.shell("node1", "docker node inspect $(docker node ls -q) --format '{{json .Spec.Labels}}'")
        moved = ansible.playbook("readdress.yml", *SEPARATE, managers=3, timeout=900).succeeded()
    figures.append(f"three managers moved in {interrupted.seconds + moved.seconds:.0f} s, with one interruption")
    # as the nodes see it while they are managers: at least two of three managers at any time
    assert min(sum(row[2] in ("Leader", "Reachable") for row in rows) for rows in (*seen, *also_seen) if rows) >= 2
    expected = {node: address.replace("10.97.0.", "10.97.1.") for node, address in cluster.addresses.items()}
    assert data_path(cluster) == expected
    assert sorted(row[0] for row in node_list(cluster, "node2")) == cluster.nodes
    spec = cluster.inspect("node", "node3", "node2")["Spec"]
    assert spec == {"Labels": {"rack": "r1"}, "Role": "manager", "Availability": "pause"}
    cluster.shell("node2", "docker node update --label-rm rack node3 && docker node update --availability active node3")

    assert_every_request_is_answered(cluster)
    check_separate_traffic(cluster, ansible, tmp_path)

    ansible.playbook("readdress.yml", "-e", SHARED, managers=3, timeout=900).succeeded()
    assert data_path(cluster) == cluster.addresses
    assert_every_request_is_answered(cluster)


def assert_every_request_is_answered(cluster: Machines) -> None:
    """Each node sends them to all tasks in turn."""
    answered = {node: sum(bool(cluster.curl(f"http://{at}:8080")) for _request in range(6)) for node, at in cluster.addresses.items()}
    assert answered == dict.fromkeys(cluster.nodes, 6)


def carries(cluster: Machines, name: str) -> bool:
    """Whether the container on node1 receives 64 KiB from the one on node3."""
    here, there = (cluster.containers(name, node) for node in ("node1", "node3"))
    if not here or not there:
        return False
    shown = f'{{{{(index .NetworkSettings.Networks "{name}").IPAddress}}}}'
    address = cluster.shell("node3", f"docker inspect {there[0]} --format '{shown}'").strip()
    line = f"docker exec {here[0]} timeout 5 wget -q -O - http://{address}:8080/large | wc -c"
    return cluster.shell("node1", line, check=False).strip() == "65536"


def check_separate_traffic(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    """Container traffic between the moved nodes uses only eth1, management and gossip only eth0. Encrypted networks are refused."""
    name = "apart"
    task = f"--mode global --network {name} --constraint node.hostname!=node2 --no-resolve-image --detach"
    line = f"docker network create -d overlay {name} && docker service create --name {name} {task} meshwork-lab:1"
    cluster.shell("node2", line)
    try:
        with (
            captured(cluster, tmp_path / "br0", bridge="br0", expression="not tcp port 22") as management,
            captured(cluster, tmp_path / "br1", bridge="br1", expression="not arp") as containers,
        ):
            eventually(lambda: carries(cluster, name), bool, 120, f"{name} carries")
        assert containers.count(VXLAN) > 40
        assert management.count(f"({VXLAN}) or ({ESP})") == 0
        assert management.count("tcp port 2377") > 0
        assert management.count("port 7946") > 0
        assert containers.count("tcp port 2377 or port 7946") == 0
    finally:
        gone = f"(docker service rm {name}; docker network rm {name}) >/dev/null 2>&1; docker network ls -q --filter name={name} | wc -l"
        eventually(lambda: cluster.shell("node2", gone, check=False).strip(), lambda count: count == "0", 60, "the network is gone")
    encrypted = json.dumps({"swarm_networks": [{"name": "story-secret", "encrypted": True}]})
    refused = ansible.playbook("site.yml", "--tags", "networks", "-e", DATA_PATH, "-e", encrypted, managers=3).refused()
    assert refused.startswith("story-secret: Docker does not encrypt these networks, because the hosts node1, node2, node3 have")
