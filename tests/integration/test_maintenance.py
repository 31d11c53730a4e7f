# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On three managers, a service with one replica loses no request in a rolling restart, a backup and a reboot. Each run is killed once."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import Machines, eventually, run
from stories.maintenance import EDGE_PORT, assert_nothing_is_left, counted, create_single, tasks_by_node
from stories.playing import LOGS, Ansible


@pytest.fixture(scope="module")
def play(cluster: Machines) -> Ansible:
    """Ansible with HAProxy on the first node."""
    ansible = Ansible(cluster.name, LOGS / "maintenance")
    ansible.environment["LAB_EDGE"] = cluster.manager
    return ansible


@pytest.fixture(scope="module")
def swarm(cluster: Machines, play: Ansible) -> Iterator[Machines]:
    play.playbook("site.yml", managers=3).succeeded()
    create_single(cluster)
    play.playbook("edge.yml", managers=3).succeeded()
    yield cluster
    cluster.shell(cluster.manager, "docker service rm single")
    cluster.everywhere("rm -f /etc/docker/daemon.json")
    play.playbook("edge.yml", "-e", "edge_state=absent").succeeded()
    play.playbook("site.yml").succeeded()


def through_the_edge(swarm: Machines, requests: dict[str, list[tuple[float, bool]]]) -> list[bool]:
    return [answered for _at, answered in requests[f"http://{swarm.addresses[swarm.manager]}:{EDGE_PORT}/"]]


def test_a_rolling_restart_loses_no_request(swarm: Machines, play: Ansible, figures: list[str]) -> None:
    words = ("site.yml", "--tags", "engine", "-e", json.dumps({"engine_daemon": {"log-opts": {"max-size": "14m"}}}))
    started = "systemctl show docker.service --property=ActiveEnterTimestamp"
    before = swarm.everywhere(started)
    with counted(swarm, EDGE_PORT) as traffic:
        killed = play.playbook(*words, managers=3, kill_when=lambda: "Pause" in traffic.availability.values())
        second = play.playbook(*words, managers=3, timeout=900).succeeded()
    edge = through_the_edge(swarm, traffic.answers.requests)
    figures.append(
        f"rolling restart, {killed.seconds:.0f} + {second.seconds:.0f} s: {traffic}, {edge.count(False)} of {len(edge)} at the edge"
    )
    figures.append(f"tasks on the nodes after the rolling restart: {tasks_by_node(swarm)}")
    assert killed.returncode == -9 and killed.shows("because its update order is stop-first"), "api"
    assert traffic.failed() == [] and all(edge)
    assert all(now != before[node] for node, now in swarm.everywhere(started).items())
    assert_nothing_is_left(swarm)
    assert min(tasks_by_node(swarm)) > 0


def test_a_backup_loses_no_request(swarm: Machines, play: Ansible, figures: list[str], tmp_path: Path) -> None:
    (node,) = swarm.tasks("single").values()
    words = ("backup.yml", "-e", f"backup_folder={tmp_path}", "-e", f"backup_node={node}", "-e", "backup_encrypt=false")
    with counted(swarm, EDGE_PORT) as traffic:
        killed = play.playbook(*words, managers=3, kill_when=lambda: bool(traffic.drained()))
        second = play.playbook(*words, managers=3).succeeded()
    edge = through_the_edge(swarm, traffic.answers.requests)
    figures.append(f"backup, {killed.seconds:.0f} + {second.seconds:.0f} s: {traffic}, {edge.count(False)} of {len(edge)} at the edge")
    assert killed.returncode == -9 and traffic.drained() == [node]
    assert traffic.failed() == [] and all(edge)
    assert_nothing_is_left(swarm)
    (archive,) = tmp_path.glob("*.tar.gz")
    assert json.loads(run(["tar", "xOzf", str(archive), "manifest.json"]).stdout)["availability"] == "active"


def test_a_reboot_loses_no_request(swarm: Machines, play: Ansible, figures: list[str]) -> None:
    boots = "cat /proc/sys/kernel/random/boot_id"
    before = swarm.everywhere_stripped(boots)
    leader = swarm.shell(swarm.manager, "docker node ls --format '{{.ManagerStatus}} {{.Hostname}}' | grep ^Leader").split()[1]
    with counted(swarm) as traffic:
        killed = play.playbook("reboot.yml", managers=3, kill_when=lambda: len(traffic.drained()) == 2, timeout=600)
        first = swarm.everywhere_stripped(boots, traffic.drained()[:1])
        second = play.playbook("reboot.yml", managers=3, timeout=900).succeeded()
    figures.append(f"reboot, {killed.seconds:.0f} + {second.seconds:.0f} s: {traffic}; tasks on the nodes: {tasks_by_node(swarm)}")
    assert killed.returncode == -9 and traffic.drained()[-1] == leader
    assert traffic.failed() == []
    after = swarm.everywhere_stripped(boots)
    assert not set(before.values()) & set(after.values())
    assert first.items() <= after.items(), "the second run skips the host that is done"
    assert_nothing_is_left(swarm)


def test_a_node_is_not_drained_if_its_task_starts_nowhere_else(swarm: Machines, play: Ansible) -> None:
    node = swarm.nodes[-1]
    options = f"--update-order start-first --constraint node.hostname=={node} --mount type=bind,source=/only-here,target=/data,readonly"
    swarm.shell(node, f"mkdir -p /only-here; docker service create --quiet --no-resolve-image --name bound {options} meshwork-lab:1")
    try:
        swarm.shell(node, f"docker service update --detach --no-resolve-image --constraint-rm node.hostname=={node} bound")
        before = swarm.tasks("bound")
        entry = {"id": swarm.inspect("node", node)["ID"], "availability": "drain"}
        message = play.module(swarm.manager, "nodes", {"nodes": [entry], "wait_timeout": 25}).refused()
        assert "service bound: its new tasks did not run" in message and "/only-here" in message and "No node was drained" in message
        eventually(lambda: swarm.shell(node, "docker service ps -q -f desired-state=ready bound"), "".__eq__, 30, "no new task is left")
        assert swarm.tasks("bound") == before
        assert_nothing_is_left(swarm)
    finally:
        swarm.shell(node, "docker service rm bound; rmdir /only-here", check=False)
