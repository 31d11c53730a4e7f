# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A label that the inventory has set goes with its line. Those of others stay."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.own_keys import Place
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.own_labels import RECORD, left_by, with_record
from fakes.engine import FakeEngine


@pytest.fixture
def label(run_module):
    """Sets the labels of a node that has `old` and `zone` from the docker CLI. Returns its labels, and the steps."""
    engine = FakeEngine()
    engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    ((node_id, node),) = engine.managed().nodes.items()
    node["Spec"]["Labels"] = {"old": "1", "zone": "a"}

    def run(labels, **options):
        result = run_module("nodes", engine, {"nodes": [{"id": node_id, "labels": labels}], **options})
        assert not result["failed"], result["msg"]
        return result["nodes"][0]["labels"], " ".join(step["description"] for step in result["steps"])

    run.node = node
    return run


def test_taking_over_removes_nothing(label):
    assert label(with_record({})) == ({"old": "1", "zone": "a"}, "")
    labels, steps = label(with_record({"zone": "a"}))
    assert labels == {"old": "1", "zone": "a", RECORD: '{"zone": "ac8d8342"}'} and steps.startswith("record which labels")
    assert label(with_record({"zone": "a"})) == (labels, "")


def test_a_label_goes_with_its_line(label):
    label(with_record({"zone": "a", "disk": "ssd"}))
    labels, steps = label(with_record({"zone": "a"}))
    assert "disk" not in labels and "disk" in steps and RECORD not in steps
    assert label(with_record({}))[0] == {"old": "1"}


def test_the_task_of_a_module_changes_only_what_it_names(label):
    label(with_record({"zone": "a"}))
    label({"mine": "1"})
    assert label(with_record({}))[0] == {"old": "1", "mine": "1"}


def test_a_label_that_another_program_has_changed_is_its_label(label):
    label(with_record({"zone": "a"}))
    label({"zone": "b"})
    assert label(with_record({}))[0] == {"old": "1", "zone": "b"}


def test_the_list_of_version_2_0_needs_no_update_and_still_removes(label):
    label.node["Spec"]["Labels"][RECORD] = '["old", "zone"]'
    assert label(with_record({"old": "1", "zone": "a"}))[1] == ""
    assert label(with_record({"zone": "a"}))[0] == {"zone": "a", RECORD: '{"zone": "ac8d8342"}'}


def test_the_exact_labels_of_adopt_leave_the_record_alone(label):
    labels, _steps = label(with_record({"zone": "a"}))
    assert label({"old": "1", "zone": "a"}, merge_labels=False) == (labels, "")


def test_a_damaged_record_removes_nothing(label):
    label({RECORD: "zone"})
    assert label(with_record({}))[0] == {"old": "1", "zone": "a"}


PLAYS = Place("plays", "plays")


@pytest.mark.parametrize("other", [Place(), Place("", "other"), Place("other", "other")])
def test_a_run_that_does_not_read_the_folder_of_a_label_keeps_it(label, other):
    labels, _steps = label(with_record({"disk": "ssd"}, PLAYS))
    assert set(labels) == {"old", "zone", "disk", RECORD}
    assert label(with_record({}, other)) == (labels, "")
    assert left_by({}, labels, other) == {"disk": "plays"}
    assert label(with_record({"disk": None}, other))[0] == {"old": "1", "zone": "a"}


def test_a_label_goes_if_its_folder_no_longer_has_the_variable(label):
    label(with_record({"disk": "ssd"}, PLAYS))
    assert label(with_record({}, Place("", "plays")))[0] == {"old": "1", "zone": "a"}


def test_a_folder_that_no_longer_has_the_variable_gives_up_the_labels_of_the_inventory(label):
    label(with_record({"zone": "a"}, PLAYS))
    label(with_record({"zone": "a"}, Place("", "plays")))
    labels, _steps = label(with_record({}, PLAYS))
    assert left_by({}, labels, PLAYS) == {"zone": ""}


def test_a_label_with_another_value_belongs_to_the_place_of_this_value(label):
    label(with_record({"zone": "a"}))
    labels, _steps = label(with_record({"zone": "b"}, PLAYS))
    assert label(with_record({})) == (labels, "") and left_by({}, labels, Place()) == {"zone": "plays"}


def test_a_node_with_a_new_address_gets_the_record_of_the_old_one(label):
    labels, _steps = label(with_record({"disk": "ssd"}, PLAYS))
    label.node["Spec"]["Labels"] = {}
    assert label(labels)[0] == labels
