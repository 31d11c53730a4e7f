# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows for members of the table of ways: a tag or a role alone does its work, or stops before its first change.

The runs leave the services alone. Each test begins and ends with node1 as the only manager.
"""

import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest
from stories.machines import CHECKOUT, Machines, eventually
from stories.playing import Ansible, Run

EMPTY = ("-e", json.dumps({"swarm_services": [], "swarm_networks": [], "swarm_ingress": {}, "swarm_settings": {}}))
ONE_MANAGER = ["node1 Ready Leader", "node2 Ready", "node3 Ready"]
TWO_MANAGERS = ["node1 Ready Leader", "node2 Ready", "node3 Ready Reachable"]
PROMOTED = "node1,node3"
Alone = Callable[..., Run]


def listed(machines: Machines) -> list[str]:
    text = machines.shell("node1", "docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'", check=False)
    return sorted(line.strip() for line in text.splitlines())


def becomes(machines: Machines, nodes: list[str]) -> None:
    eventually(lambda: listed(machines), nodes.__eq__, 90, "docker node ls shows these nodes")


def rules(machines: Machines, node: str) -> list[str]:
    text = machines.shell(node, "iptables -S; ipset save; nft -s list table inet meshwork_swarm", check=False)
    return [line for line in text.splitlines() if "docker" not in line.lower()]


def accepts_managers(machines: Machines, node: str) -> bool:
    return any("dport 2377 " in line and "accept" in line.lower() and " lo " not in line for line in rules(machines, node))


@pytest.fixture(scope="module")
def swarm(machines: Machines, ansible: Ansible) -> Machines:
    ansible.playbook("site.yml", *EMPTY).succeeded()
    becomes(machines, ONE_MANAGER)
    return machines


@pytest.fixture
def alone(ansible: Ansible, tmp_path: Path) -> Alone:
    """Runs "tag NAMES" or "role NAME"."""

    def run(way: str, *arguments: str, managers: str = "node1") -> Run:
        kind, name = way.split()
        if kind == "tag":
            return ansible.playbook("site.yml", *EMPTY, "--tags", name, *arguments, managers=managers)
        play = tmp_path / "play.yml"
        play.write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": [f"meshwork.swarm.{name}"]}]))
        return ansible.playbook(os.path.relpath(play, CHECKOUT / "playbooks"), *EMPTY, *arguments, managers=managers)

    return run


def test_a_promotion_stops_at_the_closed_port(swarm: Machines, alone: Alone) -> None:
    closed = "node3: the promotion needs 2377/tcp on node3, which a firewall blocks."
    assert alone("tag nodes", managers=PROMOTED).refused().startswith(f"{closed} Add firewall to --tags")
    assert alone("role nodes", managers=PROMOTED).refused().startswith(f"{closed} Run the role firewall on node3 before the role nodes")
    assert swarm.inspect("node", "node3")["Spec"]["Role"] == "worker"
    assert listed(swarm) == ONE_MANAGER and not accepts_managers(swarm, "node3")


def test_site_brings_back_a_node_that_was_promoted_behind_the_closed_port(swarm: Machines, alone: Alone) -> None:
    swarm.shell("node1", "docker node promote node3")
    error = "docker info --format '{{.Swarm.Error}}'"
    eventually(lambda: "prospective" in swarm.shell("node3", error, check=False), bool, 90, "the swarm mode of node3 has stopped")
    run = alone("tag all", managers=PROMOTED).succeeded()
    assert run.planned("cluster") == ["restart Docker, whose swarm mode has stopped since its promotion"]
    becomes(swarm, TWO_MANAGERS)
    alone("tag nodes").succeeded()
    becomes(swarm, ONE_MANAGER)
    assert not accepts_managers(swarm, "node3")


def test_the_roles_promote_and_demote_one_by_one(swarm: Machines, alone: Alone) -> None:
    alone("role firewall", managers=PROMOTED).succeeded()
    assert listed(swarm) == ONE_MANAGER and accepts_managers(swarm, "node3")
    alone("role nodes", managers=PROMOTED).succeeded()
    assert listed(swarm) == TWO_MANAGERS
    alone("role nodes").succeeded()
    becomes(swarm, ONE_MANAGER)


def test_a_host_joins_only_after_the_firewalls_admit_it(
    swarm: Machines, alone: Alone, ansible: Ansible, monkeypatch: pytest.MonkeyPatch
) -> None:
    def admits() -> bool:
        return any(swarm.addresses["node3"] in line for line in rules(swarm, "node1"))

    with monkeypatch.context() as patch:
        patch.setitem(ansible.environment, "LAB_WITHOUT", "node3")
        alone("tag firewall,cluster,nodes").succeeded()
        assert listed(swarm) == ONE_MANAGER and admits(), "a host that only the inventory lacks stays a node"
        swarm.leave(["node3"])
        swarm.shell("node1", "docker node rm --force node3")
        eventually(lambda: len(swarm.inspect("network", "ingress")["Peers"]), (2).__eq__, 90, "node3 has left the gossip")
        alone("role firewall").succeeded()
    assert not admits()
    closed = "node3: the join needs 2377/tcp on node1 and 7946/tcp on node1, node2, which a firewall blocks."
    assert alone("tag cluster").refused().startswith(f"{closed} Add firewall to --tags")
    assert alone("role cluster").refused().startswith(f"{closed} Run the role firewall on node1, node2 before the role cluster")
    assert swarm.membership()["node3"] == "inactive"
    alone("tag firewall").succeeded()
    alone("role cluster").succeeded()
    becomes(swarm, ONE_MANAGER)


def test_a_new_address_is_left_to_readdress(swarm: Machines, alone: Alone) -> None:
    moved = ("-e", json.dumps({"swarm_address": "{{ 'eth1' if inventory_hostname == 'node3' else 'eth0' }}"}))
    assert "readdress" in alone("tag cluster", *moved).refused()
    assert listed(swarm) == ONE_MANAGER
