# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Standalone containers on an attachable network of the swarm, checked with the docker CLI, nslookup and wget."""

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Result, Run

IMAGE = "meshwork-lab:1"
DATABASE, CACHE = "story-db", "story-cache"
FIXED = "10.20.1.200"
Attachments = Mapping[str, Sequence[Mapping[str, Any]]]


def play(ansible: Ansible, attached: Attachments) -> Run:
    """Run site.yml with the tag attachments. `attached` has the attachments by host, as in host_vars."""
    variables = {"story_attachments": attached, "swarm_attachments": "{{ story_attachments[inventory_hostname] | default([]) }}"}
    return ansible.playbook("site.yml", "--tags", "attachments", "-e", json.dumps(variables))


def attach(ansible: Ansible, node: str, *entries: Mapping[str, Any]) -> Result:
    """Run the module on one node."""
    return ansible.module(node, "attachments", {"attachments": entries}).succeeded().only


@pytest.fixture(scope="module")
def attached(cluster: Machines) -> Iterator[Attachments]:
    """A container on each of two workers, not connected yet, and their requested attachments."""
    homes = dict(zip(cluster.workers, (DATABASE, CACHE), strict=False))
    for node, name in homes.items():
        cluster.shell(node, f"docker rm --force {name} 2>/dev/null; docker run --detach --restart always --name {name} {IMAGE}")
    first, second = homes
    yield {
        first: [{"container": DATABASE, "network": "front", "aliases": ["db", "sql"], "ipv4_address": FIXED}],
        second: [{"container": CACHE, "network": "front", "aliases": ["cache"]}],
    }
    for node, name in homes.items():
        cluster.shell(node, f"docker rm --force {name}", check=False)


def answers(cluster: Machines, node: str, container: str, name: str) -> bool:
    """Whether a container reaches a server by its name, on port 8080."""
    return bool(cluster.shell(node, f"docker exec {container} timeout 5 wget -q -O - http://{name}:8080/", check=False).strip())


def reached(cluster: Machines) -> dict[str, bool]:
    """Which containers reach each other, by name and by alias."""
    first, second = cluster.workers[:2]
    service, task = cluster.container("web")
    return {
        **{f"{name} from {CACHE}": answers(cluster, second, CACHE, name) for name in (DATABASE, "db", "sql")},
        **{f"{name} from {DATABASE}": answers(cluster, first, DATABASE, name) for name in (CACHE, "cache", "web")},
        "db from a task of web": answers(cluster, service, task, "db"),
    }


def test_containers_on_two_nodes_reach_each_other_by_name_and_alias(cluster: Machines, ansible: Ansible, attached: Attachments) -> None:
    first, second = attached
    assert cluster.lookup(second, CACHE, "db") == set()
    run = play(ansible, attached).succeeded()
    assert {result.host: result.description for result in run.of("attachments")}[first] == [
        f"connect container {DATABASE} to network front (aliases db, sql; address {FIXED})"
    ]
    eventually(lambda: reached(cluster), lambda found: all(found.values()), 60, "all containers reach each other")
    assert cluster.lookup(second, CACHE, "db") == cluster.lookup(second, CACHE, "sql") == {FIXED}


def test_new_aliases_keep_the_address(cluster: Machines, ansible: Ansible, attached: Attachments) -> None:
    first, second = attached
    assert len(attach(ansible, first, {"container": DATABASE, "network": "front", "aliases": ["database"]}).description) == 2
    eventually(lambda: cluster.lookup(second, CACHE, "database"), lambda found: found == {FIXED}, 30, "the new alias")
    assert cluster.lookup(second, CACHE, "sql") == set()
    attach(ansible, first, *attached[first])
    eventually(lambda: cluster.lookup(second, CACHE, "sql"), lambda found: found == {FIXED}, 30, "the old alias")


def test_an_automatic_address_is_no_difference_after_a_restart(cluster: Machines, ansible: Ansible, attached: Attachments) -> None:
    _first, second = attached
    cluster.shell(second, f"docker restart --time 1 {CACHE}", timeout=120)
    endpoint = cluster.inspect("container", CACHE, second)["NetworkSettings"]["Networks"]["front"]
    assert endpoint["IPAMConfig"]["IPv4Address"] == endpoint["IPAddress"], "the Engine shows it like a requested address"
    assert not attach(ansible, second, {**attached[second][0], "ipv4_address": ""}).changed


@pytest.mark.usefixtures("unchanged")
def test_a_network_with_containers_is_not_removed(cluster: Machines, ansible: Ansible, attached: Attachments) -> None:
    message = ansible.module(cluster.manager, "networks", {"networks": [{"name": "front", "state": "absent"}]}).refused()
    first = next(iter(attached))
    identity = cluster.inspect("container", DATABASE, first)["Id"]
    assert "services agent, web" in message and f"{identity[:12]} on {first}" in message


def test_containers_are_connected_after_a_restart_of_the_node(
    cluster: Machines, ansible: Ansible, attached: Attachments, figures: list[str]
) -> None:
    first = next(iter(attached))
    cluster.fault("kill", first)
    cluster.fault("start", first)
    eventually(cluster.membership, lambda found: found[first] == "active", 120, "the node is back")

    def connected() -> bool:
        return all(reached(cluster).values())

    try:
        eventually(connected, bool, 60, "Docker connected the container at boot")
        figures.append("after a boot, Docker connected the container automatically")
    except AssertionError:
        figures.append("after a boot, Docker did not connect the container, and the next run did")
    play(ansible, attached).succeeded()
    eventually(lambda: reached(cluster), lambda found: all(found.values()), 60, "all containers reach each other again")
    assert cluster.inspect("container", DATABASE, first)["State"]["Running"]
    again = play(ansible, attached).succeeded()
    assert not [result for result in again.results if result.changed]


def test_a_container_is_disconnected(cluster: Machines, ansible: Ansible, attached: Attachments) -> None:
    first, second = attached
    attach(ansible, first, {"container": DATABASE, "network": "front", "state": "absent"})
    eventually(lambda: cluster.lookup(second, CACHE, "db"), lambda found: not found, 30, "the name is not resolved any more")
    assert list(cluster.inspect("container", DATABASE, first)["NetworkSettings"]["Networks"]) == ["bridge"]
