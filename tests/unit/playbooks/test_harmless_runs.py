# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs that must leave the hosts as they are."""

import json
from pathlib import Path

import yaml

from .conftest import CHANGED, CHECKOUT, Node, Play


def test_an_edge_host_that_is_a_node_of_another_swarm_keeps_its_firewall(play: Play, tmp_path: Path) -> None:
    plays = yaml.safe_load((CHECKOUT / "playbooks/edge.yml").read_text())
    floating = next(each for each in plays if "floating addresses" in each["name"])
    del floating["tasks"][0]["always"]
    (tmp_path / "floating.yml").write_text(yaml.safe_dump([floating]))
    edge = Node(swarm="other", variables={"swarm_floating_addresses": [{"address": "192.0.2.100"}]})
    groups = {"swarm_managers": ["m1"], "edge": ["e1", "e2"]}
    done = play("floating.yml", {"m1": Node("manager"), "e1": edge, "e2": edge}, groups=groups, parent="all")
    assert "this edge host is a node" in done.text and not done.of("firewall"), done.output


def test_a_renewed_token_is_no_drift(play: Play, tmp_path: Path) -> None:
    plans = {"*": {"*": {}, "services": {**CHANGED, "_digests": [{"only_credentials": True}]}}}
    variables = {"site_fail_on_changes": True, "site_plan_path": "plan.json", "swarm_services": [{"name": "web", "image": "web:1"}]}
    done = play("site", {"m1": Node("manager")}, plans=plans, **variables)
    assert (done.returncode, done.changes) == (0, []), done.output
    assert json.loads((tmp_path / "plan.json").read_text())["status"] == "unchanged"
