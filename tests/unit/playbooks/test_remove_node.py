# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook remove_node finds the node of a host that does not answer, or fails. It never removes the node of another host."""

from typing import Any

import pytest

from .conftest import Node, Play, address, listed

HOSTS = {"m1": Node("manager"), "w1": Node(up=False), "w2": Node()}
FORCED: dict[str, Any] = {"removal_node": "w1", "removal_force": True}


def listing(**changed: dict[str, str]) -> dict[str, Any]:
    """The nodes of the swarm, with changed values by host."""
    return {"nodes": [{**listed(name, node, HOSTS), **changed.get(name, {})} for name, node in HOSTS.items()]}


@pytest.mark.parametrize("changed", [{}, {"hostname": "ip-10-97-0-12"}], ids=["same name", "other hostname"])
def test_the_node_of_an_unreachable_host_is_removed(play: Play, changed: dict[str, str]) -> None:
    done = play("remove_node", HOSTS, listing=listing(w1=changed), **FORCED)
    assert done.changes == [("m1", "nodes"), ("m1", "nodes")], done.output
    assert [node["id"] for node in done.of("nodes")["m1"]["nodes"]] == ["id-w1"]


def test_the_swarm_address_of_the_inventory_identifies_a_node(play: Play) -> None:
    hosts = {**HOSTS, "w1": Node(up=False, variables={"swarm_address": "192.0.2.12"})}
    done = play("remove_node", hosts, listing=listing(w1={"hostname": "ip-192-0-2-12", "address": "192.0.2.12"}), **FORCED)
    assert [node["id"] for node in done.of("nodes")["m1"]["nodes"]] == ["id-w1"], done.output


@pytest.mark.parametrize("force", [False, True])
def test_an_unknown_node_is_an_error_with_the_known_ones(play: Play, force: bool) -> None:
    """The hostname w1 belongs to w2, which answers."""
    nodes = listing(w1={"hostname": "ip-192-0-2-12", "address": "192.0.2.12"}, w2={"hostname": "w1"})
    done = play("remove_node", HOSTS, listing=nodes, removal_node="w1", removal_force=force)
    assert done.returncode != 0 and done.changes == []
    assert "removal_node: w1 matches no node of the swarm. Use one of these IDs:" in done.text
    assert "id-w1 ip-192-0-2-12 192.0.2.12" in done.text


def test_a_node_with_the_address_of_another_host_is_not_removed(play: Play) -> None:
    """w2 has the ansible_host of w3."""
    done = play("remove_node", {"m1": Node("manager"), "w2": Node(node_id="id-w3"), "w3": Node()}, removal_node="w2")
    assert "removal_node: w2 is the same node as w3. Check the ansible_host of these hosts" in done.text
    assert done.returncode != 0 and done.changes == []


def test_a_node_can_be_given_by_its_address(play: Play) -> None:
    done = play("remove_node", HOSTS, removal_node=address("w1", HOSTS), removal_force=True)
    assert [node["id"] for node in done.of("nodes")["m1"]["nodes"]] == ["id-w1"], done.output


def test_a_second_run_changes_nothing(play: Play) -> None:
    hosts = {**HOSTS, "w1": Node(swarm="")}
    done = play("remove_node", hosts, removal_node="w1")
    assert (done.returncode, done.changes) == (0, []), done.output


def test_without_a_name_no_node_is_removed(play: Play) -> None:
    done = play("remove_node", {"m1": Node("manager"), "w1": Node()})
    assert done.returncode != 0 and done.changes == []
    assert "removal_node is empty" in done.text and "-e removal_node=" in done.text
