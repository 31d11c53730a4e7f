# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A snapshot has each SQLite database as it was at one moment. The writer, SQLite and restic are real."""

import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing, contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_sqlite, apply_state, apply_timer
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from fakes import sqlite_writer
from fakes.backup_node import BackupNode, restic_programs

pytestmark = pytest.mark.slow

CRASH = """
import os, sqlite3, sys
database = sqlite3.connect(sys.argv[1], isolation_level=None)
database.executescript(sys.argv[2])
os._exit(0)
"""
FILL = """CREATE TABLE pages (body);
WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 200) INSERT INTO pages SELECT zeroblob(2000) FROM n;"""


@pytest.fixture(params=restic_programs())
def node(request, tmp_path, tmp_path_factory, monkeypatch):
    node = BackupNode(tmp_path, monkeypatch, request.param, tmp_path_factory.getbasetemp() / "empty-repository")
    node.install()
    return node


@contextmanager
def writing(path, *pragmas):
    argv = [sys.executable, sqlite_writer.__file__, str(path), *pragmas]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as writer:
        assert writer.stdout.readline() == b"writing\n"
        yield
    assert writer.returncode == 0, "the backup has broken the writer"


def leave(path, script):
    """Run SQL in a program that does not close its database."""
    subprocess.run([sys.executable, "-c", CRASH, str(path), script], check=True)


def ask(path, *queries):
    with closing(sqlite3.connect(path)) as database:
        return [database.execute(query).fetchone()[0] for query in queries]


def judge(path):
    return ask(path, "PRAGMA integrity_check", "SELECT count(*) FROM pages")


def during_restic(monkeypatch, act):
    """Call `act` after the copies are made, and before restic reads."""
    call = apply_state.Backup.call_restic

    def call_later(backup, *words, **options):
        if words[0] == "backup":
            act()
        return call(backup, *words, **options)

    monkeypatch.setattr(apply_state.Backup, "call_restic", call_later)


@pytest.mark.parametrize("mode", ["delete", "persist", "wal"])
def test_a_busy_database_is_intact_after_its_restore(node, mode):
    path = node.data / "my $HOME [1]" / "wiki*.db"
    path.parent.mkdir()
    (node.data / "upload").write_bytes(bytes(4096))
    with writing(path, f"journal_mode = {mode}", "wal_autocheckpoint = 50"):
        os.chown(path, 999, 998)
        path.chmod(0o640)
        os.setxattr(path, "user.color", b"blue")
        assert node.make() is None
    assert judge(path) == ["ok", sqlite_writer.ROWS]
    path.with_name(f"{path.name}-wal").write_text("of the data that the restore replaces")
    node.restore()
    status = path.stat()
    assert (status.st_uid, status.st_gid, status.st_mode & 0o7777, os.getxattr(path, "user.color")) == (999, 998, 0o640, b"blue")
    assert list(path.parent.iterdir()) == [path] and (node.data / "upload").read_bytes() == bytes(4096)
    assert judge(path) == ["ok", sqlite_writer.ROWS]
    assert ask(path, "PRAGMA journal_mode") == ["wal" if mode == "wal" else "delete"]
    assert not (node.folder / "calls").exists(), "no task was paused"
    assert not Path(node.backup.folder, apply_sqlite.COPIES).exists() and path.name not in Path("/proc/self/mounts").read_text()


@pytest.mark.parametrize("mode", ["delete", "wal"])
def test_each_of_many_copies_is_intact(node, mode):
    path = node.data / "wiki.db"
    with writing(path, f"journal_mode = {mode}", "wal_autocheckpoint = 10", "journal_size_limit = 0", "cache_size = 5"):
        for _copy in range(int(os.environ.get("SQLITE_COPIES", "5"))):
            with apply_sqlite.copied_databases(node.backup.programs, [str(node.data)], str(node.folder / "copies")) as copies:
                assert not copies.refused
                assert judge(copies.made[str(path)]) == ["ok", sqlite_writer.ROWS]


@pytest.mark.parametrize(
    ("script", "log"),
    [(f"PRAGMA journal_mode = wal; {FILL}", "db-wal"), (f"{FILL} PRAGMA cache_size = 1; BEGIN; UPDATE pages SET body = 1", "db-journal")],
    ids=["wal", "journal"],
)
def test_the_log_of_a_crashed_program_is_applied_only_to_the_copy(node, script, log):
    leave(node.data / "db", script)
    before = {path.name: path.read_bytes() for path in node.data.iterdir()}
    assert before[log] and node.make() is None
    assert {path.name: path.read_bytes() for path in node.data.iterdir()} == before
    node.restore()
    assert os.listdir(node.data) == ["db"]
    assert ask(node.data / "db", "PRAGMA integrity_check", "SELECT sum(length(body)) FROM pages") == ["ok", 400000]


def test_a_busy_database_that_stays_locked_fails_the_backup_and_displaces_nothing(node, monkeypatch):
    good = node.save("good")
    monkeypatch.setattr(apply_sqlite, "LOCK_SECONDS", 0.1)
    with writing(node.data / "wiki.db", "locking_mode = EXCLUSIVE"):
        during_restic(monkeypatch, lambda: os.utime(node.data / "wiki.db", (1, 1)))
        error = node.make()
        assert "wiki.db' changed while restic read it" in error and "kept it locked" in error and "`pause: true`" in error
        assert good in node.snapshots() and node.state().error
        with pytest.raises(Failed, match=f"Set restore_volume_snapshot.*{good}"):
            node.restore()
        node.install(pause=True)
        assert node.make() is None


@pytest.mark.parametrize("is_busy", [False, True])
def test_a_database_without_room_for_a_copy_fails_the_backup_only_if_it_changes(node, monkeypatch, is_busy):
    path = node.data / "db"
    leave(path, FILL)
    content = path.read_bytes()
    with monkeypatch.context() as patch:
        # the copy would fit, but leave too little for Raft and restic
        patch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(total=700 * 10**6, free=100 * 10**6))
        during_restic(patch, lambda: is_busy and os.utime(path, (1, 1)))
        error = node.make()
    if is_busy:
        assert "are free" in error
    else:
        assert error is None
        node.restore()
        assert path.read_bytes() == content


@pytest.mark.parametrize("flaw", ["unused pages", "damage"])
def test_a_busy_database_with_a_flaw_is_saved_with_the_finding_of_sqlite(node, monkeypatch, flaw):
    path = node.data / "db"
    leave(path, FILL)
    content = path.read_bytes()
    if flaw == "damage":
        content = content[:20480] + b"\xff" * 4096 + content[24576:]
    else:
        # the header has the number of pages
        content = content[:28] + (len(content) // 4096 + 1).to_bytes(4) + content[32:] + bytes(4096)
    path.write_bytes(content)
    with monkeypatch.context() as patch:
        during_restic(patch, lambda: os.utime(path, (1, 1)))
        assert node.make() is None
    warning = node.backup.status().warning
    assert "SQLite reports" in warning and str(path) in warning and ("never used" in warning) == (flaw == "unused pages")
    node.restore()
    assert path.read_bytes() == content


def test_a_schema_that_only_its_program_understands_is_no_damage(node):
    with closing(sqlite3.connect(node.data / "db")) as database:
        database.create_collation("own", lambda _one, _other: 0)
        database.executescript("CREATE TABLE pages (title COLLATE own UNIQUE); INSERT INTO pages VALUES ('a')")
    with apply_sqlite.copied_databases(node.backup.programs, [str(node.data)], str(node.folder / "copies")) as copies:
        assert list(copies.made) == [str(node.data / "db")]


def test_a_database_that_is_replaced_during_the_backup_fails_it(node, monkeypatch):
    leave(node.data / "db", FILL)
    leave(node.folder / "new", FILL)
    move = ["nsenter", f"--mount=/proc/{os.getpid()}/ns/mnt", "mv", str(node.folder / "new"), str(node.data / "db")]
    during_restic(monkeypatch, lambda: subprocess.run(move, check=True))
    assert "was replaced while restic read it" in node.make()


def test_links_and_uploads_with_the_names_of_logs_are_saved_as_they_are(node):
    outside = node.folder / "outside"
    outside.mkdir()
    leave(outside / "db", "PRAGMA journal_mode = wal; CREATE TABLE secrets (value)")
    before = {path.name: path.read_bytes() for path in outside.iterdir()}
    leave(node.data / "db", FILL)
    (node.data / "db-wal").symlink_to(outside / "db-wal")
    (node.data / "db-journal").write_text("Dear diary")
    os.mkfifo(node.data / "db-shm")
    (node.data / "linked.db").symlink_to(outside / "db")
    (node.data / "folder").symlink_to(outside)
    assert node.make() is None
    node.restore()
    assert {path.name: path.read_bytes() for path in outside.iterdir()} == before
    assert {path.name for path in node.data.iterdir() if path.is_symlink()} == {"db-wal", "linked.db", "folder"}
    assert (node.data / "db-journal").read_text() == "Dear diary"
    assert ask(shutil.copy(node.data / "db", node.folder / "alone"), "SELECT group_concat(name) FROM sqlite_master") == ["pages"]
    with apply_sqlite.regular_file(str(node.data / "folder/db")) as through_a_link:
        assert through_a_link is None


def test_a_journal_cannot_make_the_backup_delete_a_file_of_the_host(node):
    """SQLite deletes the super-journal that the end of a journal names."""
    kept = node.folder / "kept"
    kept.write_text("a file of the host")
    leave(node.data / "db", f"{FILL} PRAGMA cache_size = 1; BEGIN; UPDATE pages SET body = 1")
    journal, name = node.data / "db-journal", os.fsencode(kept)
    content = journal.read_bytes()
    journal.write_bytes(content + bytes(4) + name + len(name).to_bytes(4) + sum(name).to_bytes(4) + content[:8])
    assert node.make() is None and kept.exists()


def test_an_earlier_snapshot_gets_its_wal_back(node):
    leave(node.data / "db", f"PRAGMA journal_mode = wal; {FILL}")
    node.backup.restic("backup", "--tag", "backup=db,origin=a3423622c09b463b,format_version=1", str(node.data))
    node.renew()
    node.restore()
    assert judge(node.data / "db") == ["ok", 200]


def test_the_copies_of_a_killed_backup_are_removed(node):
    left = Path(node.backup.folder, apply_sqlite.COPIES, "0")
    left.mkdir(parents=True)
    assert apply_timer.main("finish", "db") is None and not left.parent.exists()
