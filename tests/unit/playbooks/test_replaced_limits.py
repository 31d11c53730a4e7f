# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The template of a worker takes its further limits from a loaded swarm_published, and not from that of the inventory."""

from __future__ import annotations

import json

import pytest

from .conftest import Node

LACKING = {"firewall": {"backend": "nftables", "_lacks": ["9000/tcp"]}}
ADMIN = {"name": "admin", "image": "admin:1", "publish": ["9000:80"]}
OF_INVENTORY = {"swarm_published": [{"port": 8080, "sources": ["192.0.2.0/24"]}]}
EXTENDED = {"firewall_published": "{{ swarm_published + [{'port': 9323, 'sources': ['peers']}] }}"}
FILTER = {"firewall_published": "{{ swarm_published | rejectattr('port', 'eq', 9000) | list }}"}
LIMIT = {"port": 9000, "sources": ["192.0.2.0/24"]}


def loading(*limits):
    return {"swarm_published": [*OF_INVENTORY["swarm_published"], *limits]}


def deploy(play, tmp_path, m1, w1, loaded=None):
    hosts = {"m1": Node("manager", results=LACKING, variables=m1), "w1": Node(results=LACKING, variables=w1)}
    (tmp_path / "limits.yml").write_text(json.dumps(loaded or loading(LIMIT)))
    tasks = [{"include_vars": "limits.yml"}, {"include_role": {"name": "meshwork.swarm.services"}}]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "swarm_managers", "gather_facts": False, "tasks": tasks}]))
    done = play("play.yml", hosts, listing={"_published": {}}, swarm_services=[ADMIN])
    assert done.returncode == 0 and ("m1", "services") in done.changes, done.output
    return done


def test_a_worker_extends_the_loaded_list_and_not_that_of_the_inventory(play, tmp_path):
    done = deploy(play, tmp_path, {**OF_INVENTORY, **EXTENDED}, {**OF_INVENTORY, **EXTENDED})
    assert ("w1", "firewall") in done.changes, "port 9000 is open to any client on w1"
    assert [limit["port"] for limit in done.of("firewall")["w1"]["published"]] == ["9000"]


def test_a_worker_that_filters_the_loaded_list_stays_as_it_was(play, tmp_path):
    assert ("w1", "firewall") not in deploy(play, tmp_path, OF_INVENTORY, {**OF_INVENTORY, **FILTER}).changes


@pytest.mark.parametrize(
    "loaded",
    [
        pytest.param(loading({**LIMIT, "sources": ["{{ lans.admin }}"]}), id="a value that only the manager has"),
        pytest.param(loading(LIMIT, {**LIMIT, "port": 9323}), id="a port that the template names, too"),
        pytest.param({**loading({**LIMIT, "port": 7000}), "firewall_published": [LIMIT]}, id="both variables"),
    ],
)
def test_the_template_of_a_worker_loses_no_loaded_limit(play, tmp_path, loaded):
    # without a variable of this name, the worker would get that of the play
    worker = {**OF_INVENTORY, **EXTENDED, "lans": {}}
    done = deploy(play, tmp_path, {**OF_INVENTORY, "lans": {"admin": "192.0.2.0/24"}}, worker, loaded)
    assert ("w1", "firewall") in done.changes, "port 9000 is open to any client on w1"
    (limit,) = done.of("firewall")["w1"]["published"]
    assert (limit["port"], limit["sources"]) == ("9000", ["192.0.2.0/24"])
