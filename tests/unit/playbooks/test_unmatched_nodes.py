# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A new limited port in a run that has not read all hosts. Neither their names nor `swarm_address` show which nodes they are."""

import json
from pathlib import Path
from typing import Any

from .conftest import Node, Play, Played, listed

LIMIT = {"port": 9000, "protocol": "tcp", "sources": ["10.1.0.0/24"]}
ADMIN = [{"name": "admin", "image": "admin:1", "publish": ["9000:80"]}]
LACKING = {"firewall": {"backend": "nftables", "_lacks": ["9000/tcp"]}}
HOSTS = {name: Node(role, results=LACKING) for name, role in (("m1", "manager"), ("w1", "worker"), ("w2", "worker"))}
NODES = [listed(name, node, HOSTS) for name, node in HOSTS.items()]
ROLE = {"import_role": {"name": "meshwork.swarm.services"}}


def deploy(play: Play, folder: Path, hosts: str, task: Any, nodes: list[Any], **swarm: Any) -> Played:
    (folder / "play.yml").write_text(json.dumps([{"hosts": hosts, "gather_facts": False, "tasks": [task]}]))
    variables = {"swarm_address": "eth0", "swarm_services": ADMIN, "swarm_published": [LIMIT]}
    return play("play.yml", HOSTS, listing={"nodes": nodes, "_published": {}, **swarm}, **variables)


def test_a_refusal_does_not_call_healthy_nodes_down(play: Play, tmp_path: Path) -> None:
    nodes = [*NODES[:2], {**NODES[2], "state": "down"}]

    done = deploy(play, tmp_path, "m1", {"meshwork.swarm.services": {"services": ADMIN}}, nodes, _limits=[LIMIT])

    assert "the node is down" in done.text
    assert "m1, w1" not in done.text
    assert f"{NODES[2]['hostname']}: swarm_published limits 9000/tcp" in done.text


def test_a_play_on_the_managers_notices_a_node_that_the_inventory_lacks(play: Play, tmp_path: Path) -> None:
    """The swarm has four nodes, and the inventory has three hosts."""
    nodes = [*NODES, {**NODES[2], "id": "id-extra", "hostname": "extra", "address": "10.97.0.99"}]
    on_all_hosts = deploy(play, tmp_path, "swarm", ROLE, nodes, _limits=[])
    assert "extra: swarm_published limits 9000/tcp" in on_all_hosts.text and not on_all_hosts.of("services")

    done = deploy(play, tmp_path, "swarm_managers", ROLE, nodes, _limits=[])

    assert (done.returncode, list(done.of("services"))) == (2, []), done.output
    assert "the inventory has no host for 1 of the nodes" in done.text


def test_a_play_on_the_managers_publishes_if_each_node_can_be_a_host(play: Play, tmp_path: Path) -> None:
    done = deploy(play, tmp_path, "swarm_managers", ROLE, NODES, _limits=[])
    assert (done.returncode, list(done.of("services"))) == (0, ["m1"]), done.output
