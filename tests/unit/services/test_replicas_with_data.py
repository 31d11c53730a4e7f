# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each state of a service with local data, with each number of replicas and each way in. The simulated Engine spreads the tasks."""

import pytest

from .test_auto_pins import KEEP, RESTART, WIKI, moved_to_node2, pin, service
from .test_data_rule import ABANDON, CONCURRENT, FREE_DB, NEW_ENV, mount, on
from .test_shared_volumes import Stacks

FOLDER = WIKI | mount("/srv/wiki", "/data")
KINDS = {"folder": FOLDER, "volume": WIKI, "database": FREE_DB}
ALL = "node1 node2 node3"
WHICH_COPY, WHICH_NODE, TOGETHER = "each have their own copy", "no task that shows which node", "set `pinned: true`"
LEFT = "it runs on node2 without the data that it had on node3"
AS_NEW = "as new"

OUTCOMES = {
    # For 0, 1 and 3 replicas: the text of a refusal, or the pin and the nodes whose label says that they have data.
    "never started": [("node2", "node2"), ("node2", "node2"), TOGETHER],
    "pinned": [("node2", "node2"), ("node2", "node2"), TOGETHER],
    "pinned and stopped": [("node2", "node2"), ("node2", "node2"), TOGETHER],
    "without a pin": [("node2", "node2"), ("node2", "node2"), AS_NEW],
    "stopped without a trace": [("", ""), WHICH_NODE, ("", "")],
    "spread": [("", ALL), WHICH_COPY, ("", "")],
    "spread and stopped": [("", ALL), WHICH_COPY, ("", ALL)],
    "several on one node": [("", "node2"), ("node2", "node2"), ("", "")],
}


@pytest.fixture
def swarm(run_module, tmp_path):
    made = Stacks(run_module, tmp_path)
    made.engine.spreads = True
    return made


def labeled(swarm):
    nodes = swarm.engine.managed().nodes.values()
    notes = {node["Description"]["Hostname"]: node["Spec"].get("Labels", {}).get("io.meshwork.swarm.pinned.db") for node in nodes}
    return " ".join(sorted(name for name, note in notes.items() if note == "true"))


def reach(swarm, state, entry):
    """Bring the service into a state of OUTCOMES."""
    managed = swarm.engine.managed()
    replicas = {"never started": 0, "spread": 3, "spread and stopped": 3, "several on one node": 3}.get(state, 1)
    is_loose = state in ("without a pin", "stopped without a trace", "several on one node")
    swarm.create(entry | {"replicas": replicas} | (on("node2") if is_loose else {}))
    if is_loose:
        managed.services[service(swarm)["ID"]]["Spec"]["TaskTemplate"]["Placement"]["Constraints"] = []
    if state == "stopped without a trace":
        managed.services[service(swarm)["ID"]]["Spec"]["Mode"]["Replicated"]["Replicas"] = 0
    if state.endswith("and stopped"):
        assert swarm.deploy({"name": "db", "replicas": 0}) == "silent"
    if "stopped" in state:
        # Docker deletes the tasks of a service without replicas
        managed.tasks.clear()


@pytest.mark.parametrize("way", ["deploy", "scale"])
@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize(
    ("state", "replicas", "expected"), [(state, *case) for state, row in OUTCOMES.items() for case in zip((0, 1, 3), row, strict=True)]
)
def test_each_number_of_replicas_in_each_state(swarm, state, replicas, expected, kind, way):
    entry = KINDS[kind] | {"exact": True}
    reach(swarm, state, entry)
    run = (entry if way == "deploy" else {"name": "db"}) | {"replicas": replicas}
    if expected == AS_NEW:
        expected = "its 3 tasks on different nodes"
    if expected == TOGETHER and kind == "database":
        expected = "is pinned by default. Run one replica"
    outcome = swarm.deploy(run)
    if isinstance(expected, str):
        assert outcome.startswith("refused") and expected in outcome, outcome
        return
    assert (outcome, (pin(swarm), labeled(swarm))) == ("silent", expected)
    assert not pin(swarm) or {start.hostname for start in swarm.engine.starts} <= {pin(swarm)}
    assert (swarm.deploy(run), swarm.engine.done) == ("silent", [])


@pytest.mark.parametrize("state", ["spread", "spread and stopped"])
@pytest.mark.parametrize(
    ("answer", "node"),
    [({"labels": {KEEP: "node3"}}, "node3"), ({"labels": {"meshwork.swarm.shared": "/data"}}, ""), ({"pinned": False}, "")],
)
def test_each_answer_lets_several_replicas_become_one(swarm, state, answer, node):
    reach(swarm, state, FOLDER)
    assert swarm.deploy(FOLDER | {"replicas": 1} | answer) == "silent"
    assert (pin(swarm), labeled(swarm)) == (node, node)


@pytest.mark.parametrize("earlier", [(), (0,), (1,), (1, 0)])
@pytest.mark.parametrize(
    ("answer", "nodes"),
    [({"pinned": True, "labels": {CONCURRENT: "/data"}}, 1), ({"labels": {"meshwork.swarm.shared": "/data"}}, 3)],
)
def test_several_replicas_get_the_same_placement_after_any_earlier_runs(swarm, earlier, answer, nodes):
    for replicas in earlier:
        swarm.create(FOLDER | {"replicas": replicas})
    assert swarm.deploy(FOLDER | {"replicas": 3} | answer) == "silent"
    used = {task["NodeID"] for task in swarm.engine.managed().tasks if task["DesiredState"] == "running"}
    assert (bool(pin(swarm)), len(used)) == (nodes == 1, nodes)


def test_scale_knows_that_several_replicas_refuse_the_pin(swarm):
    swarm.create(FOLDER | {"replicas": 3, "pinned": False})
    assert (swarm.deploy({"name": "db", "replicas": 1}), pin(swarm)) == ("silent", "")


def test_several_replicas_start_on_the_node_of_their_restore(swarm):
    swarm.create(FOLDER | {"replicas": 0, "labels": {"meshwork.swarm.awaits-restore": '{"replicas": 3}'}})
    assert TOGETHER in swarm.deploy(FOLDER | {"replicas": 3, "labels": {}})
    entry = FOLDER | {"replicas": 3, "labels": {}, "pinned": True}
    assert (swarm.deploy(entry), labeled(swarm), {start.hostname for start in swarm.engine.starts}) == ("silent", "node2", {"node2"})


def test_a_constraint_for_one_run_names_the_node_of_a_stopped_service(swarm):
    reach(swarm, "stopped without a trace", WIKI)
    assert swarm.deploy(WIKI | {"replicas": 1} | on("node3")) == "silent"
    assert (swarm.deploy(WIKI | {"placement": {"constraints": []}}), pin(swarm)) == ("silent", "node3")


@pytest.mark.parametrize("kept", ["node2", "node3"])
@pytest.mark.parametrize("way", ["restart", "restart after a crash", "rotation"])
@pytest.mark.parametrize("kind", ["volume", "database"])
def test_a_run_without_the_entry_stays_with_the_copy_in_use_and_chooses_none(swarm, kind, way, kept):
    entry = KINDS[kind] | {"secrets": [{"source": "key"}]}
    swarm.run("secrets", secrets=[{"name": "key", "content": "old"}])
    moved_to_node2(swarm, entry)
    tasks = swarm.engine.managed().tasks
    if way == "restart after a crash":
        tasks[-1].update(DesiredState="shutdown", CreatedAt="2099-01-01T00:00:00Z", Status={**tasks[-1]["Status"], "State": "failed"})
    outcome = swarm.run("secrets", secrets=[{"name": "key", "content": "new"}]) if way == "rotation" else swarm.deploy(RESTART)
    assert outcome.startswith("warned") and KEEP in outcome, outcome
    assert ({start.hostname for start in swarm.engine.starts}, labeled(swarm)) == ({"node2"}, "node2 node3")
    del tasks[:-1]
    assert LEFT in swarm.deploy(entry)
    assert swarm.deploy(entry | NEW_ENV).startswith("refused")
    assert swarm.deploy(entry | {"labels": {KEEP: kept}}) == "silent"
    assert (pin(swarm), labeled(swarm), swarm.homes()) == (kept, kept, {"db": kept})


@pytest.mark.parametrize("stop", [WIKI, {"name": "db"}], ids=["deploy", "scale"])
def test_a_stop_keeps_both_copies(swarm, stop):
    moved_to_node2(swarm, WIKI)
    assert swarm.deploy(stop | {"replicas": 0}) == "silent"
    swarm.engine.managed().tasks.clear()
    assert WHICH_COPY in swarm.deploy(stop | {"replicas": 1})
    assert not swarm.engine.starts


@pytest.mark.parametrize("has_label", [True, False], ids=["with the label of its node", "as version 1 pinned it"])
@pytest.mark.parametrize("labels", [{ABANDON: "node2"}, {"meshwork.swarm.disposable": "db"}])
def test_the_default_pin_of_a_database_ends_only_with_consent(swarm, labels, has_label):
    swarm.create(FREE_DB)
    if not has_label:
        swarm.engine.managed().nodes[swarm.node("node2")]["Spec"]["Labels"] = {}
    outcome = swarm.deploy(FREE_DB | {"pinned": False})
    assert outcome.startswith("refused") and f"{ABANDON}=node2" in outcome, outcome
    assert (swarm.deploy(FREE_DB | {"pinned": False, "labels": labels}), pin(swarm)) == ("silent", "")
    assert swarm.deploy(FREE_DB | {"pinned": False, "labels": {}}) == "silent"


@pytest.mark.parametrize("has_been_removed", [True, False])
@pytest.mark.parametrize(("entry", "change"), [(FREE_DB, {"replicas": 1, "pinned": False}), (FOLDER, {"replicas": 2})])
def test_a_service_that_is_created_without_replicas_can_have_data(swarm, entry, change, has_been_removed):
    """Its volume can be left from a removal, or a scaler can have started it."""
    if has_been_removed:
        swarm.create(entry | {"replicas": 1})
        swarm.deploy({"name": "db", "state": "absent"})
    swarm.deploy(entry | {"replicas": 0})
    swarm.engine.managed().tasks.clear()
    outcome = swarm.deploy(entry | change)
    assert outcome.startswith("refused") and "node2" in outcome, outcome
