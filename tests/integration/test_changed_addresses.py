# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts that lose their address and get another one. The swarm uses eth1, so that SSH continues to work."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE = "meshwork-lab:1"
SITE = {
    "swarm_address": "eth1",
    "swarm_ingress": {},
    "swarm_networks": [{"name": "back", "attachable": True, "encrypted": True}],
    "swarm_services": [
        {"name": "web", "image": IMAGE, "replicas": 2, "networks": ["back"], "publish": ["8080:8080"]},
        {"name": "db", "image": IMAGE, "networks": ["back"], "placement": {"constraints": ["node.hostname == node2"]}},
        {"name": "admin", "image": IMAGE, "networks": ["back"], "placement": {"constraints": ["node.hostname == node1"]}},
    ],
}
RECOVER = ("-e", "recover_node=node1", "-e", "{recover_confirmation: force a new cluster}")


def play(ansible: Ansible, name: str, *arguments: str, managers: int = 1) -> Run:
    return ansible.playbook(f"{name}.yml", "-e", json.dumps(SITE), *arguments, managers=managers, timeout=900)


def change_address(machines: Machines, node: str, address: str) -> None:
    change = f"ip -4 address flush dev eth1; ip address add {address}/24 dev eth1"
    machines.shell(node, f"systemctl stop docker.socket docker; {change}; systemctl start docker", timeout=240)


def node_ids(machines: Machines) -> list[str]:
    return sorted(machines.shell("node1", "docker node ls -q").split())


def assert_serving(machines: Machines) -> None:
    """All nodes are ready, each answers on the published port, and the containers on two nodes reach each other by name."""
    states = "docker node ls --format '{{.Status}}'"
    eventually(lambda: machines.shell("node1", states, check=False).split(), lambda seen: seen == ["Ready"] * 3, 120, "all nodes are ready")
    for address in machines.addresses.values():
        eventually(lambda at=address: machines.curl(f"http://{at}:8080"), bool, 120, f"{address}:8080 answers")
    for node, client, server in (("node1", "admin", "db"), ("node2", "db", "admin")):
        line = f"docker exec $(docker ps -q --filter name={client}.1) wget -T 5 -qO- http://{server}:8080/large | wc -c"
        eventually(lambda n=node, c=line: machines.shell(n, c).strip(), lambda size: size == "65536", 120, f"{client} reaches {server}")


@pytest.fixture(scope="module")
def swarm(bare: None, machines: Machines, ansible: Ansible) -> Iterator[Machines]:
    play(ansible, "site").succeeded()
    yield machines
    machines.leave()
    for number, node in enumerate(machines.nodes, 11):
        change_address(machines, node, f"10.97.1.{number}")


def test_a_worker_returns_with_its_services(swarm: Machines, ansible: Ansible, figures: list[str]) -> None:
    before = node_ids(swarm)
    change_address(swarm, "node2", "10.97.1.22")
    swarm.shell("node2", f"docker run --detach --name solo {IMAGE}")
    figures.append(f"readdress of a worker whose address is gone: {play(ansible, 'readdress').succeeded().seconds:.0f} s")
    assert_serving(swarm)
    assert node_ids(swarm) == before
    assert swarm.inspect("container", "solo", "node2")["State"]["Running"]
    swarm.shell("node2", "docker rm --force solo")


def test_the_only_manager_moves_and_data_stays_on_its_node(swarm: Machines, ansible: Ansible) -> None:
    """The task has no constraint, so Docker would start it on the manager while its worker looks for the old address."""
    create = f"docker service create --name store --mount source=store,target=/data --constraint node.hostname==node3 {IMAGE}"
    swarm.shell("node1", f"{create} && docker service update --constraint-rm node.hostname==node3 store", timeout=240)
    swarm.shell("node1", "ip address add 10.97.1.51/24 dev eth1")
    address = "swarm_address={{ '10.97.1.51' if inventory_hostname == 'node1' else 'eth1' }}"
    play(ansible, "readdress", "-e", address, "-e", "readdress_allow_interruption=true").succeeded()
    assert_serving(swarm)
    assert list(swarm.tasks("store").values()) == ["node3"]
    assert not swarm.inspect("service", "store")["Spec"]["TaskTemplate"].get("Placement", {}).get("Constraints")
    assert swarm.everywhere_stripped("docker volume ls -q --filter name=store") == {"node1": "", "node2": "", "node3": "store"}
    swarm.shell("node1", "docker service rm store")


def test_the_only_manager_returns_with_its_key_and_its_workers(swarm: Machines, ansible: Ansible, figures: list[str]) -> None:
    spec = "docker info --format '{{json .Swarm.Cluster.Spec}}'"
    before, settings = node_ids(swarm), swarm.shell("node1", spec)
    key = swarm.shell("node1", "docker swarm update --autolock >/dev/null; docker swarm unlock-key -q").strip()
    header = "head -1 /var/lib/docker/swarm/certificates/swarm-node.key"
    eventually(lambda: swarm.shell("node1", header), lambda line: "ENCRYPTED" in line, 60, "the manager encrypts its key")
    change_address(swarm, "node1", "10.97.1.31")
    assert "Set swarm_unlock_key" in play(ansible, "readdress", "--check").refused()

    done = play(ansible, "readdress", "-e", f"swarm_unlock_key={key}").succeeded()
    figures.append(f"readdress of the only manager: {done.seconds:.0f} s")
    assert key not in done.output
    swarm.shell("node1", "docker swarm update --autolock=false")
    assert_serving(swarm)
    assert node_ids(swarm) == before
    assert swarm.shell("node1", spec) == settings
    eventually(lambda: swarm.shell("node1", header), lambda line: "ENCRYPTED" not in line, 60, "the manager decrypts its key")


def test_the_new_addresses_stay_after_a_restart(swarm: Machines, ansible: Ansible) -> None:
    for node in ("node1", "node2"):
        # systemd refuses a fourth start within a minute
        swarm.shell(node, "systemctl reset-failed docker; systemctl restart docker", timeout=240)
    assert_serving(swarm)
    managers = swarm.everywhere_stripped("docker info --format '{{range .Swarm.RemoteManagers}}{{.Addr}} {{end}}'")
    assert set(managers.values()) == {"10.97.1.31:2377"}
    assert play(ansible, "site", "--check").succeeded().plan["changes"] == []


def test_one_of_three_managers_joins_again(swarm: Machines, ansible: Ansible) -> None:
    play(ansible, "site", "--tags", "firewall,nodes", managers=3).succeeded()
    change_address(swarm, "node3", "10.97.1.23")
    play(ansible, "readdress", managers=3).succeeded()
    assert_serving(swarm)
    assert swarm.inspect("node", "node3")["ManagerStatus"] == {"Reachability": "reachable", "Addr": "10.97.1.23:2377"}


def test_all_managers_get_new_addresses(swarm: Machines, ansible: Ansible) -> None:
    for number, node in enumerate(swarm.nodes, 41):
        change_address(swarm, node, f"10.97.1.{number}")
    assert play(ansible, "recover", *RECOVER, managers=3).succeeded().shows("Run the playbook readdress next")
    play(ansible, "readdress", managers=3).succeeded()
    assert_serving(swarm)
    listed = swarm.shell("node2", "docker node inspect --format '{{.ManagerStatus.Addr}}' $(docker node ls -q)")
    assert sorted(listed.split()) == [f"10.97.1.{number}:2377" for number in (41, 42, 43)]
