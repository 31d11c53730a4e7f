# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A wait ends at once if a service may run only on nodes that are down."""

import re

import pytest
from fakes.scheduling import SchedulingEngine


@pytest.fixture
def engine():
    return SchedulingEngine.with_three_nodes()


def deploy(run_module, engine, constraint, **options):
    entry = {"name": "db", "image": "db:1", "check_image": False, "placement": {"constraints": [constraint]}}
    return run_module("services", engine, {"services": [entry]}, **options)


def cut_power(engine, hostname):
    (node,) = [node for node in engine.managed().nodes.values() if node["Description"]["Hostname"] == hostname]
    node["Status"]["State"] = "down"
    for task in engine.managed().tasks:
        if task["NodeID"] == node["ID"]:
            task.update(NodeID="", Status={"State": "pending", "Err": "no suitable node"})


def test_a_service_on_a_dead_node_fails_at_once_with_its_name(run_module, engine):
    assert not deploy(run_module, engine, "node.hostname==node2")["failed"]
    cut_power(engine, "node2")
    assert not deploy(run_module, engine, "node.hostname==node2", check=True)["failed"], "the plan of other work continues"
    started = run_module.clock.now
    result = deploy(run_module, engine, "node.hostname==node2")
    assert "it is pinned to node2, which is down" in result["msg"] and run_module.clock.now - started < 5
    assert "emergencies.md#a-lost-node" in " ".join(result["failures"]["db"])


def test_a_service_with_another_node_does_not_fail(run_module, engine):
    cut_power(engine, "node2")
    assert not deploy(run_module, engine, "node.hostname!=node1")["failed"]


def test_a_pinned_database_fails_at_once_with_the_name_of_its_node(run_module, engine):
    options = {
        "services": [
            {
                "name": "db",
                "image": "db:1",
                "check_image": False,
                "mounts": [{"source": "db", "target": "/data", "type": "volume"}],
                "pinned": True,
            }
        ]
    }
    assert not run_module("services", engine, options)["failed"]
    home = engine.starts[-1].hostname
    cut_power(engine, home)
    started = run_module.clock.now
    assert f"it is pinned to {home}, which is down" in run_module("services", engine, options)["msg"]
    assert run_module.clock.now - started < 5


def test_another_hostname_does_not_start_a_database_empty_after_docker_has_forgotten_its_tasks(run_module, engine):
    def deploy_on(hostname, **options):
        mounts = [{"source": "db", "target": "/var/lib/postgresql/data", "type": "volume"}]
        entry = {"name": "db", "image": "postgres:17", "check_image": False, "mounts": mounts, **options}
        return run_module("services", engine, {"services": [{**entry, "placement": {"constraints": [f"node.hostname=={hostname}"]}}]})

    assert not deploy_on("node2")["failed"]
    cut_power(engine, "node2")
    refused = deploy_on("node3")
    assert refused["failed"] and not refused["changed"] and "node2" in refused["msg"]
    (label,) = set(re.findall(r"(meshwork\.swarm\.[\w-]+)=node2", refused["msg"]))
    assert not deploy_on("node3", labels={label: "node2"})["failed"]
    assert engine.starts[-1].hostname == "node3"
