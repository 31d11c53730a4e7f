# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A log driver that no suitable node has is refused."""

import pytest

from .test_old_failures import ON_NODE2, WEB, Swarm

LOKI = WEB | {"logging": {"driver": "loki"}}


@pytest.fixture
def swarm(run_module):
    found = Swarm(run_module)
    for name in ("node1", "node2", "node3"):
        install(found, name, "json-file")
    return found


def install(swarm, hostname, driver):
    swarm.node(hostname)["Description"]["Engine"]["Plugins"] = [{"Type": "Log", "Name": driver}]


@pytest.mark.parametrize("exists", [False, True])
def test_a_driver_that_only_another_node_has_is_refused(swarm, exists):
    install(swarm, "node3", "loki:latest")
    assert not exists or not swarm.run(WEB)["failed"]

    result = swarm.run(LOKI | ON_NODE2)

    assert (result["failed"], result["changed"]) == (True, False)
    assert result["msg"].startswith("service web:") and "log driver loki" in result["msg"] and "Install it on node2" in result["msg"]


@pytest.mark.parametrize("driver", ["loki", "loki:latest", "json-file", "none"])
def test_one_suitable_node_is_enough(swarm, driver):
    install(swarm, "node3", "loki:latest")
    assert not swarm.run(WEB | {"logging": {"driver": driver}})["failed"]


def test_a_driver_that_the_service_already_has_stops_no_change(swarm):
    install(swarm, "node3", "loki:latest")
    assert not swarm.run(LOKI)["failed"]
    install(swarm, "node3", "json-file")
    assert not swarm.run(LOKI | {"labels": {"team": "shop"}})["failed"]


def test_a_plugin_that_the_nodes_have_not_reported_yet_is_not_refused(swarm, monkeypatch):
    get, plugins = swarm.engine.get, [{"Name": "loki:latest", "Enabled": True}]
    monkeypatch.setattr(swarm.engine, "get", lambda path, query=None: plugins if path == "/plugins" else get(path, query))
    assert not swarm.run(LOKI)["failed"]
