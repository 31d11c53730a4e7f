# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new machine does not join if it would start a database without its data."""

import pytest

from .conftest import Node, hostname, listed

PIN = f"node.hostname == {hostname('w1')}"
DB = {"name": "db", "constraints": [PIN], "replicas": 1, "is_pinned": True, "sources": ["db"], "databases": ["db"]}
OWN = {"is_pinned": False, "constraints": ["node.labels.db == yes", "node.platform.os == linux"]}
REFUSAL = "w1: after its join, service db would start there empty"


@pytest.mark.parametrize(
    ("changes", "empty", "old_node", "message"),
    [
        ({}, ["db"], "", REFUSAL),
        (OWN, ["db"], "down", REFUSAL),
        (OWN, ["db"], "", ""),
        ({"databases": []}, ["db"], "", REFUSAL),
        ({"replicas": 0}, ["db"], "", ""),
        ({}, [], "", ""),
        (OWN, ["db"], "ready", ""),
        ({"constraints": ["node.hostname == w2"]}, ["db"], "", ""),
    ],
    ids=["pinned", "label", "first node", "files", "stopped", "has the data", "runs elsewhere", "other name"],
)
def test_the_plan_judges_a_host_for_which_a_service_waits(play, changes, empty, old_node, message):
    hosts = {"m1": Node("manager"), "w1": Node(swarm="", empty=empty, variables={"swarm_labels": {"db": "yes"}})}
    nodes = [listed("m1", hosts["m1"], hosts)]
    if old_node:
        nodes.append({**nodes[0], "id": "old", "hostname": "old", "role": "worker", "state": old_node, "labels": {"db": "yes"}})
        nodes[1].update(leader=False, reachability="", address="10.97.0.99")
    done = play("site", hosts, "--check", "--skip-tags", "preflight", listing={"_data": [{**DB, **changes}], "nodes": nodes})
    assert (REFUSAL in done.text) == bool(message), done.output
    assert bool(done.returncode) == (message == REFUSAL), done.output


@pytest.mark.parametrize("accepted", [[], ["db"]])
def test_the_role_joins_such_a_host_only_if_the_loss_is_accepted(play, tmp_path, accepted):
    (tmp_path / "own.yml").write_text("[{hosts: swarm, gather_facts: false, roles: [meshwork.swarm.cluster]}]")
    hosts = {"m1": Node("manager"), "w1": Node(swarm="", empty=["db"])}
    done = play(str(tmp_path / "own.yml"), hosts, listing={"_data": [DB]}, nodes_accept_data_loss=accepted)
    assert (REFUSAL in done.text, "w1" in done.of("membership")) == (not accepted, bool(accepted)), done.output
