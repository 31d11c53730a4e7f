# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Invalid input: one message that names the entry and a fix, and no change in the swarm."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

IMAGE = "meshwork-lab:1"


@dataclass(frozen=True)
class Mistake:
    """Invalid options, and patterns that the message must match: the entry, the reason and the fix."""

    name: str
    module: str
    options: Mapping[str, Any]
    patterns: tuple[str, ...]


def network(**options: Any) -> dict[str, Any]:
    return {"networks": [{"name": "front"}, {"name": "story", **options}]}


def service(**options: Any) -> dict[str, Any]:
    return {"services": [{"name": "story", "image": IMAGE, **options}]}


MISTAKES = (
    Mistake(
        "C1_subnet_with_host_bits",
        "networks",
        network(subnets=[{"subnet": "10.20.7.1/24"}]),
        (r"^networks\[1\] \(story\)\.subnets", "without host bits", r"such as 10\.20\.7\.0/24"),
    ),
    Mistake(
        "C6_subnet_that_overlaps_another_network",
        "networks",
        network(subnets=[{"subnet": "10.20.1.128/25"}]),
        (r"^networks\[1\] \(story\)", r"subnet 10\.20\.1\.128/25 overlaps 10\.20\.1\.0/24 of network front", "Use a subnet that is free"),
    ),
    Mistake(
        "C6_two_new_networks_that_overlap",
        "networks",
        {"networks": [{"name": name, "subnets": [{"subnet": "10.20.7.0/24"}]} for name in ("one", "two")]},
        (r"^networks\[0\] \(one\)", r"10\.20\.7\.0/24 overlaps 10\.20\.7\.0/24 of networks\[1\] \(two\)", "Use a subnet that is free"),
    ),
    Mistake(
        "C1_gateway_outside_its_subnet",
        "networks",
        network(subnets=[{"subnet": "10.20.7.0/24", "gateway": "10.20.8.1"}]),
        (r"^networks\[1\] \(story\)\.subnets\[0\]\.gateway", r"'10\.20\.8\.1' is not valid", r"an address inside 10\.20\.7\.0/24"),
    ),
    Mistake(
        "C1_driver_option_that_is_a_list",
        "networks",
        network(driver_opts={"com.example.option": ["a", "b"]}),
        (r"^networks\[1\] \(story\)\.driver_opts", "a string, a number or a boolean", "com.example.option"),
    ),
    Mistake(
        "D2_dnsrr_with_a_port_in_the_mesh",
        "services",
        service(endpoint_mode="dnsrr", publish=[{"target_port": 8080, "published_port": 8099}]),
        (r"^services\[0\] \(story\)\.endpoint_mode", "'dnsrr' is not valid", "Use vip, or publish the ports in host mode"),
    ),
    Mistake(
        "D2_port_published_twice_in_one_service",
        "services",
        service(publish=[{"target_port": 8080, "published_port": 8099}, {"target_port": 80, "published_port": 8099}]),
        (r"^services\[0\] \(story\)\.publish", "'8099/tcp' is not valid", "Use each published port only once"),
    ),
    Mistake(
        "D2_port_that_another_service_has",
        "services",
        service(publish=[{"target_port": 8080, "published_port": 8080}]),
        (r"^port 8080/tcp", "services story and web publish the same port", "Use different ports"),
    ),
    Mistake(
        "D3_network_that_is_not_there",
        "services",
        service(networks=[{"name": "nowhere"}]),
        (r"^services\[0\] \(story\)", "network 'nowhere' does not exist", "use an existing network: back, bridge, front, host"),
    ),
)


SITE: dict[str, tuple[Any, str]] = {
    "engine_daemon": (
        {"live-restore": True},
        "all 3 hosts: /etc/docker/daemon.json: live-restore is true. The Engine of this host would not start again",
    ),
    "swarm_published": (
        [{"port": 8080, "sources": ["10.0.0.300"]}],
        "all 3 hosts: swarm_published[0].sources[0]: '10.0.0.300' is not valid.",
    ),
    "swarm_settings": ({"subnet_size": 26}, "swarm: subnet_size is 24, not 26. This setting is fixed when the swarm is created."),
    "swarm_networks": (
        [{"name": "story", "subnets": [{"subnet": "10.20.1.128/25"}]}],
        "network story: subnet 10.20.1.128/25 overlaps 10.20.1.0/24 of network front.",
    ),
    "swarm_services": (
        [{"name": "story", "image": IMAGE, "publish": [{"target_port": 8080, "published_port": 8080}]}],
        "port 8080/tcp: services story and web publish the same port.",
    ),
}
"""Variables of the inventory with one mistake each, and the beginnings of the messages, in the order of the roles."""

STATE = r"""
docker network ls --no-trunc --format '{{.ID}} {{.Name}}' | sort; docker ps --no-trunc --quiet | sort
systemctl show docker.service --property=MainPID; cat /etc/docker/daemon.json 2>/dev/null
ip -brief address; ip route
for program in iptables-save ip6tables-save; do $program | sed '/^#/d; s/ \[[0-9]*:[0-9]*]$//'; done
nft --stateless list ruleset 2>/dev/null
true
"""
"""A shell script that prints the networks, the containers, the Engine, the addresses and the firewall rules of a node."""


@pytest.fixture(scope="module")
def beginning(cluster: Machines) -> str:
    """The swarm before the first test."""
    return cluster.swarm_objects()


@pytest.fixture
def unchanged(cluster: Machines, beginning: str) -> Iterator[None]:
    """Fails if a test has changed the swarm."""
    yield
    assert cluster.swarm_objects() == beginning


@pytest.mark.usefixtures("unchanged")
@pytest.mark.parametrize("mistake", MISTAKES, ids=lambda mistake: mistake.name)
def test_invalid_input(cluster: Machines, ansible: Ansible, mistake: Mistake) -> None:
    message = ansible.module(cluster.manager, mistake.module, mistake.options).refused()
    assert "\n" not in message
    for pattern in mistake.patterns:
        assert re.search(pattern, message), message


@pytest.mark.usefixtures("unchanged")
def test_one_run_reports_the_mistakes_of_all_areas_and_changes_nothing(cluster: Machines, ansible: Ansible) -> None:
    before = cluster.everywhere(STATE)
    variables = json.dumps({name: value for name, (value, _message) in SITE.items()})
    refused = ansible.playbook("site.yml", "-e", variables)
    lines = refused.refused().splitlines()
    assert len(lines) == len(SITE), lines
    for (_value, message), line in zip(SITE.values(), lines, strict=True):
        assert line.startswith(message), line
    assert "5 problems. Nothing was changed." in refused.output
    assert cluster.everywhere(STATE) == before


@pytest.mark.usefixtures("unchanged")
def test_a_worker_cannot_manage_the_swarm(cluster: Machines, ansible: Ansible) -> None:
    message = ansible.module(cluster.workers[0], "networks", network()).refused()
    assert "this host is a worker, and only a manager can do this" in message
    assert f"Run this task on a manager. This worker knows these managers: {cluster.addresses[cluster.manager]}:2377" in message


@pytest.mark.usefixtures("unchanged")
def test_the_advertise_address_of_a_node_cannot_change(cluster: Machines, ansible: Ansible) -> None:
    message = ansible.module(cluster.manager, "cluster", {"advertise_addr": "10.97.0.99"}).refused()
    assert "advertise_addr is 10.97.0.11, not 10.97.0.99" in message
    assert "The addresses of a node are fixed when it joins. Correct the inventory, or run the playbook readdress" in message


@pytest.mark.usefixtures("unchanged")
def test_no_permission_on_the_socket(cluster: Machines, ansible: Ansible) -> None:
    message = ansible.module(cluster.manager, "networks", network(), "--become", "--become-user", "nobody").refused()
    assert "No permission to access unix:///var/run/docker.sock" in message
    assert "become: true" in message and "group docker" in message


@pytest.mark.usefixtures("unchanged")
def test_no_docker_library_on_the_node(cluster: Machines, ansible: Ansible) -> None:
    cluster.shell(cluster.manager, "python3 -m venv --without-pip /tmp/bare")
    try:
        interpreter = ("-e", "ansible_python_interpreter=/tmp/bare/bin/python")
        message = ansible.module(cluster.manager, "networks", network(), *interpreter).refused()
    finally:
        cluster.shell(cluster.manager, "rm -r /tmp/bare")
    assert "The Python library docker is not installed on this host" in message
    assert "Install the package python3-docker, or run `pip install docker`" in message


@pytest.fixture
def stopped(cluster: Machines) -> Iterator[str]:
    """A worker whose Engine is stopped during the test."""
    worker = cluster.workers[-1]
    cluster.shell(worker, "systemctl stop docker.socket docker.service", timeout=120)
    yield worker
    cluster.shell(worker, "systemctl start docker.service", timeout=120)
    eventually(lambda: sorted(cluster.tasks("agent").values()), lambda seen: seen == cluster.workers, 90, "the agent runs on all workers")


def test_the_engine_is_stopped(cluster: Machines, ansible: Ansible, stopped: str) -> None:
    message = ansible.module(stopped, "cluster_info").refused()
    assert "No Engine answers at unix:///var/run/docker.sock" in message
    assert "systemctl start docker" in message
