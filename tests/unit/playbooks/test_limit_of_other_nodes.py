# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A limit that a task loads on the managers must not replace the limits that the inventory gives to another node."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from .conftest import Node, Play

LACKING = {"firewall": {"backend": "nftables", "_lacks": ["9000/tcp"]}}
ADMIN = {"name": "admin", "image": "admin:1", "publish": ["9000:80"]}


def test_a_worker_keeps_its_own_limit_of_a_new_port(play: Play, tmp_path: Path) -> None:
    # Only the worker has a public address, so only its host_vars limit the port.
    of_worker = {"swarm_published": [{"port": 9000, "sources": ["192.0.2.0/24"]}]}
    hosts = {"m1": Node("manager"), "w1": Node(results=LACKING, variables=of_worker)}
    (tmp_path / "managers.yml").write_text(json.dumps({"swarm_published": [{"port": 9323, "sources": ["peers"]}]}))
    tasks = [{"include_vars": "managers.yml"}, {"include_role": {"name": "meshwork.swarm.services"}}]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "swarm_managers", "gather_facts": False, "tasks": tasks}]))

    done = play("play.yml", hosts, listing={"_published": {}}, swarm_services=[ADMIN])

    assert done.returncode == 0 and ("m1", "services") in done.changes, done.output
    assert ("w1", "firewall") in done.changes[: done.changes.index(("m1", "services"))], "port 9000 is open to any client on w1"
    assert [limit["port"] for limit in done.of("firewall")["w1"]["published"]] == ["9000"]


@pytest.mark.parametrize("name", ["swarm_published", "firewall_published"])
@pytest.mark.parametrize("loaded_name", ["swarm_published", "firewall_published"])
def test_loaded_limits_are_added_under_either_name(play: Play, tmp_path: Path, name: str, loaded_name: str) -> None:
    own, loaded = [{"port": 9000, "sources": ["192.0.2.0/24"]}], [{"port": "9000-9001", "sources": ["peers"]}]

    limits = limits_of_worker(play, tmp_path, {name: own}, {loaded_name: loaded})

    assert limits == {"9000": ["192.0.2.0/24"], "9001": ["peers"]}


def test_a_loaded_limit_can_use_the_facts_of_the_play(play: Play, tmp_path: Path) -> None:
    loaded = {"ansible_office": "192.0.2.7", "swarm_published": [{"port": 9000, "sources": ["{{ ansible_office }}"]}]}

    assert limits_of_worker(play, tmp_path, {}, loaded) == {"9000": ["192.0.2.7"]}


def limits_of_worker(play: Play, tmp_path: Path, own: dict[str, Any], loaded: dict[str, Any]) -> dict[str, list[str]]:
    """Return the sources of each port that the worker limits."""
    hosts = {"m1": Node("manager"), "w1": Node(results=LACKING, variables=own)}
    (tmp_path / "managers.yml").write_text(json.dumps(loaded))
    tasks = [{"include_vars": "managers.yml"}, {"include_role": {"name": "meshwork.swarm.services"}}]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "swarm_managers", "gather_facts": False, "tasks": tasks}]))
    done = play("play.yml", hosts, listing={"_published": {}}, swarm_services=[{**ADMIN, "publish": ["9000:80", "9001:81"]}])
    assert done.returncode == 0, done.output
    return {limit["port"]: limit["sources"] for limit in done.of("firewall")["w1"]["published"]}
