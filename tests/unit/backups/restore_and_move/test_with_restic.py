# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups, restores and drills on one node, with each restic that this machine has."""

import errno
import os
import shutil
import subprocess
import time
import tracemalloc
from dataclasses import asdict
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_files, apply_state, apply_timer
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.mounts import Mount
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move import apply_restore
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_switch import Journal
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import DataNode, Location, RestoreRequest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import waiting
from fakes.backup_node import HERE, BackupNode, restic_programs

pytestmark = pytest.mark.slow

DUMP = {"folders": [], "command": ["cat", "rows"], "restore_command": ["sh", "-c", "cat >rows"]}


@pytest.fixture(params=restic_programs())
def node(request, tmp_path, tmp_path_factory, monkeypatch):
    return BackupNode(tmp_path, monkeypatch, request.param, tmp_path_factory.getbasetemp() / "empty-repository")


def contents(folder):
    return {path.name: path.read_text() for path in folder.iterdir()}


def beside(node):
    """The folders that a run has left beside the data."""
    return [path for path in node.folder.iterdir() if path.name.startswith(f"{node.data.name}.")]


def test_new_data_never_displaces_the_snapshots_of_the_old(node):
    node.install(pause=True)
    node.save("first")
    good = node.save("good")
    assert (node.folder / "calls").read_text().split() == ["pause", "unpause"] * 2
    assert node.snapshots() == [good] and not node.state().unrestored
    node.renew()
    assert "is empty, so no snapshot was made" in node.make() and node.state().error
    node.save("none")
    assert good in node.snapshots() and good in node.state().unrestored
    with pytest.raises(Failed, match=f"of different data.*{good}"):
        node.restore()
    node.restore(good)
    assert [contents(folder) for folder in (node.data, *beside(node))] == [{"rows": "good"}, {"rows": "none"}]
    assert not node.state().unrestored


def test_the_return_to_an_earlier_snapshot_says_that_the_later_one_is_still_the_default(node):
    node.install(keep={"last": 3})
    good, damaged = node.save("good"), node.save("damaged")
    node.restore(good)
    assert [warning for warning in node.warnings if f"takes snapshot {damaged}" in warning and "backup_volume_backup=db" in warning]
    node.make(manual=True)
    node.warnings.clear()
    node.restore()
    assert contents(node.data) == {"rows": "good"} and not any("takes snapshot" in warning for warning in node.warnings)


def test_manual_backups_after_an_accident_displace_nothing(node):
    node.install(keep={"daily": 7})
    node.save("first")
    made = [node.save("night"), node.save("noon", manual=True), node.save("evening", manual=True), node.save("x", manual=True)]
    assert node.snapshots()[-4:] == made


def test_an_old_node_that_still_runs_displaces_nothing_and_is_not_the_latest(node):
    node.install()
    node.save("before")
    node.restore()
    restored = node.save("after the restore")
    os.removexattr(node.data, apply_files.GENERATION)
    node.save("of the old node")
    assert restored in node.snapshots()
    with pytest.raises(Failed, match=f"not of the restored data.*{restored}"):
        node.restore()


def test_without_attributes_snapshots_are_forgotten_only_with_consent(node, monkeypatch):
    def unsupported(*_arguments):
        raise OSError(errno.ENOTSUP, "not supported")

    monkeypatch.setattr(os, "setxattr", unsupported)
    monkeypatch.setattr(os, "getxattr", unsupported)
    node.install()
    assert [node.save("good"), node.save("new")] == node.snapshots()
    assert "forget_without_origin" in node.state().warning and not node.state().unrestored
    node.install(forget_without_origin=True)
    assert [node.save("newer")] == node.snapshots() and not node.state().warning


def test_a_backup_says_that_it_has_saved_nothing(node, capsys):
    node.install()
    node.stop()
    assert "nothing was saved, because no task of service db" in node.make(manual=True)
    assert node.make() is None and "nothing was saved" in capsys.readouterr().out
    assert not node.state().error


def test_a_timer_that_fires_at_boot_waits_for_the_task(node, monkeypatch):
    node.install()
    (node.data / "rows").write_text("rows")
    node.stop()
    with node.backup.recording() as status:
        status.next_run = time.time() - 3600
    monkeypatch.setattr(apply_timer, "uptime", lambda: 10)
    monkeypatch.setattr(waiting, "time", SimpleNamespace(sleep=lambda _seconds: node.start()))
    assert apply_timer.main("make", "db") is None and len(node.snapshots()) == 1


def test_a_killed_backup_ends_its_pause(node, monkeypatch):
    node.install()
    (node.folder / "paused").write_text("task")
    with node.backup.recording() as status:
        status.running, status.paused = True, ("task",)
    monkeypatch.setenv("SERVICE_RESULT", "signal")
    apply_timer.main("finish", "db")
    assert not (node.folder / "paused").exists() and node.state().error == "it was interrupted (signal)"


def test_a_wrong_password_is_not_shown(node):
    with pytest.raises(Failed, match="wrong password") as error:
        node.install(password="mistyped")
    assert "mistyped" not in str(error.value)


def test_a_volume_that_the_service_does_not_mount_is_reported(node):
    node.add_volume("uploads", Mountpoint=str(node.folder / "volumes"))
    node.install(folders=[], volumes=["uploads"])
    assert node.make() is None and "volume uploads, which service db does not mount" in node.state().warning


def test_an_empty_mountpoint_of_a_plugin_is_not_the_current_folder(node):
    node.add_volume("uploads", Driver="rexray", Mountpoint="")
    node.install(folders=[], volumes=["uploads"])
    assert "rexray does not show the files of volume uploads" in node.make() and not node.snapshots()


def test_a_command_that_fails_and_a_cut_dump_leave_no_snapshot(node):
    node.install(**DUMP)
    assert "No such file" in node.make()
    (node.folder / "pg_dumpall").write_text("#!/bin/sh\necho 'COPY notes FROM stdin;'")
    (node.folder / "pg_dumpall").chmod(0o755)
    node.install(folders=[], database="postgres")
    assert "the dump of postgres is incomplete" in node.make() and not node.snapshots()


def test_the_command_of_a_user_keeps_what_its_dump_does_not_have(node):
    node.install(**DUMP)
    node.save("old")
    origin = os.getxattr(node.data, apply_files.ORIGIN)
    (node.data / "rows").write_text("newer")
    (node.data / "other").write_text("database")
    node.restore()
    assert contents(node.data) == {"rows": "old", "other": "database"}
    assert os.getxattr(node.data, apply_files.ORIGIN) == origin
    assert [path.read_text() for path in node.folder.glob("STATE/db/output.replaced-*")] == ["newer"]


def test_a_crashed_database_is_restored_in_place(node):
    node.install(**DUMP)
    node.save("old")
    origin = os.getxattr(node.data, apply_files.ORIGIN)
    node.renew()
    (node.data / "checkpoint").write_text("damaged")
    node.stop()
    node.restore()
    assert [contents(folder) for folder in (node.data, *beside(node))] == [{"rows": "old"}, {"checkpoint": "damaged"}]
    assert os.getxattr(node.data, apply_files.ORIGIN) == origin


def test_a_load_that_fails_changes_nothing(node):
    node.install(**DUMP | {"restore_command": ["sh", "-c", "echo half >rows; echo no such role >&2; exit 3"]})
    node.save("good")
    with pytest.raises(Failed, match=r"does not load \(status 3\): no such role"):
        node.restore()
    assert contents(node.data) == {"rows": "good"} and not beside(node)


def test_a_drill_judges_the_restored_data_and_changes_nothing(node):
    node.install(**DUMP, test_command=["grep", "-q", "saved", "rows"])
    node.save("saved")
    (node.data / "rows").write_text("live")
    with pytest.raises(Failed, match="the test command has failed with status 1"):
        node.restore(purpose="drill", params={"test_command": ["grep", "-q", "live", "rows"]})
    assert node.state().test_error and not node.state().last_proof
    node.restore(purpose="drill")
    assert node.state().last_proof and not node.state().test_error
    assert contents(node.data) == {"rows": "live"} and not beside(node)


def test_the_scheduled_drill_finds_a_damaged_repository(node):
    node.install(test_schedule="weekly", test_read_percent=100)
    node.save(os.urandom(50000).hex())
    assert apply_timer.main("drill", "db") is apply_timer.main("finish-drill", "db") is None
    assert node.state().last_proof and not beside(node)
    pack = max(node.repository.glob("data/*/*"), key=lambda path: path.stat().st_size)
    pack.write_bytes(bytes(pack.stat().st_size))
    assert "`restic check` failed" in apply_timer.main("drill", "db") and node.state().repository_error


def test_site_restores_only_onto_a_node_without_data(node):
    node.install()
    node.save("saved")
    (node.data / "rows").write_text("newer")
    assert "is not restored over it" in node.restore(keeps_data=True)[0] and contents(node.data) == {"rows": "newer"}
    node.renew()
    node.restore(keeps_data=True)
    assert contents(node.data) == {"rows": "saved"} and not beside(node)


def awaiting(*mounts):
    """The location of a service that site has created for a restore."""
    local = tuple(mount.source for mount in mounts)
    return asdict(
        Location("db", HERE, DataNode(), exists=True, is_movable=True, moves=True, awaits_restore=True, mounts=mounts, local=local)
    )


def first_plan(node, location):
    return node.call(apply_restore.make_plan, request=asdict(RestoreRequest("db", "restore", "latest", keeps_data=True)), location=location)


def test_site_pins_a_service_to_the_data_that_an_interrupted_run_has_restored(node):
    node.install()
    node.save("restored")
    node.stop()
    result = first_plan(node, awaiting(Mount(str(node.data), "/data")))
    assert "plan" not in result and result["pin"]["pins"] and result["pin"]["target"]["id"] == HERE.id


@pytest.mark.parametrize(("target", "is_restored"), [("/var/log/postgresql", True), ("/wal", False)])
def test_old_logs_do_not_keep_site_from_restoring_a_dump(node, target, is_restored):
    other = node.folder / "other"
    other.mkdir()
    (other / "old").write_text("old")
    node.install(**DUMP | {"restore_command": ["sh", "-c", f"cat >rows; touch {other}.meshwork-new/ready/new"]})
    node.save("saved")
    node.stop()
    node.renew()
    node.restore(keeps_data=True, params={"location": awaiting(Mount(str(node.data), "/data"), Mount(str(other), target))})
    assert contents(node.data) == ({"rows": "saved"} if is_restored else {}) and contents(other) == {"old": "old"}
    assert any("starts without the dump" in warning for warning in node.warnings) != is_restored


def test_a_volume_that_binds_a_folder_is_found_on_a_node_that_lacks_it(node):
    plain = node.folder / "docker-root/volumes/plain/_data"
    plain.mkdir(parents=True)
    node.add_volume("plain", Mountpoint=str(plain))
    node.add_volume("uploads", Options={"type": "none", "o": "bind", "device": str(node.data)})
    node.install(folders=[], volumes=["plain", "uploads"])
    node.save("saved")
    node.stop()
    for name in ("plain", "uploads"):
        (node.folder / "volumes" / name).unlink()
    plan = first_plan(node, awaiting(Mount("plain", "/plain"), Mount("uploads", "/data", has_options=True)))["plan"]
    assert {part["source"]: part["stored"] for part in plan["job"]["parts"]} == {"plain": str(plain), "uploads": str(node.data)}


def test_a_restore_needs_room_for_the_files_of_all_folders(node, monkeypatch):
    second = node.folder / "second"
    second.mkdir()
    (second / "blob").write_bytes(bytes(10**6))
    node.install(folders=[str(node.data), str(second)])
    node.save("x" * 10**6)
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(total=0, free=1500000))
    with pytest.raises(Failed, match=r"needs at least 2.0 MB in .* 1.5 MB are free"):
        node.restore()


@pytest.mark.parametrize("is_dump", [False, True], ids=["files", "dump"])
def test_a_snapshot_as_release_1_3_0_has_made_it_is_restored(node, is_dump):
    node.install(**(DUMP if is_dump else {}))
    saved = node.folder / "STATE/db/output" if is_dump else node.data / "rows"
    saved.write_text("of 1.3.0")
    tags = "backup=db,origin=a3423622c09b463b,format_version=1"
    node.backup.restic("backup", "--quiet", "--json", "--tag", tags, "--", str(saved if is_dump else node.data))
    (node.data / "rows").write_text("later")
    node.restore()
    assert contents(node.data) == {"rows": "of 1.3.0"}


@pytest.mark.parametrize("entry", [{}, DUMP], ids=["files", "dump"])
def test_a_restore_holds_no_data_in_memory(node, entry):
    """RESTORE_MEGABYTES=2000 and -s give the figures of the manual."""
    size = int(os.environ.get("RESTORE_MEGABYTES", "20")) * 10**6
    node.install(**entry)
    with (node.data / "rows").open("wb") as file:
        file.truncate(size)
    assert node.make() is None
    node.renew()
    tracemalloc.start()
    node.restore()
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    print(f"{size} bytes restored with a peak of {peak} bytes")
    assert (node.data / "rows").stat().st_size == size and peak < 4 * 10**6


@pytest.mark.parametrize(("version", "empty", "rules"), [("17", False, "reject"), ("16", False, "default"), ("17", True, "default")])
def test_postgresql_keeps_its_access_rules(node, version, empty, rules):
    initdb = "mkdir pg; printf 17 >pg/PG_VERSION; printf default | tee pg/pg_hba.conf pg/postgresql.auto.conf"
    node.install(**DUMP | {"restore_command": ["sh", "-c", initdb]})
    node.save("rows")
    (node.data / "pg").mkdir()
    (node.data / "pg/PG_VERSION").write_text(version)
    (node.data / "pg/pg_hba.conf").write_text("reject")
    node.stop()
    node.restore(empty=empty)
    assert (node.data / "pg/pg_hba.conf").read_text() == rules


@pytest.mark.parametrize("is_upgrade", [False, True])
def test_the_settings_of_a_new_server_do_not_count_as_kept(node, is_upgrade):
    initdb = "mkdir -p pg; printf 18 >pg/PG_VERSION; date +%N >pg/postgresql.auto.conf"
    node.install(**DUMP | {"restore_command": ["sh", "-c", initdb]})
    node.save("rows")
    if is_upgrade:
        node.renew()
    subprocess.run(["sh", "-c", initdb], cwd=node.data, check=True)
    node.stop()
    node.restore()
    assert ("PostgreSQL keeps its settings and its pg_hba.conf." in node.proof_lines) != is_upgrade


def test_after_half_a_switch_the_next_restore_still_keeps_the_other_data(node):
    node.install(**DUMP)
    node.save("old")
    (node.data / "other").write_text("database")
    node.stop()
    node.data.rename(f"{node.data}.replaced-20261228T164653Z")
    apply_state.store(f"{apply_state.STATE}/db.switch.json", Journal((str(node.data),), "20261228T164653Z"))
    node.restore(is_stopped=True)
    assert contents(node.data) == {"rows": "old", "other": "database"}


def test_a_cut_dump_of_an_earlier_command_is_not_loaded(node):
    node.install(**DUMP)
    node.save("COPY notes FROM stdin;")
    node.install(folders=[], database="postgres")
    with pytest.raises(Failed, match="is incomplete"):
        node.restore()


def test_the_end_of_a_backup_leaves_the_pause_of_a_restore(node):
    node.install()
    with apply_state.alone(node.backup.programs, "db"), node.backup.pausing(node.backup.tasks()):
        assert apply_timer.main("finish", "db") is None and (node.folder / "paused").exists()
