# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Standalone containers, volumes and folders, checked with the docker CLI, stat, wget and curl. The tests build on each other."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE = "meshwork-lab:1"
FOLDER, FIXED = "/srv/story-containers", "10.20.61.200"
BOUND = {"type": "none", "o": "bind", "device": f"{FOLDER}/bound"}
NETWORK = {"name": "story-net", "subnet": "10.20.61.0/24", "attachable": True}
QUICK = {"image": IMAGE, "env": {"DRAIN": "0"}}
DB = {
    **QUICK,
    "name": "story-db",
    "networks": [{"name": "story-net", "aliases": ["db"], "ipv4_address": FIXED}, "story-bridge"],
    "mounts": ["story-data:/data", "story-bound:/bound", "/anonymous", f"{FOLDER}/www:/files:ro"],
    "publish": ["127.0.0.1:8601:8080"],
    "healthcheck": {"test": "test -e /www/index.html", "interval": "2s"},
}
CHANGED_DB = {**DB, "env": {"DRAIN": "0", "MESSAGE": "second"}}
"""The entries come from `-e`, so they own nothing, and a later one may not omit this variable."""
CLIENT = {**QUICK, "name": "story-client", "networks": ["story-net"], "restart": "always"}
TUNED = {
    **QUICK,
    "name": "story-tuned",
    "networks": ["none"],
    "devices": ["/dev/null:/dev/sink:rw"],
    "hosts": {"legacy": "192.0.2.7"},
    "cap_add": ["NET_ADMIN"],
    "ulimits": [{"name": "nofile", "soft": 512}],
    "no_new_privileges": True,
    "limits": {"pids": 50},
    "logging": {"driver": "json-file", "options": {"max-size": "1m"}},
    "stop_grace_period": "5s",
}
ON_HOST = {**QUICK, "name": "story-host", "networks": ["host"], "args": ["/serve", "8602"], "privileged": True}
LAN = {"name": "story-lan", "driver": "macvlan", "config_from": "story-lan-config", "attachable": True}
LAN_CONFIG = {
    "name": "story-lan-config",
    "config_only": True,
    "subnet": "10.98.61.0/24",
    "ip_range": "10.98.61.{{ 32 * (inventory_hostname[-1] | int) }}/27",
    "driver_opts": {"parent": "eth1"},
}
ON_LAN = {**QUICK, "name": "story-sensor", "networks": ["story-lan"]}
OWN_LAN = {"name": "story-own-lan", "driver": "macvlan", "config_from": "story-lan-config"}
ON_OWN_LAN = {**ON_LAN, "networks": [{"name": "story-own-lan", "ipv4_address": "10.98.61.40"}]}
VOLUMES = [
    {"name": "story-data"},
    {"name": "story-bound", "driver_opts": BOUND},
    {"path": f"{FOLDER}/bound"},
    {"path": f"{FOLDER}/www", "owner": "www-data", "group": "1000", "mode": "0750"},
]


def play(ansible: Ansible, db: Any = None, volumes: Any = None, **more: Any) -> Run:
    """Run site.yml with the database and the volumes on node2, and the other containers on the manager and on node3."""
    per_host = {
        "containers": {"node1": [TUNED, ON_OWN_LAN], "node2": [db or DB], "node3": [CLIENT, ON_HOST, ON_LAN]},
        "volumes": {"node2": volumes or VOLUMES},
    }
    per_host["host_local_networks"] = {"node1": [OWN_LAN]}
    variables = {
        **{f"story_{name}": hosts for name, hosts in per_host.items()},
        **{f"swarm_{name}": f"{{{{ story_{name}[inventory_hostname] | default([]) }}}}" for name in per_host},
        "swarm_networks": [NETWORK, LAN],
        "swarm_local_networks": [{"name": "story-bridge"}, LAN_CONFIG],
        "swarm_services": [],
        **more,
    }
    return ansible.playbook("site.yml", "--tags", "networks,volumes,containers,services", "-e", json.dumps(variables))


def answer(cluster: Machines, name: str = "db") -> str:
    """What the client on node3 gets from a container: its hostname, and its message."""
    return cluster.shell("node3", f"docker exec story-client timeout 5 wget -q -O - http://{name}:8080/", check=False)


@pytest.fixture(scope="module")
def deployed(cluster: Machines, ansible: Ansible) -> Iterator[Run]:
    try:
        yield play(ansible)
    finally:
        cluster.fault("heal")
        cluster.shell(cluster.manager, "docker service rm story-app", check=False)
        cluster.everywhere(
            "docker ps -aq --filter name=story- | xargs -r docker rm -fv;"
            "docker volume ls -q --filter name=story- | xargs -r docker volume rm;"
            f"docker network rm story-bridge story-own-lan; rm -rf {FOLDER} /etc/systemd/system/meshwork-swarm-containers.service"
            " /etc/systemd/system/docker.service.wants/meshwork-swarm-containers.service",
            check=False,
        )
        remove = "docker network rm story-lan story-net 0-parallel-to-story-net >/dev/null; docker network ls --format '{{.Name}}'"
        eventually(lambda: cluster.shell(cluster.manager, remove), lambda names: "story-net" not in names, 60, "the network is gone")
        cluster.everywhere("docker network rm story-lan-config", check=False)


def test_containers_run_as_defined(cluster: Machines, ansible: Ansible, deployed: Run) -> None:
    deployed.succeeded()
    eventually(lambda: answer(cluster), bool, 30, "the client reaches the database by its alias")
    assert cluster.lookup("node3", "story-client", "story-db") == {FIXED}
    assert cluster.curl("http://127.0.0.1:8601/", "node2") and not cluster.curl(f"http://{cluster.addresses['node2']}:8601/")
    assert cluster.curl(f"http://{cluster.addresses['node3']}:8602/") == "node3"
    assert cluster.shell("node3", "docker exec story-sensor timeout 5 wget -q -O - http://10.98.61.40:8080/")
    assert cluster.shell("node2", f"stat -c '%U %g %a' {FOLDER}/www").split() == ["www-data", "1000", "750"]
    inside = "ls /sys/class/net; ls /dev/sink; ulimit -n; grep legacy /etc/hosts; grep NoNewPrivs /proc/self/status"
    seen = cluster.shell("node1", f"docker exec story-tuned sh -c '{inside}'").split()
    assert "eth0" not in seen and seen[-6:] == ["/dev/sink", "512", "192.0.2.7", "legacy", "NoNewPrivs:", "1"]
    assert play(ansible).succeeded().plan["changes"] == []


@pytest.mark.usefixtures("deployed")
def test_a_changed_container_keeps_its_volumes_and_a_broken_one_is_rolled_back(cluster: Machines, ansible: Ansible) -> None:
    cluster.shell("node2", "docker exec story-db touch /data/kept /bound/kept /anonymous/kept /lost")
    assert play(ansible, db=CHANGED_DB).succeeded().planned("containers") == ["recreate container story-db: env (MESSAGE added)"]
    found = cluster.shell("node2", "docker exec story-db ls /data/kept /bound/kept /anonymous/kept /lost", check=False)
    assert found.split() == ["/anonymous/kept", "/bound/kept", "/data/kept"]
    message = play(ansible, db={**CHANGED_DB, "args": ["false"]}).refused()
    assert "has exited with code 1. The previous container is restored." in message
    eventually(lambda: answer(cluster), lambda text: "second" in text, 30, "the previous container answers")


@pytest.mark.usefixtures("deployed")
def test_containers_move_with_a_replaced_network(cluster: Machines, ansible: Ansible, figures: list[str]) -> None:
    cluster.shell(cluster.manager, f"docker service create -qd --no-resolve-image --name story-app --network story-net -e DRAIN=1 {IMAGE}")
    eventually(lambda: answer(cluster, "story-app"), bool, 60, "the service answers")
    before = cluster.inspect("container", "story-db", "node2")
    loop = "while [ ! -e /stop ]; do timeout 5 wget -q -O /dev/null http://db:8080/ && echo ok || echo lost; sleep 0.3; done"
    cluster.shell("node3", f"docker exec -d story-client sh -c '{loop} > /requests'")
    run = play(ansible, db=CHANGED_DB, swarm_networks=[{**NETWORK, "encrypted": True, "replace": "rolling"}]).succeeded()
    requests = cluster.shell("node3", "docker exec story-client sh -c 'touch /stop; cat /requests'").split()
    figures.append(f"replacement with containers: {requests.count('lost')} of {len(requests)} requests lost in {run.seconds:.0f} s")
    assert "encrypted" in cluster.inspect("network", "story-net")["Options"]
    after = cluster.inspect("container", "story-db", "node2")
    assert after["State"]["StartedAt"] == before["State"]["StartedAt"]
    assert sorted(after["NetworkSettings"]["Networks"]) == ["story-bridge", "story-net"]
    assert cluster.lookup("node3", "story-client", "db") == {FIXED}
    assert answer(cluster) and answer(cluster, "story-app")
    # each of the two disconnects can end a request that is under way
    assert requests.count("lost") <= 2 < requests.count("ok")


@pytest.mark.usefixtures("deployed")
def test_a_container_starts_when_its_host_boots_before_the_manager_answers(cluster: Machines) -> None:
    cluster.shell("node2", "sync")
    cluster.fault("kill", "node2")
    cluster.fault("drop", "node2", "--proto", "tcp", "--port", "2377", "--direction", "out")
    cluster.fault("start", "node2")
    state = cluster.inspect("container", "story-db", "node2")["State"]
    assert not state["Running"], "Docker alone does not start it"
    cluster.fault("heal")
    # the container also answers for a moment between the start and the restart of this unit
    ended = "systemctl is-active meshwork-swarm-containers | grep -x inactive"
    eventually(lambda: cluster.shell("node2", ended, check=False) and answer(cluster), bool, 150, "the container is back, without a run")
    assert cluster.lookup("node3", "story-client", "db") == {FIXED}
    attachments = """curl -sG --unix-socket /run/docker.sock http://docker/tasks --data-urlencode 'filters={"runtime":["attachment"]}'"""
    running = [task for task in json.loads(cluster.shell(cluster.manager, attachments)) if task["DesiredState"] == "running"]
    assert f"{FIXED}/24" in json.dumps(running), "the swarm knows its address, and gives it to no other container"


@pytest.mark.usefixtures("deployed")
def test_only_absent_removes_a_volume(cluster: Machines, ansible: Ansible) -> None:
    cluster.shell("node2", "docker exec story-db touch /bound/kept")
    run = play(ansible, db={"name": "story-db", "state": "absent"}, volumes=[{"name": "story-bound", "state": "absent"}]).succeeded()
    assert {place for change in run.plan["changes"] for place in change["where"]} == {"node2"}
    left = cluster.shell("node2", f"docker ps -aq -f name=story-db; docker volume ls -q -f name=story-; ls {FOLDER}/bound")
    assert left.split() == ["story-data", "kept"]
