# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Subnets and MTUs that conflict with the hosts are refused before the first change, checked with the docker CLI."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

CONVERGED = [{"name": "front"}, {"name": "back"}]
SMALL = "10.20.50.0/29"


def play(ansible: Ansible, *networks: dict[str, Any]) -> Run:
    """Run site.yml with the tag networks, and with additional networks."""
    return ansible.playbook("site.yml", "--tags", "networks", "-e", json.dumps({"swarm_networks": [*CONVERGED, *networks]}))


@pytest.fixture
def cleanup(cluster: Machines) -> Iterator[list[tuple[str, str]]]:
    """Shell commands that undo the changes of a test, with their nodes."""
    lines: list[tuple[str, str]] = []
    yield lines
    for node, line in lines:
        cluster.shell(node, line)


@pytest.mark.usefixtures("unchanged")
def test_subnets_and_an_mtu_that_do_not_fit_the_hosts_are_refused(
    cluster: Machines, ansible: Ansible, cleanup: list[tuple[str, str]]
) -> None:
    worker = cluster.workers[-1]
    cleanup.append((worker, "ip route del 192.168.77.0/24; sed -i /192.168.99.9/d /etc/resolv.conf; ip link set eth0 mtu 1500"))
    cluster.shell(
        worker, "ip route add 192.168.77.0/24 dev eth1; echo nameserver 192.168.99.9 >> /etc/resolv.conf; ip link set eth0 mtu 1400"
    )
    subnets = [{"subnet": SMALL}]
    message = play(
        ansible,
        {"name": "on-route", "subnets": [{"subnet": "192.168.77.128/25"}]},
        {"name": "on-nameserver", "subnets": [{"subnet": "192.168.99.0/24"}]},
        {"name": "on-card", "subnets": [{"subnet": "10.97.0.0/24"}]},
        {"name": "on-bridge", "subnets": [{"subnet": "172.17.0.0/24"}]},
        {"name": "story-wide", "subnets": subnets, "mtu": 1450},
    ).refused()
    lines = message.splitlines()
    all_nodes = ", ".join(cluster.nodes)
    assert any("network on-route" in line and f"192.168.77.0/24 (route on eth1 of {worker})." in line for line in lines), message
    assert any("network on-nameserver" in line and f"192.168.99.9/32 (nameserver of {worker})." in line for line in lines), message
    assert any("network on-card" in line and f"10.97.0.0/24 (route on eth0 of {all_nodes})." in line for line in lines), message
    assert any("network on-bridge" in line and "172.17.0.0/16 of network bridge" in line for line in lines), message
    assert f"but the MTU of eth0 on {worker} is 1400. Set `mtu: 1350` or less." in message
    dry = ansible.playbook(
        "site.yml", "--tags", "networks", "--check", "-e", json.dumps({"swarm_networks": [{"name": "story-wide", "subnets": subnets}]})
    ).succeeded()
    assert [step.endswith("MTU 1350") for step in dry.planned("networks")] == [True], "without an MTU, the network gets one that fits"


@pytest.mark.usefixtures("unchanged")
def test_a_converged_cluster_has_no_warnings(ansible: Ansible) -> None:
    run = ansible.playbook("site.yml", "--tags", "ingress,networks,services").succeeded()
    assert not [result for result in run.results if result.changed]
    assert not run.plan["warnings"] and not [result for result in run.results if result.values.get("warnings")]


def test_the_engine_has_no_more_addresses_than_we_count(cluster: Machines, ansible: Ansible) -> None:
    """A /29 has six addresses: for the gateway, a virtual IP, two tasks and their two nodes."""
    network = {"name": "story-small", "subnets": [{"subnet": SMALL}]}
    service = {"name": "story-full", "image": "meshwork-lab:1", "networks": [{"name": "story-small"}]}

    def capacity() -> Any:
        info = ansible.module(cluster.manager, "cluster_info", {"gather": ["networks"]}).succeeded().only
        return next(each["capacity"] for each in info.values["networks"] if each["name"] == "story-small")

    try:
        ansible.module(cluster.manager, "networks", {"networks": [network]}).succeeded()
        ansible.module(cluster.manager, "services", {"services": [{**service, "replicas": 2}]}).succeeded()
        assert capacity() == {"size": 6, "used": 6, "free": 0}
        cluster.shell(cluster.manager, "docker service scale --detach story-full=3")
        shown = "docker service ps story-full --filter desired-state=running --format '{{.CurrentState}}'"
        states = eventually(lambda: cluster.shell(cluster.manager, shown).splitlines(), lambda found: len(found) == 3, 10, "a third task")
        assert sorted(state.split()[0] for state in states)[:1] == ["New"], "the Engine shows no reason"
    finally:
        cluster.shell(cluster.manager, "docker service rm story-full 2>/dev/null || true")
        eventually(
            lambda: cluster.everywhere_stripped("docker ps -q --filter label=com.docker.swarm.service.name=story-full"),
            lambda found: not any(found.values()),
            60,
            "its tasks have ended",
        )
        ansible.module(cluster.manager, "networks", {"networks": [{"name": "story-small", "state": "absent"}]}).succeeded()
