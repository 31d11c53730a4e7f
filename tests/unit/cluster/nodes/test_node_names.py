# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Messages call a node by its name in the inventory, and a fix has the hostname where Docker needs it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.node_names import Identity, match_names
from fakes.engine import FakeEngine

ADDRESS = "10.0.0.5"
NODE = Identity("id1", "debian", ADDRESS)


@pytest.mark.parametrize(
    ("hosts", "expected"),
    [
        pytest.param({"a": Identity("id1", "renamed", ""), "b": Identity("id2", "debian", "")}, "a", id="the ID counts first"),
        pytest.param({"a": Identity("", "debian", "")}, "a", id="a host that has joined during the run"),
        pytest.param({"a": Identity("", "debian", "10.0.0.4"), "b": Identity("", "debian", ADDRESS)}, "b", id="equal hostnames"),
        pytest.param({"a": Identity("", "", ADDRESS)}, "a", id="a host that the run has not read"),
        pytest.param({"a": Identity("", "", ADDRESS), "b": Identity("", "", ADDRESS)}, None, id="two hosts at one address"),
        pytest.param({"a": Identity("", "ubuntu", ADDRESS)}, None, id="another machine at the address"),
    ],
)
def test_a_node_gets_the_name_of_its_host(hosts, expected):
    assert match_names(hosts, [NODE]).get("id1") == expected


def test_a_node_outside_of_the_inventory_does_not_take_the_name_of_a_host_with_its_hostname():
    assert match_names({"a": NODE}, [NODE, Identity("id2", "debian", "10.0.0.6")]) == {"id1": "a"}


def test_a_host_that_has_joined_again_names_both_of_its_nodes():
    nodes = [NODE._replace(ready=False), NODE._replace(node_id="id2")]
    assert match_names({"a": NODE}, nodes) == {"id1": "a", "id2": "a"}


@pytest.fixture
def engine(run_module):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    return engine


def options(engine, **entry):
    service = {"name": "db", "image": "shop:1", **entry}
    inventory = {"server1": [engine.node_id, engine.hostname, engine.address]}
    return {"services": [service], "wait_timeout": 5, "docker_host": "tcp://127.0.0.1:9", "_inventory": inventory}


def test_a_failure_has_the_name_of_the_inventory(engine, run_module):
    engine.swarm.failing["shop:1"] = 3
    result = run_module("services", engine, options(engine))
    assert "(server1: task: non-zero exit (3))" in result["msg"]
    assert "node1" not in str(result)


def test_a_pin_has_the_hostname_and_its_plan_the_name(engine, run_module):
    result = run_module("services", engine, options(engine, pinned=True, mounts=[{"type": "volume", "source": "db", "target": "/db"}]))
    (service,) = engine.get("/services")
    assert service["Spec"]["TaskTemplate"]["Placement"]["Constraints"] == ["node.hostname == node1"]
    assert result["steps"][-1]["description"].endswith("pinned to server1")
