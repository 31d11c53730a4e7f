# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbook and the roles compare the Engine of a new host with those of the nodes."""

import json

import pytest

from . import conftest
from .conftest import Node

pytestmark = pytest.mark.playbook

NODES = {"m1": Node("manager"), "w1": Node(swarm="")}
NETWORKS = [{"name": "back", "encrypted": True}]


@pytest.fixture(autouse=True)
def engines(monkeypatch):
    usual = conftest.answers

    def answers(name, *arguments):
        found = usual(name, *arguments)
        found["cluster_info"]["membership"]["engine_version"] = "29.1.3" if name == "w1" else "26.1.5"
        found["daemon_config"]["installed"] = name != "w1"
        return found

    monkeypatch.setattr(conftest, "answers", answers)


def playbook_of(role, folder):
    path = folder / "own.yml"
    path.write_text(json.dumps([{"hosts": "swarm", "gather_facts": False, "roles": [f"meshwork.swarm.{role}"]}]))
    return str(path)


@pytest.mark.parametrize("way", ["site", "role"])
def test_the_refusal_comes_before_any_change(play, tmp_path, way):
    played = play("site" if way == "site" else playbook_of("cluster", tmp_path), NODES, swarm_networks=NETWORKS)
    assert "w1 (Docker 29.1.3): encrypted networks would pass no traffic" in played.output
    assert played.returncode != 0
    assert played.changes == []


def test_the_role_engine_asks_a_manager_outside_of_the_run(play, tmp_path):
    played = play(playbook_of("engine", tmp_path), NODES, "--limit", "w1", swarm_networks=NETWORKS)
    assert played.returncode == 0, played.output
    swarm = played.of("daemon_config")["w1"]["_role"]["_swarm"]
    assert "26.1.5" in swarm["versions"]
    assert swarm["encrypted"]
