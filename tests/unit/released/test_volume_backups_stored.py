# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Today's code reads what each release has stored for swarm_backups, and refuses a newer format."""

import json
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_files, apply_state
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.records import read_record
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import choose, read_snapshot
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_switch import Journal
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.service import read_stopped, saved_replicas
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.model import OPTIONS
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_backups import read_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import AWAITS_LABEL

SAMPLES = yaml.safe_load(Path(__file__).with_name("volume_backups.yml").read_text())
FIRST = pytest.mark.parametrize("stored", [SAMPLES["1.3.0"]], ids=["1.3.0"])
WITH_DRILLS = pytest.mark.parametrize("stored", [SAMPLES["1.4.0-beta1"]], ids=["1.4.0-beta1"])
WITH_SWARMS = pytest.mark.parametrize("stored", [SAMPLES["1.5.0-beta1"]], ids=["1.5.0-beta1"])
DUE = 1798416000


@pytest.fixture
def settings(stored, tmp_path, monkeypatch):
    for name in ("SETTINGS", "STATE"):
        monkeypatch.setattr(apply_state, name, str(tmp_path))
    apply_files.save(str(tmp_path / "db.json"), stored["settings"])
    apply_files.save(str(tmp_path / "db" / "status.json"), stored["status"])
    return tmp_path / "db.json"


@FIRST
def test_the_files_on_a_host(stored, settings):
    backup = apply_state.Backup.named("db").settings
    assert (backup.service, backup.sources, stored["attribute"]) == ("db", ("/srv/db",), apply_files.ORIGIN)
    (in_time,), (late,) = (read_backups(DUE + seconds, ["db"]) for seconds in (3599, 3601))
    assert (in_time["snapshot"], round(in_time["age"]), in_time["overdue"], late["overdue"]) == ("e8e474ba", 87402, False, True)
    assert "sample" not in str(in_time)
    settings.write_text('{"format_version": 2}')
    assert "a newer version" in read_backups(DUE, [])[0]["error"]


@FIRST
def test_a_snapshot(stored):
    snapshot = choose(list(map(read_snapshot, json.loads(stored["snapshots"]))), "latest", "node3")
    assert (str(snapshot), snapshot.origin) == ("e8e474ba of 2026-12-27 00:43:15 +0000 from node2", "a3423622c09b463b")
    assert snapshot.path_of("/srv/db", "/srv/db") == "/srv/db"
    with pytest.raises(Failed, match="its format_version is 2"):
        choose(list(map(read_snapshot, json.loads(stored["snapshots"].replace("format_version=1", "format_version=2")))), "latest", "node3")


@FIRST
def test_the_label_of_a_stopped_service(stored):
    assert saved_replicas({"Name": "db", "Labels": stored["stopped"], "Mode": {"Replicated": {"Replicas": 0}}}) == 2


@WITH_DRILLS
def test_a_database_with_a_drill(stored, settings):
    backup = apply_state.Backup.named("db")
    for name, record in (("settings", backup.settings), ("status", backup.status())):
        apply_state.store(str(settings), record)
        rewritten = json.loads(settings.read_text())
        assert json.loads(stored[name]).items() <= rewritten.items()
    snapshot = choose(list(map(read_snapshot, json.loads(stored["snapshots"]))), "latest", "node3")
    assert (snapshot.database, snapshot.is_dump, snapshot.is_manual) == ("postgres", True, True)
    assert stored["attributes"] == [apply_files.ORIGIN, apply_files.GENERATION] and set(stored["options"]) <= set(OPTIONS)


@WITH_DRILLS
def test_what_an_interrupted_restore_has_left(stored):
    spec = {"Name": "db", "Labels": stored["labels"]}
    assert (read_stopped(spec).constraint, read_stopped(spec, AWAITS_LABEL).replicas) == ("node.id != n1", 2)
    assert read_record(Journal, json.loads(stored["journal"])) == Journal(("db",), "20261228T164653Z", True)


@WITH_SWARMS
def test_a_snapshot_with_its_swarm(stored, settings):
    backup = apply_state.Backup.named("db")
    (snapshot,) = map(read_snapshot, json.loads(stored["snapshots"]))
    assert (snapshot.swarm, snapshot.short_id) == ("oj7trzlqsmbpibv3dq15nj65m", backup.status().snapshot)
    assert backup.settings.saved_as == {"/srv/db": "old_db"} and set(stored["options"]) <= set(OPTIONS)


@WITH_SWARMS
def test_what_a_restore_keeps_for_its_undo(stored):
    spec = {"Name": "db", "Labels": stored["labels"]}
    assert read_stopped(spec).cause.purpose == "restore" and read_stopped(spec, AWAITS_LABEL).is_held
    journal = read_record(Journal, json.loads(stored["journal"]))
    assert (journal.stamp, journal.saved, journal.is_complete) == ("20261229T220943Z", ("db",), True)
    assert (journal.switch.source.id, journal.switch.target.id, journal.switch.moves) == ("n1", "n2", True)
