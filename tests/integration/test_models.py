# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The network models of docs/deploy/stacks.md: a web front end finds its database, and clients reach the front end."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

IMAGES = {"WEB_IMAGE": "meshwork-lab:1", "DB_IMAGE": "meshwork-lab:1", "WEB_PORT": "8080", "DB_PORT": "8080"}
"""The variables of the Compose files for the image of the lab."""
VLAN = {
    "models_subnet": "10.98.10.0/24",
    "models_gateway": "10.98.10.1",
    "models_parent": "eth1.10",
    "models_range": "10.98.10.{{ 32 * (groups['swarm'].index(inventory_hostname) + 2) }}/27",
}


@pytest.fixture
def deployed(cluster: Machines, ansible: Ansible, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """Deploys a model, and checks that a second run changes nothing. Removes its stack and its networks after the test."""
    networks: list[dict[str, str]] = []
    for name, value in IMAGES.items():
        monkeypatch.setitem(ansible.environment, name, value)

    def deploy(model: str, *created: str, **variables: Any) -> None:
        networks.extend({"name": name, "state": "absent"} for name in created)
        arguments = ["-e", f"@inventories/models/{model}.yml", "-e", json.dumps(variables), "--tags", "networks,stacks"]
        assert ansible.playbook("site.yml", *arguments).succeeded().planned("stacks")
        assert ansible.playbook("site.yml", *arguments).succeeded().plan["changes"] == []

    yield deploy
    ansible.module(cluster.manager, "stacks", {"stacks": [{"name": "pets", "state": "absent"}]}).succeeded()
    eventually(
        lambda: cluster.everywhere_stripped("docker ps -q --filter name=pets_"), lambda seen: not any(seen.values()), 120, "all ended"
    )
    if not networks:
        return
    local = [each for each in networks if each["name"].endswith("-config")]
    absent = {"swarm_networks": [each for each in networks if each not in local], "swarm_local_networks": local}
    ansible.playbook("site.yml", "--tags", "networks", "-e", json.dumps(absent)).succeeded()


def answers(cluster: Machines) -> dict[str, bool]:
    """Whether each node answers a client on port 8000."""
    return {node: bool(cluster.curl(f"http://{address}:8000/")) for node, address in cluster.addresses.items()}


def database(cluster: Machines, url: str) -> str:
    """The answer of the database to the web front end: the hostname of its container."""
    node, container = cluster.container("pets_web")
    return cluster.shell(node, f"docker exec {container} sh -c 'timeout 6 wget -q -O - {url}'").strip()


def test_bridge_on_one_host(cluster: Machines, ansible: Ansible, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in IMAGES.items():
        monkeypatch.setitem(ansible.environment, name, value)
    first, arguments = cluster.nodes[0], ["-e", "@inventories/models/bridge.yml", "--tags", "networks,containers"]
    try:
        assert ansible.playbook("site.yml", *arguments).succeeded().planned("containers")
        assert answers(cluster) == {node: node == first for node in cluster.nodes}
        assert cluster.shell(first, "docker exec pets_web sh -c 'timeout 6 wget -q -O - http://$DB:8080/'").strip() == "db"
    finally:
        cluster.shell(first, "docker rm --force pets_web pets_db; docker network rm pets", check=False)


def test_two_hosts_with_external_service_discovery(cluster: Machines, ansible: Ansible, deployed: Any) -> None:
    deployed("hosts")
    ansible.playbook("verify.yml").succeeded()
    first, second = cluster.nodes[:2]
    assert answers(cluster) == {node: node == first for node in cluster.nodes}
    assert database(cluster, "http://$DB/") == cluster.containers("pets_db", second)[0]


def test_overlay(cluster: Machines, deployed: Any) -> None:
    deployed("overlay")
    assert answers(cluster) == dict.fromkeys(cluster.nodes, True)
    assert database(cluster, "http://db:8080/") == cluster.container("pets_db")[1]


@contextmanager
def client_in_vlan(cluster: Machines, node: str) -> Iterator[None]:
    """A node has an address in the VLAN. It cannot reach its own containers there, but those of other nodes."""
    link = VLAN["models_parent"]
    cluster.shell(node, f"ip link show {link} || ip link add link eth1 name {link} type vlan id 10 && ip link set {link} up")
    cluster.shell(node, f"ip address add {VLAN['models_gateway']}/24 dev {link}")
    try:
        yield
    finally:
        cluster.shell(node, f"ip address delete {VLAN['models_gateway']}/24 dev {link}")


def test_macvlan_on_a_vlan(cluster: Machines, ansible: Ansible, deployed: Any) -> None:
    deployed("macvlan", "lan", "lan-config", **VLAN)
    ansible.playbook("verify.yml").succeeded()
    node, container = cluster.container("pets_web")
    address = cluster.shell(node, f"docker exec {container} ip -4 -o addr show scope global").split()[3].partition("/")[0]
    client = next(each for each in cluster.nodes if each != node)
    with client_in_vlan(cluster, client):
        assert cluster.curl(f"http://{address}:8080/", client) == container
    assert answers(cluster) == dict.fromkeys(cluster.nodes, False)
    assert database(cluster, "http://db:8080/") == cluster.container("pets_db")[1]
