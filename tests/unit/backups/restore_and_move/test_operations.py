# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drills, restores, undos and moves, step by step."""

import json
import shutil
import time
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_state
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_programs import Programs
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move import apply_manager_steps, apply_service
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import SERVICE_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_swarm import restore_labels
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.data_checks.checks_restores import check_restores
from fakes.data_swarm import DataSwarm, container, contents
from fakes.sweep import Served

LIVE = Served("node2", "live log")
SAVED = Served("node2", "saved")


@pytest.fixture
def swarm(tmp_path, monkeypatch):
    made = DataSwarm(tmp_path, monkeypatch)
    made.add_backup("db", "saved")
    return made


@pytest.mark.parametrize(
    ("playbook", "variables"),
    [
        ("restore_volume", {"restore_volume_test": True}),
        ("drill", {}),
        ("drill", {"restore_volume_test": False, "volume_backups_restored": "db"}),
        ("drill", {"restore_volume_node": "node3", "restore_volume_empty": True}),
    ],
)
def test_a_drill_changes_nothing(swarm, playbook, variables):
    before = swarm.read()
    swarm.succeeds(playbook, **variables)
    assert swarm.shows("The drill has restored"), swarm.output
    assert swarm.read() == before and len(swarm.opened) == 1


@pytest.mark.parametrize(
    ("playbook", "variables"),
    [
        ("undo_restore", {"restore_volume_test": True}),
        ("undo_restore", {"restore_volume_snapshot": "aaaaaaaa"}),
        ("undo_restore", {"restore_volume_replaced": "yesterday"}),
        ("restore_volume", {"restore_volume_replaced": "20270101T000000Z"}),
    ],
)
def test_a_variable_that_does_not_fit_stops_the_run(swarm, playbook, variables):
    swarm.succeeds("restore_volume")
    swarm.fails(playbook, *variables, **variables)
    assert len(swarm.opened) == 2


@pytest.mark.parametrize("node", ["node2", "node3"])
def test_an_undo_can_be_repeated_and_reverted(swarm, node):
    swarm.succeeds("restore_volume", restore_volume_node=node)
    swarm.write(node, wal="later")
    swarm.succeeds("undo_restore")
    assert swarm.served() == LIVE
    stamp = swarm.output[-1].partition("restore_volume_replaced=")[2][:16]
    swarm.succeeds("undo_restore")
    assert swarm.served() == LIVE
    swarm.succeeds("undo_restore", restore_volume_replaced=stamp)
    assert swarm.served() == Served(node, "saved later")


def test_an_undo_after_a_failed_restore_does_not_take_the_restore_before_it(swarm):
    swarm.succeeds("restore_volume")
    swarm.add_backup("db", "crashes", 2000)
    assert not swarm.play("restore_volume"), swarm.output
    swarm.fails("undo_restore", "set restore_volume_replaced")
    assert swarm.served() == SAVED


def test_an_undo_returns_to_a_folder_of_release_1_4_0(swarm):
    shutil.copytree(swarm.volume(), f"{swarm.volume()}.replaced-20261228T164653Z")
    swarm.write(rows="restored")
    swarm.fails("undo_restore", "one of 20261228T164653Z")
    swarm.succeeds("undo_restore", restore_volume_replaced="20261228T164653Z")
    assert swarm.served() == LIVE


def test_an_undo_does_not_return_to_a_deleted_copy(swarm):
    swarm.succeeds("restore_volume", restore_volume_node="node3")
    shutil.rmtree(swarm.volume())
    assert not swarm.play("undo_restore"), swarm.output
    assert swarm.served() == Served("node3", "saved")


@pytest.mark.parametrize("before", ["replace", "new", "finish"])
@pytest.mark.parametrize("is_repeated", [False, True])
def test_an_undo_after_an_interrupted_restore(swarm, before, is_repeated):
    swarm.kill(before, "restore_volume")
    if is_repeated:
        swarm.succeeds("restore_volume")
    swarm.succeeds("undo_restore")
    assert swarm.served() == LIVE
    assert not swarm.read().leftovers


@pytest.mark.parametrize("before", ["revert", "old"])
@pytest.mark.parametrize("node", ["node2", "node3"])
def test_a_move_that_ends_inside_its_rescue(swarm, before, node):
    swarm.broken_hosts = ["node3"]
    swarm.kill(before, "move_volume", move_volume_node="node3")
    swarm.broken_hosts = []
    swarm.succeeds("move_volume", move_volume_node=node)
    assert swarm.served() == Served(node, LIVE.data) and set(swarm.opened) == {LIVE.data}


def test_a_move_that_has_started_keeps_what_clients_have_written(swarm):
    swarm.kill("confirm", "move_volume", move_volume_node="node3")
    swarm.write("node3", rows="more")
    swarm.succeeds("move_volume", move_volume_node="node2")
    assert swarm.served() == Served("node2", "more log")


@pytest.mark.parametrize("snapshot", ["crashes", "wrong"])
@pytest.mark.parametrize("node", ["node2", "node3"])
@pytest.mark.parametrize(("before", "count"), [("replace", 1), ("stopped", 2), ("old", 1)])
def test_a_restore_of_bad_data_that_is_canceled(swarm, snapshot, node, before, count):
    swarm.add_backup("db", snapshot, 2000)
    swarm.kill(before, "restore_volume", count, restore_volume_node=node)
    assert not swarm.play("restore_volume", restore_volume_node=node), swarm.output
    assert swarm.served() == LIVE


def test_a_crash_after_days_does_not_bring_old_data_back(swarm, monkeypatch):
    swarm.kill("finish", "restore_volume")
    monkeypatch.setattr(apply_manager_steps, "time", SimpleNamespace(time=lambda: time.time() + 3 * 86400))
    swarm.write(rows="crashes", wal="of three days")
    swarm.add_backup("db", "crashes", 2000)
    assert not swarm.play("restore_volume"), swarm.output
    assert contents(swarm.volume()) == "crashes of three days"


def test_without_its_old_node_a_service_never_starts_empty(swarm):
    del swarm.engine.managed().nodes[swarm.ids["node2"]]
    swarm.add_backup("db", "crashes", 2000)
    for _run in range(2):
        swarm.fails("restore_volume", "stays stopped", restore_volume_node="node3")
    assert "" not in swarm.opened


def test_no_data_is_replaced_under_a_container_that_has_just_started(swarm):
    def start(_module, options):
        if options.get("step") == "replace":
            swarm.containers = [container("psql", swarm.volume(), {})]

    swarm.before_task = start
    swarm.fails("restore_volume", "container psql uses db")
    assert swarm.served() == LIVE


def test_no_data_is_put_back_under_a_container_that_has_just_started(swarm):
    def start(_module, options):
        if options.get("step") == "revert":
            swarm.containers = [container("psql", swarm.volume(), {})]

    swarm.add_backup("db", "crashes", 2000)
    swarm.before_task = start
    swarm.fails("restore_volume", "container psql uses db")
    assert (swarm.volume() / "rows").read_text() == "crashes"


def test_a_move_does_not_copy_a_folder_that_is_empty_after_the_stop(swarm):
    def unmount(_module, options):
        if options.get("step") == "pack":
            shutil.rmtree(swarm.volume())
            swarm.volume().mkdir()

    swarm.before_task = unmount
    swarm.fails("move_volume", "is empty now", move_volume_node="node3")


def test_the_service_runs_while_a_restore_waits_for_a_backup(swarm, monkeypatch):
    monkeypatch.setattr(apply_state, "STATE", str(swarm.folder / "node2/state"))
    with apply_state.alone(Programs(0), "db"):
        swarm.fails("restore_volume", "another backup", restore_volume_timeout=1)
    assert swarm.served() == LIVE and len(swarm.opened) == 1


def test_a_missing_database_does_not_block_its_restore(swarm):
    swarm.add_backup("crm", "customers", dumps="crm")
    swarm.succeeds("restore_volume", restore_volume_backup="crm")
    assert swarm.served().data == "customers live log"


def test_empty_storage_is_not_advised_beside_another_dump(swarm):
    swarm.add_backup("sales", "orders", dumps="sales")
    swarm.add_backup("crm", "refused", dumps="crm")
    assert not swarm.play("restore_volume", restore_volume_backup="crm"), swarm.output
    assert not swarm.shows("restore_volume_empty"), swarm.output
    swarm.succeeds("restore_volume", restore_volume_backup="sales", restore_volume_empty=True)
    assert swarm.shows("will lack the data of backup crm")


def test_doctor_names_the_restore_that_has_stopped_a_service(swarm):
    snapshot = swarm.add_backup("sales", "orders", dumps="sales")
    swarm.kill("replace", "restore_volume", restore_volume_backup="sales")
    services = []
    for document in swarm.engine.get("/services"):
        spec = document["Spec"]
        services.append({"name": spec["Name"], "replicas": spec["Mode"]["Replicated"]["Replicas"], "restore": restore_labels(spec)})
    findings = {case.finding.id: case.finding for case in check_restores(SimpleNamespace(services=services, running=lambda _name: []))}
    assert f"restore_volume_backup=sales -e restore_volume_snapshot={snapshot}" in findings["F187"].fix
    assert findings["F187"].subject == "service db" and "meshwork-restore-sales" in findings["F189"].subject


@pytest.mark.parametrize("playbook", ["restore_volume", "drill"])
def test_a_database_on_an_anonymous_volume_is_not_reported_as_restored(swarm, tmp_path, playbook):
    (tmp_path / "PG_VERSION").write_text("17")
    task = container("task", tmp_path, {SERVICE_LABEL: "db"})
    task["Mounts"][0] |= {"Name": "a" * 64, "Destination": "/var/lib/postgresql/data/inner"}
    swarm.containers = [task]
    swarm.fails(playbook, "on an anonymous volume")
    assert len(swarm.opened) == 1


def add_crashes(swarm):
    """The simulated Engine does not restart a failed task."""
    tasks = swarm.engine.managed().tasks
    crashed = {**tasks[-1], "DesiredState": "shutdown", "Status": {**tasks[-1]["Status"], "State": "failed", "Err": "exit 1"}}
    tasks += [{**crashed, "ID": f"crashed{number}"} for number in range(3)]


def test_the_crashes_before_a_restore_do_not_count_against_it(swarm):
    def add_history(_module, options):
        if options.get("state") == "new":
            add_crashes(swarm)

    swarm.before_task = add_history
    swarm.succeeds("restore_volume")
    assert swarm.served() == SAVED


def test_data_that_crashes_is_taken_back_long_before_the_timeout(swarm):
    start = swarm.engine.on_start

    def start_with_restarts(task):
        start(task)
        if swarm.opened[-1] == "crashes":
            add_crashes(swarm)

    swarm.engine.on_start = start_with_restarts
    swarm.add_backup("db", "crashes", 2000)
    swarm.fails("restore_volume", "does not start", swarm_wait_timeout=600)
    assert swarm.served() == LIVE and swarm.runner.clock.now < 120


@pytest.mark.parametrize(("snapshot", "start"), [("saved", "new"), ("crashes", "old")])
def test_a_start_watches_its_task_for_a_while(swarm, monkeypatch, snapshot, start):
    monkeypatch.setattr(apply_service, "STEADY_SECONDS", 7.77)
    swarm.add_backup("db", snapshot, 2000)
    began = {}
    swarm.before_task = lambda _module, options: began.setdefault(options.get("state"), swarm.runner.clock.now)
    swarm.play("restore_volume", swarm_wait_timeout=60)
    assert 7.77 <= swarm.runner.clock.now - began[start] < 30


def test_a_move_creates_the_volume_with_its_labels_and_options(swarm, monkeypatch):
    docker, created = swarm.docker, []

    def without_volume_on_node3(words, options):
        if words[:2] == ["volume", "create"]:
            created.extend(words[2:])
        if words[:2] == ["volume", "inspect"]:
            return json.dumps([{**json.loads(docker(words, options))[0], "Labels": {"team": "a"}, "Options": {"size": "1G"}}])
        return "" if words[0] == "volume" and swarm.host == "node3" and not created else docker(words, options)

    monkeypatch.setattr(swarm, "docker", without_volume_on_node3)
    swarm.succeeds("move_volume", move_volume_node="node3")
    assert created == ["--driver=local", "--label=team=a", "--opt=size=1G", "db"]


def test_a_move_to_a_full_disk_does_not_stop_the_service(swarm, monkeypatch):
    monkeypatch.setattr(shutil, "disk_usage", lambda path: SimpleNamespace(total=2**40, free=0 if "node3" in path.parts else 2**39))
    swarm.fails("move_volume", "Enlarge the disk", move_volume_node="node3")
    assert swarm.served() == LIVE and len(swarm.opened) == 1
