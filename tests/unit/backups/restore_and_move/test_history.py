# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""An undo reverts the last entry in the history of a service, or says why it cannot."""

import json
import re
import shutil
import time

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import STOPPED_LABEL
from fakes.data_swarm import DataSwarm, contents
from fakes.sweep import Served

LIVE = Served("node2", "live log")


@pytest.fixture
def swarm(tmp_path, monkeypatch):
    made = DataSwarm(tmp_path, monkeypatch)
    made.add_backup("db", "saved")
    return made


def entries(swarm, host):
    return json.loads((swarm.folder / host / "state/db.history.json").read_text())["switches"]


def kept_stamps(swarm, host):
    return [entry["stamp"] for entry in entries(swarm, host) if entry["outcome"] == "kept"]


def store_as_version_1_5_0(swarm):
    """That version has the open switch of the service, and the last one of each backup. It forgets moves."""
    for path in swarm.folder.glob("*/state/db.history.json"):
        for entry in json.loads(path.read_text())["switches"]:
            outcome = entry.pop("outcome")
            del entry["switch"]["after"]
            document = {**entry, "is_followed": False, "format_version": 1}
            backup = entry["switch"]["cause"]["backup"]
            last = path.parent / backup / "switch.json"
            if outcome == "open":
                path.with_name("db.switch.json").write_text(json.dumps(document))
            elif backup and outcome == "kept":
                last.write_text(json.dumps(document))
            elif backup:
                earlier = json.loads(last.read_text()) if last.exists() else {**document, "stamp": ""}
                last.parent.mkdir(exist_ok=True)
                last.write_text(json.dumps({**earlier, "is_followed": True, "time": entry["time"]}))
        path.unlink()


@pytest.mark.parametrize("before", ["pack", "replace", "new"])
def test_an_undo_after_an_interrupted_move_undoes_the_restore(swarm, before):
    swarm.succeeds("restore_volume")
    swarm.kill(before, "move_volume", move_volume_node="node3")
    swarm.succeeds("undo_restore")
    assert swarm.served() == LIVE


@pytest.mark.parametrize(("playbook", "before"), [("move_volume", "pack"), ("undo_restore", "replace"), ("restore_volume", "replace")])
def test_a_stop_of_an_interrupted_run_does_not_excuse_a_failed_check(swarm, playbook, before):
    swarm.succeeds("restore_volume")
    swarm.kill(before, playbook, move_volume_node="node3")
    swarm.add_backup("db", "wrong", 2000)
    swarm.fails("restore_volume", "The check fails.")
    assert swarm.served() == Served("node2", "saved")


def test_an_undo_after_two_moves_names_the_move_and_starts_no_stale_copy(swarm):
    swarm.succeeds("restore_volume", restore_volume_node="node3")
    swarm.succeeds("move_volume", move_volume_node="node2")
    swarm.succeeds("move_volume", move_volume_node="node3")
    swarm.write("node3", wal="and orders")
    swarm.fails("undo_restore", "the last change of the data of db is its move to node3")
    swarm.fails("undo_restore", "has changed its earlier data on node2", restore_volume_replaced=kept_stamps(swarm, "node3")[0])
    assert swarm.served() == Served("node3", "saved and orders")
    swarm.succeeds("undo_restore", restore_volume_replaced=kept_stamps(swarm, "node2")[0], restore_volume_node="node2")
    assert swarm.served() == LIVE


def test_the_restores_of_two_backups_are_undone_from_the_last_one(swarm):
    swarm.write(sales="sales-live", crm="crm-live")
    before = swarm.served()
    for name in ("sales", "crm"):
        swarm.add_backup(name, f"{name}-snapshot", dumps=name)
        swarm.succeeds("restore_volume", restore_volume_backup=name)
    swarm.fails("undo_restore", "undo_restore -e restore_volume_backup=crm`", restore_volume_backup="sales")
    for name in ("crm", "crm", "sales", "sales"):
        swarm.succeeds("undo_restore", restore_volume_backup=name)
    assert swarm.served() == before
    swarm.fails("undo_restore", "is a return to its data of", restore_volume_backup="crm")


def test_an_undo_does_not_claim_the_earlier_data_after_the_return_to_the_restored_data(swarm):
    swarm.succeeds("restore_volume")
    swarm.succeeds("undo_restore")
    swarm.succeeds("undo_restore", restore_volume_replaced=kept_stamps(swarm, "node2")[-1])
    swarm.fails("undo_restore", "To revert that, run")
    (advised,) = re.findall(r"restore_volume_replaced=(\w+)", swarm.output[-1])
    swarm.succeeds("undo_restore", restore_volume_replaced=advised)
    assert swarm.served() == LIVE


def test_the_order_of_the_history_does_not_depend_on_the_clocks(swarm, monkeypatch):
    swarm.succeeds("restore_volume")
    slow = time.time() - 3600
    monkeypatch.setattr(time, "time", lambda: slow)
    swarm.succeeds("move_volume", move_volume_node="node3")
    swarm.fails("undo_restore", "is its move to node3")


def test_an_undo_does_not_mix_old_and_new_volumes(swarm):
    uploads = swarm.folder / "uploads"
    uploads.mkdir()
    (uploads / "rows").write_text("pictures")
    swarm.add_backup("db", "saved", 2000, folders=[str(uploads)])
    swarm.succeeds("restore_volume")
    (saved,) = swarm.folder.glob("uploads.replaced-*")
    shutil.rmtree(saved)
    swarm.fails("undo_restore", f"of {uploads} is gone, so the earlier data is incomplete")
    assert (swarm.served().data, contents(uploads)) == ("saved", "saved")


def test_check_mode_shows_the_undo_of_an_interrupted_restore(swarm):
    swarm.kill("new", "restore_volume")
    swarm.succeeds("undo_restore", ansible_check_mode=True)
    assert swarm.shows("First start the service on its earlier data")
    assert contents(swarm.volume()) == "saved"


@pytest.mark.parametrize("node", ["node2", "node3"])
def test_a_restore_of_version_1_5_0_is_undone(swarm, node):
    swarm.succeeds("restore_volume", restore_volume_node=node)
    store_as_version_1_5_0(swarm)
    for _run in range(2):
        swarm.succeeds("undo_restore")
        assert swarm.served() == LIVE


@pytest.mark.parametrize("before", ["replace", "new", "finish"])
@pytest.mark.parametrize(("playbook", "data"), [("restore_volume", "saved"), ("undo_restore", LIVE.data)])
def test_a_restore_that_was_interrupted_before_the_upgrade(swarm, before, playbook, data):
    swarm.kill(before, "restore_volume")
    store_as_version_1_5_0(swarm)
    swarm.succeeds(playbook)
    assert swarm.served() == Served("node2", data)
    assert not swarm.read().leftovers


def test_a_failed_restore_of_version_1_5_0_still_hides_the_one_before_it(swarm):
    swarm.succeeds("restore_volume")
    swarm.add_backup("db", "crashes", 2000)
    swarm.fails("restore_volume", "stays on node2")
    store_as_version_1_5_0(swarm)
    swarm.fails("undo_restore", "its last restore has replaced no data")


def test_moves_that_version_1_5_0_did_not_record_stop_an_undo(swarm):
    swarm.succeeds("restore_volume", restore_volume_node="node3")
    swarm.succeeds("move_volume", move_volume_node="node2")
    swarm.succeeds("move_volume", move_volume_node="node3")
    store_as_version_1_5_0(swarm)
    swarm.fails("undo_restore", "another restore or move has replaced the data on this host since")


@pytest.mark.parametrize("is_complete", [False, True])
def test_a_restore_that_version_1_4_0_left_open(swarm, is_complete):
    stamp = "20261228T164653Z"
    swarm.kill("replace", "restore_volume")
    (swarm.folder / "node2/state/db.history.json").unlink()
    swarm.volume().rename(f"{swarm.volume()}.replaced-{stamp}")
    if is_complete:
        swarm.volume().mkdir()
        swarm.write(rows="saved")
    journal = {"format_version": 1, "is_complete": is_complete, "sources": ["db"], "stamp": stamp}
    (swarm.folder / "node2/state/db.switch.json").write_text(json.dumps(journal))
    (service,) = swarm.engine.managed().services.values()
    service["Spec"]["Labels"][STOPPED_LABEL] = '{"format_version": 1, "replicas": 1}'
    swarm.succeeds("restore_volume")
    assert swarm.served() == Served("node2", "saved")
    assert not swarm.read().leftovers
    swarm.succeeds("undo_restore", **({"restore_volume_replaced": stamp} if is_complete else {}))
    assert swarm.served() == LIVE


def test_after_a_move_the_advice_leads_to_the_data_that_the_restore_has_replaced(swarm):
    swarm.succeeds("restore_volume")
    swarm.succeeds("move_volume", move_volume_node="node3")
    swarm.fails("undo_restore", "To return to the data that the restore has replaced")
    ((stamp, node),) = re.findall(r"restore_volume_replaced=(\w+) -e restore_volume_node=(\w+)", swarm.output[-1])
    swarm.succeeds("undo_restore", restore_volume_replaced=stamp, restore_volume_node=node)
    assert swarm.served() == LIVE
