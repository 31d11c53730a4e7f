# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The swarm has a node that the inventory lacks: what `site` says, and what `remove_node` does."""

import json
from pathlib import Path
from typing import Any

import pytest

from .conftest import Node, Play, listed

HOSTS = {"m1": Node("manager"), "w1": Node()}
NODES = [listed(name, node, HOSTS) for name, node in HOSTS.items()]
OTHER = {**NODES[1], "id": "id-other", "hostname": "other", "address": "10.97.0.99"}
LOST = {**OTHER, "role": "manager", "state": "down", "reachability": "unreachable"}
NO_CHANGES: dict[str, Any] = {"*": {"*": {}}}
LIMITED: dict[str, Any] = {"swarm_published": [{"port": 8080, "sources": ["peers"]}]}


def listing(node: Any) -> dict[str, Any]:
    return {"nodes": [*NODES, node], "_published": {"8080/tcp": "ingress"}}


@pytest.mark.parametrize("plans", [NO_CHANGES, {"*": {"*": {}, "firewall": {"steps": [{"action": "update", "description": "limit"}]}}}])
def test_site_fails_for_the_open_port_and_names_the_removal(play: Play, plans: Any) -> None:
    done = play("site", HOSTS, listing=listing(OTHER), plans=plans, **LIMITED)
    assert done.returncode == 2 and "as defined" not in done.text, done.output
    assert len(done.changes) == 2 * (plans != NO_CHANGES)
    assert "any client can reach 8080/tcp, unless the node already had the limit" in done.text
    assert "the playbook remove_node with `-e removal_node=id-other -e removal_force=true`" in done.text, done.output


def test_a_check_for_drift_names_a_lost_manager_and_passes(play: Play, tmp_path: Path) -> None:
    path = tmp_path / "plan.json"
    done = play("site", HOSTS, "--check", listing=listing(LOST), plans=NO_CHANGES, site_plan_path=str(path), site_fail_on_changes=True)
    plan = json.loads(path.read_text())
    assert (done.returncode, plan["status"], plan["unlisted"]) == (0, "unchanged", [{"kind": "node", "name": "other"}]), done.output
    assert "Nothing to do on 2 hosts, but the inventory lacks node other." in done.text
    assert "It is down and still has a vote" in done.text and "remove_node with `-e removal_node=id-other`" in done.text


@pytest.mark.parametrize(("arguments", "code"), [(("--tags", "firewall"), 2), (("--tags", "services"), 0), (("--limit", "w1"), 2)])
def test_a_part_of_site_names_the_node(play: Play, arguments: Any, code: int) -> None:
    done = play("site", HOSTS, *arguments, listing=listing(OTHER), plans=NO_CHANGES, **LIMITED)
    state = "already had the limit" if code else "A port without its limit is open"
    assert done.returncode == code and state in done.text and "removal_node=id-other" in done.text, done.output


@pytest.mark.parametrize("arguments", [(), ("--check",)], ids=["run", "check"])
def test_remove_node_refuses_a_ready_node_without_a_host_before_the_drain(play: Play, arguments: Any) -> None:
    done = play("remove_node", HOSTS, *arguments, listing=listing(OTHER), removal_node="other", removal_wait_timeout=1)
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "other: this node is ready, and its host is not in this run" in done.text and "set removal_force=true" in done.text


@pytest.mark.parametrize(
    ("node", "force", "said"),
    [(OTHER, True, "has not left"), ({**OTHER, "state": "down"}, False, "may not have left")],
    ids=["ready", "down"],
)
def test_remove_node_says_what_the_host_can_still_do(play: Play, node: Any, force: bool, said: str) -> None:
    done = play("remove_node", HOSTS, listing=listing(node), removal_node="other", removal_force=force)
    assert (done.returncode, done.changes) == (0, [("m1", "nodes"), ("m1", "nodes")]), done.output
    assert f"Left out: other: its host {said} the swarm." in done.text and "docker swarm leave --force" in done.text
