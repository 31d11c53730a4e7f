# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A loaded swarm_published reaches the workers, also if a host extends it under the name of the role."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from .conftest import Node, Play

LACKING = {"firewall": {"backend": "nftables", "_lacks": ["9000/tcp"]}}
ADMIN = {"name": "admin", "image": "admin:1", "publish": ["9000:80"]}


def deploy(play, tmp_path, hosts):
    (tmp_path / "limits.yml").write_text(json.dumps({"swarm_published": [{"port": 9000, "sources": ["192.0.2.0/24"]}]}))
    tasks = [{"include_vars": "limits.yml"}, {"include_role": {"name": "meshwork.swarm.services"}}]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "swarm_managers", "gather_facts": False, "tasks": tasks}]))
    done = play("play.yml", hosts, listing={"_published": {}}, swarm_services=[ADMIN])
    assert done.returncode == 0, done.output
    return done


@pytest.mark.parametrize("extending", ["m1", "w1", "m1 w1"])
def test_the_worker_gets_the_loaded_limit(play: Play, tmp_path: Path, extending: str) -> None:
    extended = {"firewall_published": "{{ swarm_published + [{'port': 9323, 'sources': ['peers']}] }}"}
    own = {name: extended if name in extending else {} for name in ("m1", "w1")}
    hosts = {"m1": Node("manager", results=LACKING, variables=own["m1"]), "w1": Node(results=LACKING, variables=own["w1"])}
    done = deploy(play, tmp_path, hosts)
    assert ("m1", "services") in done.changes, done.output
    assert ("w1", "firewall") in done.changes, "port 9000 is open to any client on w1"
    assert "9000" in [limit["port"] for limit in done.of("firewall")["w1"]["published"]]


OWN = {"firewall_published": [{"port": 9323, "sources": ["peers"]}]}
FILTER = {"firewall_published": "{{ swarm_published | rejectattr('port', 'eq', 9000) | list }}"}


@pytest.mark.parametrize(("m1", "w1"), [(OWN, OWN), ({}, FILTER)], ids=["overridden", "filtered"])
def test_a_worker_that_overrides_the_loaded_variable_stays_as_it_was(play, tmp_path, m1, w1):
    hosts = {"m1": Node("manager", results=LACKING, variables=m1), "w1": Node(results=LACKING, variables=w1)}
    assert ("w1", "firewall") not in deploy(play, tmp_path, hosts).changes
