# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A service stops while its data is replaced, and starts on the node that has the data."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.location import locate, problems
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import LocationRequest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.service import (
    global_steps,
    home,
    start_steps,
    stop_steps,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.workload import Service
from ansible_collections.meshwork.swarm.plugins.module_utils._services.local_data.homes import node_label
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import AWAITS_LABEL, PINNED_LABEL


def node(number, state="ready", availability="active"):
    spec = {"Role": "worker", "Availability": availability, "Labels": {node_label("db"): "true"} if number == 1 else {}}
    description = {"Hostname": f"node{number}"}
    return read_node({"ID": f"n{number}", "Version": {"Index": 1}, "Spec": spec, "Description": description, "Status": {"State": state}})


NODES = ONE, TWO = node(1), node(2)


def spec(*constraints, pinned=False, volume="db"):
    template = {"ContainerSpec": {"Mounts": [{"Type": "volume", "Source": volume}]}, "Placement": {"Constraints": list(constraints)}}
    labels = {PINNED_LABEL: "true"} if pinned else {}
    return {"Name": "db", "Labels": labels, "Mode": {"Replicated": {"Replicas": 2}}, "TaskTemplate": template}


def service(document, **placed):
    return Service({"ID": "s1", "Version": {"Index": 1}, "Spec": document}, (), placed)


@pytest.mark.parametrize("before", [spec(), spec("node.hostname == node1", pinned=True)], ids=["free", "pinned"])
def test_the_pin_names_the_node_with_the_valid_data_after_each_step(before):
    (stop,) = stop_steps(service(before, n1=2), NODES)
    stopped = service(stop.call.body)
    assert (home(stopped, NODES), stop_steps(stopped, NODES)) == (ONE, [])
    assert start_steps(stopped, NODES, None)[0].call.body == spec("node.hostname == node1", pinned=True)
    start, *labels = start_steps(stopped, NODES, TWO)
    assert start.call.body == spec("node.hostname == node2", pinned=True)
    assert [step.call.body["Labels"] for step in labels] == [{}, {node_label("db"): "true"}]
    assert [step.item for step in start_steps(service(start.call.body, n2=2), NODES, TWO)] == ["node node1", "node node2"]


def test_a_pin_does_not_start_a_service_that_awaits_its_restore():
    awaiting = spec() | {"Labels": {AWAITS_LABEL: '{"replicas": 1}'}, "Mode": {"Replicated": {"Replicas": 0}}}
    pinned = start_steps(service(awaiting), NODES, TWO)[0].call.body
    assert home(service(pinned), NODES) == TWO and pinned["Mode"] == awaiting["Mode"] and AWAITS_LABEL in pinned["Labels"]


def test_a_service_that_has_run_since_its_stop_does_not_move():
    with pytest.raises(SwarmError, match="another client has started it"):
        start_steps(service(spec("node.hostname == node1", pinned=True), n1=2), NODES, TWO)


@pytest.mark.parametrize(
    ("document", "source", "target", "message"),
    [
        (spec("node.hostname==node1"), ONE, TWO, "Replace the constraint with `pinned: true`"),
        (spec("node.labels.ssd==true"), ONE, TWO, "Change the constraint or the labels"),
        (spec(), ONE, node(2, availability="drain"), "accepts no tasks"),
        (spec(), node(1, "down"), TWO, "use restore_volume"),
        (spec(volume="db-{{.Task.Slot}}"), ONE, TWO, "is a template"),
    ],
)
def test_a_move_that_cannot_work_is_refused(document, source, target, message):
    (problem,) = problems(service(document), source, target, copies=True)
    assert message in str(problem)


def test_a_restore_needs_no_old_node():
    lost = service(spec("node.hostname == node9", pinned=True))
    assert not list(problems(lost, None, TWO, copies=False))
    stopped = service(stop_steps(lost, [TWO])[0].call.body)
    assert start_steps(stopped, [TWO], TWO)[0].call.body == spec("node.hostname == node2", pinned=True)


def test_a_global_service_stops_on_one_node_and_gets_its_spec_back():
    before = spec("node.role == worker") | {"Mode": {"Global": {}}}
    stopped = service(global_steps(service(before), "node.id != n1")[0].call.body)
    assert stopped.suitable(NODES) == ["n2"] and not global_steps(stopped, "node.id != n1")
    assert global_steps(stopped, "")[0].call.body == before


def test_a_restore_asks_the_lost_node_also_outside_of_the_run():
    request = LocationRequest("restore", "db", "n2", {"n2": "two"}, {"n1": "one"})
    services = [service(spec("node.hostname == node1", pinned=True))]
    assert [locate(request, [old, TWO], services).lost_host for old in (node(1, "down"), ONE)] == ["one", ""]
