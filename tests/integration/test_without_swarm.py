# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts that are not in a swarm: check mode, and invalid states."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines
from stories.playing import Ansible

pytestmark = pytest.mark.usefixtures("bare")


def test_check_mode_shows_the_whole_cluster_and_changes_nothing(machines: Machines, ansible: Ansible) -> None:
    run = ansible.playbook("site.yml", "--check", "--diff").succeeded()
    assert run.planned("cluster") == ["create a swarm on this host at 10.97.0.11", "join the swarm as a worker"]
    assert run.planned("ingress") == ["create overlay network ingress 10.20.0.0/24 (gateway 10.20.0.1)"]
    assert run.planned("networks") == [
        "create overlay network front 10.20.1.0/24 (gateway 10.20.1.1), attachable",
        "create overlay network back 10.20.2.0/24 (gateway 10.20.2.1), encrypted",
    ]
    assert run.planned("services") == [
        "create service web: meshwork-lab:1, 2 replicas, networks front back, ports 8080->8080/tcp (ingress)",
        "create service api: meshwork-lab:1, 2 replicas, networks back, endpoint mode dnsrr",
        "create service agent: meshwork-lab:1, one task per node, networks front, ports 9100->8080/tcp (host), "
        "constraints node.role == worker",
    ]
    assert all(run.shows(change["description"]) for change in run.plan["changes"] if change["role"] not in ("host", "firewall"))
    assert run.shows("all 3 hosts  allow the ports of the swarm only between its hosts")
    places = {(change["role"], place) for change in run.plan["changes"] for place in change["where"]}
    assert {place for role, place in places if role == "firewall"} == set(machines.nodes)
    assert {place for role, place in places if role == "cluster"} > set(machines.workers)

    assert set(machines.membership().values()) == {"inactive"}
    assert not any(machines.rules().values())
    networks = machines.everywhere_stripped("docker network ls --filter driver=overlay --quiet")
    assert not any(networks.values())


def identity(machines: Machines, node: str) -> tuple[str, str]:
    """The ID of the swarm of a manager, and its node ID."""
    swarm = json.loads(machines.shell(node, "docker info --format '{{json .Swarm}}'"))
    return swarm["Cluster"]["ID"], swarm["NodeID"]


@pytest.fixture
def other_manager(machines: Machines) -> Iterator[str]:
    """A host in the group of the workers that is the manager of another swarm."""
    node = machines.workers[-1]
    machines.shell(node, f"docker swarm init --advertise-addr {machines.addresses[node]}")
    yield node
    machines.leave()


def test_host_with_its_own_swarm_is_refused_and_not_changed(machines: Machines, ansible: Ansible, other_manager: str) -> None:
    before = identity(machines, other_manager)
    message = ansible.playbook("site.yml", "--tags", "cluster").refused()
    assert f"{other_manager}: this host manages a swarm, but no host of the managers' group is in this swarm (node {before[1]})" in message
    assert f"add {other_manager} to the managers' group" in message and "make the host leave its swarm" in message
    assert identity(machines, other_manager) == before
    assert {state for node, state in machines.membership().items() if node != other_manager} == {"inactive"}


def test_host_in_another_swarm_than_the_managers_is_refused(machines: Machines, ansible: Ansible, other_manager: str) -> None:
    machines.shell(machines.manager, f"docker swarm init --advertise-addr {machines.addresses[machines.manager]}")
    before = {node: identity(machines, node) for node in (machines.manager, other_manager)}
    message = ansible.playbook("site.yml", "--tags", "cluster").refused()
    assert f"{other_manager}: this host is in another swarm (node {before[other_manager][1]}, " in message
    assert f"not in the swarm of {machines.manager}" in message and "make the host leave its swarm" in message
    assert {node: identity(machines, node) for node in before} == before
    assert machines.membership()[machines.workers[0]] == "inactive"


def test_advertise_address_of_another_host_is_refused(machines: Machines, ansible: Ansible) -> None:
    run = ansible.module(machines.manager, "cluster", {"advertise_addr": "10.97.0.99"})
    assert run.returncode != 0
    assert "advertise_addr 10.97.0.99 is not an address of this host" in run.only.message
    assert "eth0 (10.97.0.11" in run.only.message
    assert machines.membership()[machines.manager] == "inactive"
