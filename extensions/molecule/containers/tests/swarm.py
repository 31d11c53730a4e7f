# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The containers of the scenario, and what Docker reports in them."""

import json
import os
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from typing import NamedTuple

import inventory
import testinfra
from inventory import Entry
from testinfra.host import Host

OUTSIDER = "outsider"
PROBE = "molecule-probe"


class Task(NamedTuple):
    """A container on a node. `enter` runs a program of the node in its network, so its image needs no tools."""

    node: str
    enter: str
    labels: dict[str, str]


def container(name: str) -> str:
    return f"{os.environ['SWARM_TEST_NAME']}-{name}"


def host(name: str) -> Host:
    """Connect with `docker exec`. The addresses in the inventory can be those of real hosts."""
    return testinfra.get_host(f"docker://{container(name)}")


def manager() -> Host:
    return host(inventory.managers()[0])


@cache
def address(name: str) -> str:
    (interface,) = json.loads(host(name).check_output("ip -json -4 address show eth0"))
    return interface["addr_info"][0]["local"]


def inspect(node: Host, kind: str, selection: str = "") -> list[Entry]:
    """Return the nodes, networks, services or containers that `docker KIND ls` lists."""
    ids = node.check_output(f"docker {kind} ls --quiet {selection}").split()
    return json.loads(node.check_output(f"docker {kind} inspect {' '.join(ids)}")) if ids else []


@cache
def networks() -> dict[str, Entry]:
    return {network["Name"]: network for network in inspect(manager(), "network", "--filter scope=swarm")}


@cache
def services() -> dict[str, Entry]:
    return {service["Spec"]["Name"]: service for service in inspect(manager(), "service")}


def network(name: str) -> Entry:
    assert name in networks(), f"the swarm has no network {name}"
    return networks()[name]


def service(name: str) -> Entry:
    assert name in services(), f"the swarm has no service {name}"
    return services()[name]


def subnets(name: str) -> set[str]:
    return {config["Subnet"] for config in network(name)["IPAM"]["Config"] or []}


def networks_of(name: str) -> set[str]:
    """Return the networks of a service. `docker network ls` lacks the ID that the swarm has for the network host."""
    targets = [attachment["Target"] for attachment in service(name)["Spec"]["TaskTemplate"].get("Networks", [])]
    return {manager().check_output("docker network inspect --format '{{.Name}}' %s", target) for target in targets}


def task(node: str, inspected: Entry) -> Task:
    return Task(node, f"nsenter --net --target {inspected['State']['Pid']}", inspected["Config"]["Labels"] or {})


def tasks(condition: str) -> list[Task]:
    """Return the running containers of all nodes that meet a filter of `docker ps`."""
    return [task(node, found) for node in inventory.nodes() for found in inspect(host(node), "container", f"--filter {condition}")]


@contextmanager
def tasks_on(name: str, nodes: int) -> Iterator[list[Task]]:
    """Yield the tasks of a network. If they are on fewer `nodes`, a temporary service adds one to each node."""
    joining = "--publish 9" if network(name)["Ingress"] else f"--network {name}"
    found = tasks(f"network={name}")
    if len({task.node for task in found}) >= nodes:
        yield found
        return
    # its image has only the links to the /usr of the node, so it needs no registry
    for node in inventory.nodes():
        host(node).check_output(f"find / -maxdepth 1 -type l | tar --create --files-from - | docker import - {PROBE}")
    options = "--mode global --no-resolve-image --stop-signal KILL --update-monitor 1s --mount type=bind,source=/usr,target=/usr,readonly"
    try:
        created = manager().run(f"timeout 300 docker service create --quiet --name {PROBE} {options} {joining} {PROBE} /bin/sleep 3600")
        assert created.succeeded, f"the tasks of a new service do not start on {name}. {created.stderr}"
        yield tasks(f"network={name}")
    finally:
        manager().run(f"docker service rm {PROBE}")
        for node in inventory.nodes():
            host(node).run(f"timeout 60 sh -c 'while docker ps --all | grep {PROBE}; do sleep 1; done'; docker image rm {PROBE}")
