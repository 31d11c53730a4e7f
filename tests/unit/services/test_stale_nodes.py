# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A swarm that still lists the old nodes of its hosts gets the same Engine calls and files as one that does not."""

import copy

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.peers import members
from fakes import edge

from .test_auto_pins import USED_DB, loose_on_node2, pin, service
from .test_data_rule import ABANDON, FREE_DB, NEW_ENV, on
from .test_shared_volumes import swarm

__all__ = ["swarm"]

PINNED = FREE_DB | {"pinned": True}
ABSENT = {"name": "db", "state": "absent"}
ON_WORKERS = {"placement": {"constraints": ["node.role == worker"]}}
JOB = FREE_DB | {"name": "dump", "image": "app:1", "mode": "replicated-job"}
WEB = {"name": "web", "image": "app:1"}


def deploys(*entries):
    return [("services", {"services": [entry]}) for entry in entries]


RUNS = {
    "update": deploys(FREE_DB | ON_WORKERS | NEW_ENV, FREE_DB | ON_WORKERS | {"image": "postgres:17.1"}),
    "stop and start": deploys(FREE_DB | {"replicas": 0}, FREE_DB | {"replicas": 1}),
    "own constraint": deploys(FREE_DB | NEW_ENV, FREE_DB | on("node2")),
    "return": deploys(FREE_DB | NEW_ENV, ABSENT, FREE_DB),
    "return of a pinned one": deploys(PINNED, ABSENT, PINNED),
    "new name": deploys(PINNED, ABSENT, PINNED | {"name": "postgres"}),
    "other copy": deploys(PINNED, PINNED | on("node3") | {"labels": {ABANDON: "node2"}}),
    "job": [*deploys(FREE_DB | NEW_ENV), ("services", {"services": [FREE_DB, JOB], "wait": False})],
    "too many tasks": deploys(WEB, WEB | {"replicas": 4, "placement": {"replicas_max_per_node": 1}}),
    "label of old nodes": deploys(WEB, WEB | {"placement": {"constraints": ["node.labels.disk == hdd"]}}),
    "network": [("networks", {"networks": [{"name": "back", "encrypted": True, "replace": "rolling"}]})],
    "ingress": [("ingress_network", {"mtu": 1400, "replace": "in_use"})],
    "drain": [("nodes", {"nodes": [{"name": name, "availability": "drain"}]}) for name in ("node3", "node2")],
}


def add_old_node(swarm, hostname, is_first=True, **spec):
    nodes = swarm.engine.managed().nodes
    old = copy.deepcopy(nodes[swarm.node(hostname)])
    old.pop("ManagerStatus", None)
    old["ID"] = f"old-{hostname}"
    old["Spec"].update(spec)
    old["Status"]["State"] = "down"
    swarm.engine.managed().nodes = {old["ID"]: old, **nodes} if is_first else {**nodes, old["ID"]: old}
    return old


def rejoin(swarm, hostname):
    """Leave the labels and the tasks of a host with its old node."""
    old = add_old_node(swarm, hostname)
    swarm.engine.managed().nodes[swarm.node(hostname)]["Spec"]["Labels"] = {}
    for task in swarm.engine.managed().tasks:
        if task["NodeID"] == swarm.node(hostname):
            task.update(NodeID=old["ID"], DesiredState="shutdown")
    return old


def effects(swarm, runs, monkeypatch):
    """Return the messages and the calls of each run. Calls to several nodes have no order."""
    numbers = iter(range(10000))
    monkeypatch.setattr("fakes.documents.identity", lambda: f"{next(numbers):025}")
    found = []
    for module, options in runs:
        outcome = swarm.run(module, **options)
        calls = sorted(swarm.engine.done, key=lambda call: call.path if call.path.startswith("/nodes") else "")
        found.append((outcome, [(call.method, call.path, call.body) for call in calls]))
    return found


@pytest.mark.parametrize("is_first", [True, False], ids=["listed first", "listed last"])
@pytest.mark.parametrize("case", RUNS)
def test_old_nodes_change_no_call(swarm, case, is_first, monkeypatch):
    swarm.run("networks", networks=[{"name": "back"}])
    loose_on_node2(swarm, USED_DB | {"secrets": []})
    before = copy.deepcopy(swarm.engine)
    expected = effects(swarm, RUNS[case], monkeypatch)
    assert any(calls for _outcome, calls in expected)
    swarm.engine = before
    for hostname, role in (("node1", "worker"), ("node2", "manager"), ("node3", "worker")):
        add_old_node(swarm, hostname, is_first, Role=role, Labels={"disk": "hdd"})
    assert effects(swarm, RUNS[case], monkeypatch) == expected


def test_old_nodes_change_neither_the_file_of_haproxy_nor_the_peers_of_the_firewall():
    def written(nodes):
        report = {"nodes": nodes, "membership": {}}
        peers = members([{"inventory_hostname": "node1", "live_manager_info": report}])
        return edge.written(edge.swarm(nodes=nodes)), peers.addresses

    old = [edge.node(number, id=f"a-old{number}", state="down") for number in (1, 3)]
    assert written([*old, *edge.NODES]) == written(edge.NODES)


@pytest.mark.parametrize(("first", "second"), [(FREE_DB, FREE_DB), (PINNED, PINNED), (PINNED, PINNED | {"name": "postgres"})])
def test_the_label_of_an_old_node_leads_a_database_to_its_host(swarm, first, second):
    swarm.create(FREE_DB | on("node3"))
    swarm.create(first | {"placement": {"constraints": []}})
    swarm.create(ABSENT)
    rejoin(swarm, "node3")
    swarm.create(second)
    assert pin(swarm, second["name"]) == "node3"


@pytest.mark.parametrize("entry", [FREE_DB | NEW_ENV, PINNED])
def test_the_last_task_of_an_old_node_leads_a_database_to_its_host(swarm, entry):
    loose_on_node2(swarm, FREE_DB)
    rejoin(swarm, "node2")
    swarm.create(entry)
    assert swarm.homes() == {"db": "node2"}


@pytest.mark.parametrize("is_listed", [True, False])
def test_a_database_does_not_leave_a_host_that_has_joined_with_another_role(swarm, is_listed):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(FREE_DB | ON_WORKERS | NEW_ENV)
    old = rejoin(swarm, "node2")
    nodes = swarm.engine.managed().nodes
    nodes[swarm.node("node2")]["Spec"]["Role"] = "manager"
    if not is_listed:
        del nodes[old["ID"]]
        swarm.engine.managed().tasks.clear()
    outcome = swarm.deploy(FREE_DB | ON_WORKERS)
    assert outcome.startswith("refused: service db: ") and "on node2" in outcome and "abandon=node2" in outcome, outcome


def test_the_pin_stays_while_a_host_with_an_old_node_is_down(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(FREE_DB | NEW_ENV)
    add_old_node(swarm, "node2", Labels={"disk": "hdd"})
    swarm.engine.managed().nodes[swarm.node("node2")]["Status"]["State"] = "down"
    outcome = swarm.deploy(FREE_DB | {"placement": {"constraints": ["node.labels.disk != hdd"]}}, wait=False)
    assert outcome.startswith(("silent", "warned")) and pin(swarm) == "node2", outcome


def test_a_new_pin_excludes_a_machine_with_the_same_hostname_that_is_switched_off(swarm):
    loose_on_node2(swarm, FREE_DB)
    add_old_node(swarm, "node2")["Status"]["Addr"] = "10.0.0.99"
    swarm.create(FREE_DB | NEW_ENV)
    assert pin(swarm) == f"node.id == {swarm.node('node2')}"


def test_a_pin_to_the_id_of_an_old_node_stays(swarm):
    loose_on_node2(swarm, FREE_DB)
    swarm.create(FREE_DB | NEW_ENV)
    rejoin(swarm, "node2")
    spec = swarm.engine.managed().services[service(swarm)["ID"]]["Spec"]
    spec["TaskTemplate"]["Placement"]["Constraints"] = ["node.id == old-node2"]
    swarm.deploy(FREE_DB, wait=False)
    assert pin(swarm) == "node.id == old-node2"


def test_a_hostname_does_not_say_which_node_of_a_host_to_remove(swarm):
    add_old_node(swarm, "node3")
    outcome = swarm.run("nodes", nodes=[{"name": "node3", "state": "absent", "force": True}])
    assert outcome.startswith("refused") and "2 nodes have the hostname node3" in outcome
