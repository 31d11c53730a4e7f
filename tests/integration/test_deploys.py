# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daily deploy, judged by curl and the docker CLI: new ports, a service with data, and programs that do not start."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run
from stories.watching import polled

IMAGE = "meshwork-lab:1"
CHECK = {"test": ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/"], "interval": "3s", "timeout": "20s"}
START_FIRST = {"order": "start-first", "monitor": "2s"}
WEB = {"name": "deploy-web", "image": IMAGE, "replicas": 2, "healthcheck": CHECK, "update_config": START_FIRST}


@pytest.fixture(autouse=True)
def removed(cluster: Machines) -> Iterator[None]:
    yield
    cluster.shell(cluster.manager, "docker service rm $(docker service ls --quiet --filter name=deploy-) || true")


def deploy(cluster: Machines, ansible: Ansible, *services: dict[str, Any]) -> Run:
    return ansible.module(cluster.manager, "services", {"services": services}, timeout=400)


def publishing(*ports: int, **options: Any) -> dict[str, Any]:
    return {**WEB, "publish": [{"target_port": 8080, "published_port": port} for port in ports], **options}


def answering(cluster: Machines, port: int) -> list[str]:
    return [node for node in cluster.nodes if cluster.curl(f"http://{cluster.addresses[node]}:{port}/") is not None]


def update_with_docker(cluster: Machines, options: str) -> None:
    cluster.shell(cluster.manager, f"docker service update --detach --no-resolve-image {options} deploy-web")


def test_ports_stay_open_while_they_change(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    deploy(cluster, ansible, publishing(8471)).succeeded()
    old = cluster.tasks("deploy-web")
    with polled(cluster, [8471], timeout=5, interval=0.5) as answers:
        deploy(cluster, ansible, publishing(8471, 8472)).succeeded()
        new = cluster.tasks("deploy-web")
    # the swarm starts this update a moment after its request
    assert len(new) == 2 and not set(new) & set(old)
    figures.append(f"a second port for a start-first service: {answers.failed} of {answers.total} requests failed")
    assert answering(cluster, 8471) == answering(cluster, 8472) == cluster.nodes
    # the program does not finish its requests after SIGTERM
    assert answers.failed <= answers.total / 20
    assert len(cluster.inspect("service", "deploy-web")["PreviousSpec"]["EndpointSpec"]["Ports"]) == 1

    deploy(cluster, ansible, publishing(8473, update_config={"order": "stop-first"})).succeeded()
    assert (answering(cluster, 8471), answering(cluster, 8472), answering(cluster, 8473)) == ([], [], cluster.nodes)
    assert len({cluster.curl(f"http://{cluster.addresses[cluster.manager]}:8473/") for _request in range(6)}) == 2, "both tasks answer"


def test_wrong_target_port_fails_the_run_and_is_rolled_back(cluster: Machines, ansible: Ansible) -> None:
    deploy(cluster, ansible, publishing(8471, replicas=1)).succeeded()
    wrong = {"publish": [{"target_port": 81, "published_port": 8471}], "on_failure": "rollback", "failure_timeout": 5}
    entry = publishing(replicas=1, **wrong)
    assert "port 8471 does not answer on node1 node2 node3" in deploy(cluster, ansible, entry).refused()
    assert answering(cluster, 8471) == cluster.nodes


def test_tasks_that_have_missed_a_change_of_ports_are_replaced(cluster: Machines, ansible: Ansible) -> None:
    """A move of version 1.2.1 leaves tasks with a constraint that their service does not have."""
    deploy(cluster, ansible, publishing(8471, placement={"constraints": ["node.id != moved"]})).succeeded()
    update_with_docker(cluster, "--constraint-rm 'node.id != moved'")
    update_with_docker(cluster, "--publish-rm 8080 --publish-add 8472:8080")
    update_with_docker(cluster, "--label-add later=update")
    assert (answering(cluster, 8471), answering(cluster, 8472)) == (cluster.nodes, [])
    run = deploy(cluster, ansible, publishing(8472)).succeeded()
    assert run.only.description == ["update service deploy-web: replace 2 tasks with old published ports"]
    assert (answering(cluster, 8471), answering(cluster, 8472)) == ([], cluster.nodes)


def test_a_rollback_returns_to_the_earlier_mounts(cluster: Machines, ansible: Ansible) -> None:
    others = [{"source": "deploy-files", "target": "/files", "read_only": True}, {"type": "tmpfs", "target": "/scratch"}]
    for source in ("/etc/debian_version", "/etc/hosts"):
        mounts = [{"type": "bind", "source": source, "target": "/shown", "read_only": True}, *others]
        deploy(cluster, ansible, {"name": "deploy-web", "image": IMAGE, "mounts": mounts}).succeeded()
    ansible.playbook("rollback.yml", "-e", "service=deploy-web").succeeded()
    node, container = cluster.container("deploy-web")
    assert cluster.shell(node, f"docker exec {container} cat /shown") == cluster.shell(node, "cat /etc/debian_version")


def test_pinned_service_stays_with_its_data(cluster: Machines, ansible: Ansible) -> None:
    db = {"name": "deploy-db", "image": IMAGE, "mounts": [{"source": "deploy-db", "target": "/data"}]}
    db["placement"] = {"constraints": ["node.role == worker"]}
    deploy(cluster, ansible, db).succeeded()
    before = cluster.tasks("deploy-db")
    node, container = cluster.container("deploy-db")
    cluster.shell(node, f"docker exec {container} sh -c 'echo row >/data/rows'")
    db["pinned"] = True
    try:
        deploy(cluster, ansible, db).succeeded()
        assert cluster.tasks("deploy-db") == before
        cluster.shell(cluster.manager, f"docker node update --availability drain {node}")
        listed = "docker service ps deploy-db --no-trunc --format '{{.Error}}'"
        eventually(lambda: cluster.shell(cluster.manager, listed), lambda text: "no suitable node" in text, 60, "the task waits")
        cluster.shell(cluster.manager, f"docker service rm deploy-db; docker node update --availability active {node}")
        deploy(cluster, ansible, db).succeeded()
        assert not deploy(cluster, ansible, db).succeeded().only.changed
        assert cluster.shell(node, f"docker exec {cluster.containers('deploy-db', node)[0]} cat /data/rows") == "row\n"
    finally:
        cluster.shell(cluster.manager, f"docker node update --availability active --label-rm io.meshwork.swarm.pinned.deploy-db {node}")


def test_crashing_program_fails_soon_and_a_one_shot_service_completes(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    once = {"name": "deploy-once", "image": IMAGE, "command": ["true"], "restart_policy": {"condition": "on-failure"}}
    crash = {"name": "deploy-crash", "image": IMAGE, "command": ["sh", "-c", "echo FATAL >&2; exit 3"]}
    sick = {"name": "deploy-sick", "image": IMAGE, "healthcheck": {"test": ["CMD-SHELL", "echo no database; false"], "interval": "1s"}}
    soon = {"failure_timeout": 40}
    run = deploy(cluster, ansible, once, {**crash, **soon}, {**sick, **soon, "placement": {"constraints": ["node.role == manager"]}})
    figures.append(f"a crashing and an unhealthy program fail their deploy after {run.seconds:.0f} s")
    failure, staying = run.refused().splitlines()
    assert "non-zero exit (3)" in failure and "Timed out" not in failure and "deploy-once" not in failure
    assert staying == "These services stay on the new release: deploy-once."
    assert run.shows("Service deploy-crash has failed.") and run.shows("docker service logs --tail 20 deploy-crash")
    assert run.shows("Output: exit code 1: no database")
    assert not deploy(cluster, ansible, once).succeeded().only.changed
    assert "deploy-once: 0 of" not in ansible.playbook("verify.yml").output


def test_paused_update_shows_its_cause_with_a_short_history_and_is_rolled_back(cluster: Machines, ansible: Ansible) -> None:
    spec = json.loads(cluster.shell(cluster.manager, "docker info --format '{{json .Swarm.Cluster.Spec}}'"))
    api = {"name": "deploy-api", "image": IMAGE, "replicas": 2, "update_config": {"order": "start-first", "parallelism": 2}}
    broken = {**api, "command": ["sh", "-c", "exit 3"], "healthcheck": CHECK}
    cluster.shell(cluster.manager, "docker swarm update --task-history-limit 2")
    try:
        deploy(cluster, ansible, api).succeeded()
        run = deploy(cluster, ansible, broken)
        assert "non-zero exit (3)" in run.refused() and run.shows("Serving: 2 old and 0 new of 2 tasks")
        assert "is rolled back" in deploy(cluster, ansible, {**broken, "on_failure": "rollback"}).refused()
        assert "Command" not in cluster.inspect("service", "deploy-api")["Spec"]["TaskTemplate"]["ContainerSpec"]
        assert len(cluster.tasks("deploy-api")) == 2
    finally:
        cluster.shell(cluster.manager, f"docker swarm update --task-history-limit {spec['Orchestration']['TaskHistoryRetentionLimit']}")
