# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services with local data, standalone containers and a paused node in the operations that take a node away."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import Machines, eventually
from stories.maintenance import assert_nothing_is_left, create_single
from stories.playing import Ansible
from stories.watching import polled

CREATE = "docker service create --detach --no-resolve-image --stop-grace-period 4s"
MEMBER_PORT = 7100
MEMBER = (
    f"docker run --detach --name member --restart unless-stopped --network front --publish {MEMBER_PORT}:8080 --volume member:/data "
    "--health-cmd 'wget -q -O /dev/null http://127.0.0.1:8080/' --health-interval 8s --health-retries 20 --stop-timeout 4 "
    "--entrypoint sh meshwork-lab:1 -c '[ ! -e /data/m ] || sleep 30; date >>/data/m; exec /serve'"
)
"""One member of a replicated store, which needs 30 s to recover after a restart."""
REMOVE = "docker rm -f member; docker volume rm -f member db store pdb; true"


@pytest.fixture(scope="module")
def swarm(cluster: Machines) -> Iterator[Machines]:
    """db is on the first worker and store on both, without constraints. Each task has a file with the name of its node."""
    first, _second = cluster.workers
    cluster.shell(cluster.manager, "docker service rm db store pdb; true")
    cluster.everywhere(REMOVE)
    services = {"db": (f"node.hostname=={first}", 1), "store": ("node.role==worker", 2)}
    for name, (constraint, count) in services.items():
        options = f"--name {name} --replicas {count} --constraint {constraint} --mount src={name},dst=/data"
        cluster.shell(cluster.manager, f"{CREATE} {options} meshwork-lab:1")
    for name, (constraint, count) in services.items():
        eventually(lambda name=name: len(cluster.tasks(name)), count.__eq__, 120, f"{name} runs")
        cluster.shell(cluster.manager, f"docker service update --detach --no-resolve-image --constraint-rm {constraint} {name}")
        for node in cluster.tasks(name).values():
            cluster.shell(node, f"docker exec $(docker ps -q -f name=^{name}) sh -c 'echo {node} > /data/row'")
    create_single(cluster)
    yield cluster
    cluster.shell(cluster.manager, "docker service rm db store pdb single; true")
    eventually(
        lambda: cluster.everywhere_stripped("docker ps -q -f name=^db -f name=^store -f name=^pdb").values(),
        lambda ids: not any(ids),
        60,
        "gone",
    )
    cluster.everywhere(REMOVE)


def rows(swarm: Machines, service: str) -> list[str]:
    """What the running tasks of a service read."""
    line = f"docker exec $(docker ps -q -f name=^{service}) cat /data/row"
    return sorted(swarm.shell(node, line, check=False).strip() for node in swarm.tasks(service).values())


def assert_data_is_with_its_services(swarm: Machines) -> None:
    assert (rows(swarm, "db"), rows(swarm, "store")) == (list(swarm.workers[:1]), list(swarm.workers))
    assert swarm.shell(swarm.manager, "docker volume ls -q -f name=^db$ -f name=^store$") == "", "no task has ever started elsewhere"


def availability(swarm: Machines, node: str) -> str:
    return str(swarm.inspect("node", node)["Spec"]["Availability"])


def test_a_killed_reboot_returns_data_containers_and_a_paused_node(swarm: Machines, ansible: Ansible, figures: list[str]) -> None:
    first, second = swarm.workers
    swarm.everywhere(MEMBER, swarm.workers)
    swarm.shell(
        swarm.manager, f"{CREATE} --name pdb --constraint node.hostname=={second} --mount src=pdb,dst=/data -p 8091:8080 meshwork-lab:1"
    )
    eventually(lambda: swarm.curl(f"http://{swarm.addresses[second]}:8091/"), bool, 90, "pdb answers")
    swarm.shell(swarm.manager, f"docker node update --availability pause {second}")
    words = ("reboot.yml", "--limit", f"{first},{second}")
    with polled(swarm, (MEMBER_PORT,), 3, interval=1) as answers:
        killed = ansible.playbook(*words, kill_when=lambda: availability(swarm, first) == "drain", timeout=400)
        again = ansible.playbook(*words, timeout=1200).succeeded()
    assert killed.returncode == -9
    assert killed.shows("service db is down until the node is back, because it waits for its volume db there")
    assert killed.shows(f"{second}: container member is down until the node is back")
    assert_data_is_with_its_services(swarm)
    assert availability(swarm, second) == "pause" and swarm.curl(f"http://{swarm.addresses[first]}:8091/")
    health = swarm.everywhere_stripped("docker inspect -f '{{.State.Health.Status}}' member", swarm.workers)
    assert set(health.values()) == {"healthy"}
    down = [[at for at, up in answers.requests[f"http://{swarm.addresses[node]}:{MEMBER_PORT}/"] if not up] for node in swarm.workers]
    figures.append(
        f"reboot of two workers, {killed.seconds:.0f} + {again.seconds:.0f} s: {min(down[1]) - max(down[0]):.0f} s between the members"
    )
    assert max(down[0]) < min(down[1]), "the second member stops after the first one is back"
    swarm.shell(swarm.manager, f"docker node update --availability active {second}; docker service rm pdb")
    swarm.everywhere("docker rm -f member", swarm.workers)
    assert_nothing_is_left(swarm)


@pytest.mark.parametrize("service", ["web", "single"])
def test_a_port_change_with_the_docker_cli_reaches_moved_tasks(swarm: Machines, ansible: Ansible, service: str) -> None:
    node = next(iter(swarm.tasks(service).values()))
    before, spec = swarm.tasks(service), swarm.inspect("service", service)["Spec"]
    entry = {"id": swarm.inspect("node", node)["ID"], "availability": "drain", "_away": "restart"}
    ansible.module(swarm.manager, "nodes", {"nodes": [entry], "wait_timeout": 200}).succeeded()
    swarm.shell(swarm.manager, f"docker node update --availability active {node}")
    moved, after = swarm.tasks(service), swarm.inspect("service", service)["Spec"]
    assert len(moved) == len(before) and node not in moved.values()
    assert {task for task, place in before.items() if place != node} <= moved.keys(), "tasks on other nodes keep running"
    # a move raises the counter, or adds an empty placement
    added = {"ForceUpdate": after["TaskTemplate"]["ForceUpdate"], "Placement": spec["TaskTemplate"].get("Placement", {})}
    assert after == {**spec, "TaskTemplate": {**spec["TaskTemplate"], **added}}
    update = f"docker service update --detach --no-resolve-image {service}"
    swarm.shell(swarm.manager, f"{update} --publish-add published=8095,target=8081")
    eventually(lambda: swarm.tasks(service).keys() & (moved.keys() - before.keys()), lambda old: not old, 120, "moved tasks are replaced")
    swarm.shell(swarm.manager, f"{update} --publish-rm 8081 --force")
    eventually(lambda: swarm.inspect("service", service).get("UpdateStatus", {}).get("State"), "completed".__eq__, 120, "the port is gone")
    ansible.module(swarm.manager, "nodes", {"nodes": []}).succeeded()
    assert_data_is_with_its_services(swarm)
    assert_nothing_is_left(swarm)


def test_a_restart_without_a_drain_keeps_the_data(swarm: Machines, ansible: Ansible) -> None:
    first = swarm.workers[0]
    settings = {"engine_daemon": {"log-opts": {"max-size": "14m"}}, "engine_restart": "direct"}
    try:
        done = ansible.playbook("site.yml", "--tags", "engine", "--limit", first, "-e", json.dumps(settings), timeout=900).succeeded()
    finally:
        swarm.shell(first, "rm -f /etc/docker/daemon.json")
    assert done.shows(f"Restart of {first}: service db is down until the node is back")
    assert_data_is_with_its_services(swarm)
    assert_nothing_is_left(swarm)


def test_nothing_goes_during_an_ingress_replacement(swarm: Machines, ansible: Ansible, tmp_path: Path) -> None:
    swarm.shell(swarm.manager, "docker network create -d overlay --label io.meshwork.swarm.journal.ingress-bypass=true bypass")
    try:
        before = swarm.swarm_objects()
        options = ("-e", f"backup_folder={tmp_path}", "-e", "backup_allow_interruption=true", "-e", "backup_encrypt=false")
        assert "site --tags ingress" in ansible.playbook("backup.yml", *options).refused()
        assert swarm.swarm_objects() == before
    finally:
        swarm.shell(swarm.manager, "docker network rm bypass")


def test_a_removal_accepts_only_the_loss_that_is_named(swarm: Machines, ansible: Ansible) -> None:
    first, before = swarm.workers[0], swarm.swarm_objects()
    message = ansible.playbook("remove_node.yml", "-e", f"removal_node={first}", "-e", "removal_accept_data_loss=store").refused()
    assert f"service db: its volume db is on {first}" in message and "service store" not in message
    assert swarm.swarm_objects() == before


def test_a_failed_move_of_several_replicas_keeps_all_old_tasks(cluster: Machines, ansible: Ansible) -> None:
    """Docker would scale down a task of the full node, and keep the one that fails."""
    node = cluster.workers[0]
    options = f"--replicas 2 --update-order start-first --constraint node.hostname=={node} --mount type=bind,src=/only-here,dst=/d,ro"
    cluster.shell(node, "mkdir -p /only-here")
    cluster.shell(cluster.manager, f"{CREATE} --name bound {options} meshwork-lab:1")
    try:
        eventually(lambda: len(cluster.tasks("bound")), (2).__eq__, 90, "bound runs")
        cluster.shell(cluster.manager, f"docker service update --detach --no-resolve-image --constraint-rm node.hostname=={node} bound")
        before, spec = cluster.tasks("bound"), cluster.inspect("service", "bound")["Spec"]
        entry = {"id": cluster.inspect("node", node)["ID"], "availability": "drain", "_away": "restart"}
        message = ansible.module(cluster.manager, "nodes", {"nodes": [entry], "wait_timeout": 25}).refused()
        assert "service bound: its new tasks did not run" in message and "/only-here" in message
        assert (cluster.tasks("bound"), cluster.inspect("service", "bound")["Spec"]) == (before, spec)
        assert_nothing_is_left(cluster)
    finally:
        cluster.shell(cluster.manager, "docker service rm bound")
        cluster.shell(node, "rmdir /only-here", check=False)
