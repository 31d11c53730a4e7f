# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Several users of one repository, and entries that cannot work, with each restic that this machine has."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_programs
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.retention import expired
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.snapshots import Lineage
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.apply_now import back_up_now
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.read_snapshots import read_snapshots
from fakes.backup_node import BackupNode, restic_programs

pytestmark = pytest.mark.slow

DUMP = {"folders": [], "command": ["cat", "rows"], "restore_command": ["tee", "rows"]}


@pytest.fixture(params=restic_programs())
def node(request, tmp_path, tmp_path_factory, monkeypatch):
    return BackupNode(tmp_path, monkeypatch, request.param, tmp_path_factory.getbasetemp() / "empty-repository")


def program(node, name, script):
    path = node.folder / name
    path.unlink(missing_ok=True)
    path.write_text(f"#!/bin/sh\ncd {node.folder}\n{script}\n")
    path.chmod(0o755)


def wrap_restic(node, cases):
    program(node, "restic", f'real={(node.folder / "restic").resolve()}\ncase "$*" in {cases} esac\nexec $real "$@"')


def rows(node):
    return (node.data / "rows").read_text()


def site_warnings(node):
    faults, warnings = apply.judge_health([apply.RequestedBackup(node.backup.settings, True, "")], {"db": node.backup.settings})
    return " ".join(map(str, (*faults, *warnings)))


def test_production_gets_its_own_rows_and_learns_of_staging(node):
    node.join("production")
    node.install()
    ours = node.save("3145 rows")
    assert not site_warnings(node)
    node.join("staging")
    assert "restore_only" in next(apply.repository_warnings(node.backup.settings, node.backup.snapshots()))
    time.sleep(1)
    theirs = node.save("11 rows")
    node.join("production")
    assert node.snapshots() == [ours, theirs]
    assert theirs in node.state().second_writer and theirs in site_warnings(node)
    _title, first, second = node.call(read_snapshots, backups=["db"])["lines"]
    assert "this swarm producti" in first and "other swarm staging0" in second
    node.restore()
    assert rows(node) == "3145 rows" and any(f"later snapshot {theirs}" in warning for warning in node.warnings)


def test_an_entry_restores_another_backup_into_another_folder_and_saves_nothing(node):
    node.install()
    theirs = node.folder / "production"
    theirs.mkdir()
    (theirs / "rows").write_text("of production")
    node.backup.restic("backup", "--tag", "backup=shop,origin=a,swarm=production", str(theirs))
    node.install(restore_only=True, restore_from="shop")
    with pytest.raises(Failed, match="saved_as"):
        node.restore()
    node.install(restore_only=True, restore_from="shop", saved_as={str(node.data): str(theirs)})
    node.restore()
    assert rows(node) == "of production"
    assert "restore_only" in node.make(manual=True) and len(node.snapshots()) == 1
    with pytest.raises(Failed, match="creates none"):
        node.install(restore_only=True, repository=str(node.folder / "mistyped"))
    assert not (node.folder / "mistyped").exists()


def test_a_backup_does_not_prune_during_a_download(node, monkeypatch):
    node.install(**DUMP)
    first = node.save("x" * 10**6)
    monkeypatch.setattr(apply_programs.Programs, "patiently", lambda _self, act: act())
    # restic waits at a full pipe until the test removes the gate
    wrap_restic(node, 'dump*) $real "$@" | { dd bs=1 count=1; touch gate; while [ -e gate ]; do sleep 0.1; done; cat; }; exit;;')
    gate = node.folder / "gate"
    with ThreadPoolExecutor() as pool:
        restore = pool.submit(node.restore)
        while not gate.exists() and not restore.done():
            time.sleep(0.1)
        try:
            node.save("newer")
        finally:
            gate.unlink(missing_ok=True)
        restore.result()
    assert len(rows(node)) == 10**6 and first in node.snapshots()


@pytest.mark.parametrize(
    "cases",
    [
        "version|*--no-lock*) ;; *) echo unable to create lock in backend >&2; exit 1;;",
        "version|*--no-lock*) ;; *) echo repository is already locked exclusively >&2; exit 11;;",
        "stats*) echo '[0:00] 100.00%  1 / 1 snapshots';;",
    ],
    ids=["read-only repository", "lock of a lost node", "progress of restic 0.19.0"],
)
def test_a_restore_succeeds_despite(node, cases):
    node.install()
    node.save("saved")
    node.renew()
    wrap_restic(node, cases)
    node.restore()
    assert rows(node) == "saved"


def test_a_restore_leaves_the_labels_of_selinux_to_the_host(node):
    node.install()
    node.save("saved")
    wrap_restic(node, 'version) echo restic 0.18.1; exit;; restore*) echo "$*" >asked; exit 1;;')
    with pytest.raises(Failed):
        node.restore()
    assert "--exclude-xattr=security.selinux" in (node.folder / "asked").read_text()


def add_anonymous_database(node):
    (node.folder / "anonymous").mkdir()
    (node.folder / "anonymous/PG_VERSION").write_text("17")
    node.other_mounts = [{"Name": "a" * 64, "Source": str(node.folder / "anonymous"), "Destination": "/data/data", "RW": True}]
    node.start()


def test_the_dump_of_a_database_on_an_anonymous_volume_displaces_nothing_and_fails_its_drill(node):
    node.install(**DUMP)
    good = node.save("good")
    add_anonymous_database(node)
    assert "/data/data, on an anonymous volume" in site_warnings(node)
    assert [good, node.save("empty")] == node.snapshots() and "anonymous volume" in node.backup.status().warning
    for purpose in ("drill", "restore"):
        with pytest.raises(Failed, match="anonymous volume"):
            node.restore(good, purpose)


def test_a_volume_that_has_only_the_mount_point_of_the_database_is_not_saved(node):
    node.install()
    (node.data / "data").mkdir()
    add_anonymous_database(node)
    assert "anonymous volume" in node.make() and not node.snapshots()


@pytest.mark.parametrize(
    ("entry", "text"),
    [
        ({"folders": ["/nonesuch"]}, "/nonesuch does not exist"),
        (DUMP | {"restore_command": ["nonesuch"]}, "lacks the program of `restore_command`"),
        ({"folders": [], "database": "mariadb"}, "the server refuses root"),
    ],
)
def test_site_and_doctor_know_before_the_first_backup_that_it_will_fail(node, entry, text):
    program(node, "mariadb", "echo 'ERROR 1045 (28000): Access denied' >&2; exit 1")
    node.install(**entry)
    assert text in site_warnings(node) and text in node.state().obstacle


def test_ssh_gets_the_keys_of_the_entry_in_private_files(node):
    key = "-----BEGIN SAMPLE PRIVATE KEY-----\nsecret"
    script = 'echo "$*" >argv; for word; do case $word in *File=*) stat -Lc %a ${word#*=}; cat ${word#*=}; esac; done >files'
    program(node, "ssh", script)
    with pytest.raises(Failed, match="a valid ssh_key and ssh_known_hosts"):
        node.install(repository="sftp://me@store:23//srv", ssh_key=key, ssh_known_hosts="store ssh-ed25519 AAAA")
    assert (node.folder / "files").read_text() == f"600\n{key}\n600\nstore ssh-ed25519 AAAA\n"
    assert (node.folder / "argv").read_text().endswith(" -l me -p 23 store -s sftp\n")


def test_a_backup_now_never_reports_an_earlier_snapshot(node):
    node.install()
    node.save("earlier")
    program(node, "systemctl", "echo inactive")
    (attempt,) = node.call(back_up_now, backups=["db"])["attempts"]
    assert "has made no snapshot" in attempt["error"] and not attempt["snapshot"]
    node.stop()
    assert node.call(back_up_now, backups=["db"]) == {"attempts": []}


def test_keep_means_what_it_means_to_restic(node):
    node.install()
    for step in range(20):
        moment = datetime(2026, 1, 6, 12) - timedelta(minutes=20 * step**3.6)
        node.backup.restic("backup", "--tag=backup=db,origin=a", f"--time={moment:%Y-%m-%d %H:%M:%S}", str(node.data))
    snapshots = node.backup.snapshots()
    for keep in ({"last": 3, "daily": 7, "weekly": 4, "monthly": 6}, {"hourly": 3}, {"weekly": 3}, {"yearly": 2}, {"yearly": 9}):
        policy = [f"--keep-{period}={count}" for period, count in keep.items()]
        (group,) = json.loads(node.backup.restic("forget", "--dry-run", "--json", *policy))
        theirs = {snapshot["id"] for snapshot in group["remove"]}
        ours = {snapshot.id for snapshot in expired(snapshots, keep, Lineage("a"), "", time.time())}
        # an older restic does not keep the oldest snapshot
        assert theirs - {snapshots[0].id} <= ours <= theirs
