# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker accepts many spellings of one constraint, and each place reads them alike."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.service import user_constraints
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.constraint import Constraint, canonical, named_node
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Verdict
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import AUTO, pin_of, with_auto_pin, without_auto_pin
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import PINNED_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.placement import constraints, meets
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.writes import write_service
from fakes.scheduling import SchedulingEngine

PIN = "node.hostname == node2"
each_spelling = pytest.mark.parametrize("text", [PIN, "node.hostname==node2", " node.hostname\t==  node2 ", "Node.Hostname ==node2"])
NODE = read_node(
    {
        "ID": "n2",
        "Version": {"Index": 1},
        "Spec": {"Role": "worker", "Labels": {"Zone": "a b"}},
        "Description": {"Hostname": "node2", "Engine": {"Labels": {"disk": "ssd"}}},
        "Status": {"Addr": "10.0.0.2"},
    }
)


def spec(*texts, pinned=""):
    labels = {PINNED_LABEL: pinned} if pinned else {}
    return {"Name": "db", "Labels": labels, "Mode": {"Replicated": {}}, "TaskTemplate": {"Placement": {"Constraints": list(texts)}}}


@each_spelling
@pytest.mark.parametrize("kind", ["true", AUTO])
def test_an_update_keeps_a_pin_in_any_spelling(text, kind):
    current = spec("node.role==worker", text, pinned=kind)
    written = write_service({"ID": "s", "Version": {"Index": 1}, "Spec": current}, spec("node.role==worker"), Verdict.UNKNOWN).body
    assert (pin_of(current), pin_of(written)) == (PIN, PIN)
    assert user_constraints(current) == ["node.role==worker"]


@each_spelling
def test_an_automatic_pin_keeps_its_spelling_and_can_be_removed(text):
    pinned = with_auto_pin(spec(text), PIN)
    assert pinned == spec(text, pinned=AUTO)
    assert without_auto_pin(pinned)["TaskTemplate"]["Placement"] == {}


@each_spelling
def test_pinned_adds_no_second_constraint(run_module, text):
    engine = SchedulingEngine.with_three_nodes()
    options = {"services": [{"name": "db", "image": "db:1", "pinned": True, "placement": {"constraints": [text]}}], "wait": False}
    run_module("services", engine, options)
    (service,) = engine.managed().services.values()
    stored = service["Spec"]["TaskTemplate"]["Placement"]
    assert stored["Constraints"] == [PIN]
    stored["Constraints"] = sorted({text, PIN})
    assert run_module("services", engine, options, check=True)["steps"] == []


def test_only_the_name_of_a_label_keeps_its_case():
    assert constraints(["NODE.Labels.Zone!=A b "]) == ("node.labels.Zone != A b",)


@pytest.mark.parametrize("text", ["node.hostname", "node.hostname = a", "node.hostname == ", "node.id == a == b", "node.id ==~a", "n == a"])
def test_a_text_that_the_engine_refuses_names_nothing(text):
    assert (Constraint.parse(text), canonical(text), named_node(text), meets(text, NODE)) == (Constraint(), text, "", False)


@pytest.mark.parametrize(
    ("text", "is_met"),
    [
        ("NODE.ID==N2", True),
        ("node.labels.Zone == A B", True),
        ("node.labels.zone == a b", False),
        ("node.labels.other != a", True),
        ("Engine.Labels.disk==ssd", True),
        ("node.ip == 10.0.0.9/24", True),
        ("node.ip != fd00::/64", True),
        ("node.ip != 10.0.0", False),
        ("node.name != node1", False),
        ("node.labels. != a", False),
    ],
)
def test_a_node_meets_what_it_meets_in_swarmkit(text, is_met):
    assert meets(text, NODE) is is_met
