# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backups of volumes. The program of the timers runs against restic, on folders, with a script in place of the docker CLI."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.meshwork.swarm.plugins.module_utils._core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._core.formats import VERSIONS
from ansible_collections.meshwork.swarm.plugins.module_utils._core.private import hide
from ansible_collections.meshwork.swarm.plugins.module_utils._evidence.read_backups import read_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups import apply, apply_backup
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups.model import FORMAT, parse_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_backups.plan import Timers, plan_backups
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer import apply_files, apply_node
from ansible_collections.meshwork.swarm.plugins.module_utils._volume_transfer.snapshots import choose
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks_backups import backup_states

ENTRY = {"name": "db", "service": "db", "folders": ["/srv/db"], "repository": "rest:http://me:letmein@store/", "password": "hunter22"}
AS_ROOT = pytest.mark.skipif(os.geteuid() != 0, reason="only root can set owners and trusted attributes")
DOCKER = """#!/bin/sh
cd "$(dirname "$0")"
case "$*" in
  *status=paused*) cat paused 2>/dev/null || true;;
  ps*) cat running;;
  inspect*) echo '[{"Id": "c1", "Name": "/db.1", "State": {"Paused": false}, "Mounts": [], "Config": {}}]';;
  pause*) echo c1 >paused; echo pause >>calls;;
  unpause*) rm paused; echo unpause >>calls;;
  "exec -i"*) shift 3; "$@";;
  exec*) shift 2; "$@";;
esac
"""


def parsed(**changes):
    return parse_backups(ArgumentSpecValidator(apply.options()).validate({"backups": [ENTRY | changes]}).validated_parameters["backups"])


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"name": "../x"}, ".name: '../x' is not valid"),
        ({"volumes": ["-f"]}, ".volumes: '-f' is not valid"),
        ({"password": None}, "the option password is missing"),
        ({"folders": []}, "Set either volumes and folders, or command"),
        ({"folders": ["/"]}, "Use an absolute path below /"),
        ({"folders": [], "command": ["dump"]}, "restore_command reads the output"),
        ({"service": None, "pause": True}, "Set service"),
        ({"repository": "backups"}, "this is no repository"),
        ({"env": {"RESTIC_PASSWORD_FILE": "/x"}}, ".env: a name is not valid"),
        ({"schedule": "daily\nUnit=other.service"}, ".schedule:"),
        ({"keep": {"daily": 0}}, "one must be above 0"),
    ],
)
def test_a_mistake_has_one_message(changes, message):
    with pytest.raises(SwarmError) as error:
        parsed(**changes)
    assert message in str(error.value) and len(str(error.value).splitlines()) == 1


@pytest.mark.parametrize(("repository", "warned"), [("/srv/restic", True), ("/mnt/nas/restic", False), ("sftp:store:/srv/restic", False)])
def test_the_plan_warns_about_a_repository_on_the_disk_of_the_host(repository, warned):
    plan = plan_backups(parsed(repository=repository), Timers({}, filesystems={"/": "ext4", "/mnt/nas": "nfs4"}))
    assert ["other nodes cannot restore from it" in text for text in plan.warnings] == [True] * warned


def test_the_plan_creates_updates_and_removes_and_shows_no_credentials():
    first = plan_backups(parsed(), Timers({}, restic=False))
    assert [step.action for step in first.steps] == ["install", "create"]
    assert not plan_backups(parsed(), first.after).steps
    second = plan_backups(parsed(password="other-one"), first.after)
    assert [step.action for step in second.steps] == ["update"]
    before, after = (apply.BackupsWork.show(None, state) for state in (second.before, second.after))
    shown = repr([hide(after, before), second, [step.shown() for step in second.steps]])
    assert "(hidden, changed)" in shown and not any(secret in shown for secret in ("hunter22", "other-one", "letmein"))
    removal = plan_backups(parsed(state="absent"), first.after)
    assert [step.action for step in removal.steps] == ["remove"] and not plan_backups(parsed(state="absent"), removal.after).steps
    assert "backup db: its timer runs" in plan_backups(parsed(name="other"), first.after).warnings[0]


def test_the_program_runs_alone_and_knows_its_format():
    done = subprocess.run([sys.executable, "-IS", apply_backup.__file__, "make", "nonesuch"], capture_output=True, text=True, check=False)
    assert (done.returncode, "has no settings" in done.stderr) == (1, True)
    assert VERSIONS[FORMAT] == apply_backup.FORMAT_VERSION


class Node:
    """A host with one backup of the folder `data`."""

    def __init__(self, folder):
        self.folder, self.data = folder, folder / "da[t]a"
        self.data.mkdir()
        (folder / "docker").write_text(DOCKER)
        (folder / "docker").chmod(0o755)
        (folder / "running").write_text("c1")

    def install(self, **changes):
        entry = {"folders": [str(self.data)], "repository": str(self.folder / "repository"), "keep": {"last": 1}, **changes}
        self.backup = apply_backup.Backup(parsed(**entry)[0].values)
        apply.open_repository(self.backup)
        apply_backup.save(f"{apply_backup.SETTINGS}/db.json", json.dumps(self.backup.settings))

    def make(self):
        return apply_backup.main("make", "db"), apply_backup.main("finish", "db")

    def snapshots(self):
        return [each["short_id"] for each in json.loads(self.backup.restic("snapshots", "--json"))]

    def step(self, step, **options):
        params = ArgumentSpecValidator(apply_node.options()).validate({"step": step, "backup": "db", **options}).validated_parameters
        work = apply_node.NodeWork(SimpleNamespace(params=params))
        work.apply(None)
        return work.apply_results()


@pytest.fixture
def node(tmp_path, monkeypatch):
    if os.geteuid() != 0 or not shutil.which("restic") or not shutil.which("systemd-analyze"):
        pytest.skip("needs root, restic and systemd-analyze")
    for name in ("SETTINGS", "STATE", "CACHE"):
        monkeypatch.setattr(apply_backup, name, str(tmp_path / name))
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    return Node(tmp_path)


def test_new_data_never_displaces_the_snapshots_of_the_old(node):
    node.install(pause=True)
    (node.data / "rows").write_text("good")
    assert node.make() == node.make() == (None, None)
    assert (node.folder / "calls").read_text().split() == ["pause", "unpause"] * 2
    (good,) = node.snapshots()
    shutil.rmtree(node.data)
    node.data.mkdir()
    assert "is empty, so no snapshot was made" in node.make()[0]
    assert backup_states({"n1": {"backups": read_backups(0, ["db"])}})[0]["failed"]
    (node.data / "rows").write_text("none")
    assert node.make() == (None, None)
    assert good in node.snapshots()
    with pytest.raises(SwarmError, match=f"of different data.*{good}"):
        node.step("find")
    found = node.step("find", snapshot=good)
    node.step("download", snapshot=good, data=found["data"])
    (kept,) = node.step("swap", snapshot=good, data=found["data"])["kept"]
    assert [(folder / "rows").read_text() for folder in (node.data, Path(kept))] == ["good", "none"]
    assert node.make() == (None, None)
    assert good not in node.snapshots(), "the restored data continues its snapshots"


def test_a_command_that_fails_leaves_no_snapshot_and_a_restore_keeps_the_current_output(node):
    table = node.folder / "table"
    node.install(folders=[], command=["sh", "-c", f"echo head; cat {table}"], restore_command=["sh", "-c", f"tail -n +2 >{table}"])
    assert "No such file" in node.make()[0] and node.snapshots() == []
    table.write_text("old")
    assert node.make() == (None, None)
    table.write_text("new")
    node.step("download")
    (kept,) = node.step("load")["kept"]
    assert (table.read_text(), Path(kept).read_text()) == ("old", "head\nnew")
    with pytest.raises(apply_backup.Failed, match="wrong password") as error:
        node.install(password="mistyped")
    assert "mistyped" not in str(error.value)


def test_a_restore_of_the_output_changes_the_origins_only_of_new_folders(node, monkeypatch):
    folders = [node.data, node.folder / "uploads"]
    folders[1].mkdir()
    monkeypatch.setattr(apply_backup, "mounted", lambda _task: list(map(str, folders)))
    node.install(folders=[], command=["echo", "rows"], restore_command=["cat"])
    assert node.make() == (None, None)
    before = [apply_backup.origin_of(str(each)) for each in folders]
    origin = node.backup.origin(folders)
    node.step("download")
    node.step("load")
    assert [apply_backup.origin_of(str(each)) for each in folders] == before
    os.removexattr(node.data, apply_backup.ORIGIN)
    node.step("load")
    assert node.backup.origin(folders) == origin


def test_a_killed_backup_ends_its_pause_and_a_node_without_a_task_does_nothing(node):
    node.backup = apply_backup.Backup(parsed()[0].values)
    (node.folder / "paused").write_text("c1")
    node.backup.record(running=True, paused=["c1"])
    node.backup.finish("signal")
    assert not (node.folder / "paused").exists() and node.backup.status()["error"] == "it was interrupted (signal)"
    (node.folder / "running").write_text("")
    before = node.backup.status()
    node.backup.make()
    assert node.backup.status() == before


def snapshot(day, origin, host):
    return {"id": f"{day}" * 64, "time": f"2026-12-0{day}T03:00:00.123456789Z", "hostname": host, "paths": [], "tags": [f"origin={origin}"]}


@pytest.mark.parametrize(
    ("history", "latest"),
    [
        ([(1, "a", "n1"), (2, "a", "n2")], "2"),
        ([(1, "a", "n1"), (2, "b", "n3")], None),
        ([(1, "a", "n1"), (2, "b", "n3"), (3, "a", "n3")], "3"),
        ([(1, "a", "n1"), (2, "b", "n3"), (3, "a", "n1")], None),
    ],
)
def test_the_latest_snapshot_is_taken_only_if_it_is_of_the_right_data(history, latest):
    documents = [snapshot(*each) for each in history]
    if latest:
        assert choose(documents, "latest", "db", "n3").id[0] == latest
    else:
        with pytest.raises(SwarmError, match="Set restore_volume_snapshot"):
            choose(documents, "latest", "db", "n3")


def status(has_data=False, success=None, overdue=True, error="", attempt=None):
    entry = {"name": "db", "service": "db", "age": None, "snapshot": "", "has_data": has_data, "last_success": success}
    return {"backups": [entry | {"overdue": overdue, "error": error, "last_attempt": attempt or success}]}


@pytest.mark.parametrize(
    ("hosts", "expected"),
    [
        ([status(True, 5, False), status()], [("0", False, False)]),
        ([status(False, 5, False), status(True)], [("1", False, False)]),
        ([status(False, 5, True), status(False, None, False)], [("", False, True)]),
        ([status(False, 3, True, "old", 4), status(True, 5, False)], [("1", False, False)]),
        ([status(False, 5, False), status(True, None, True, "full", 6)], [("1", True, False)]),
        ([status(True, 5, False), status(True, 1, True)], [("0", False, False), ("1", False, True)]),
    ],
    ids=["one node", "moved", "runs nowhere", "old error", "fails after a move", "data on each node"],
)
def test_the_state_of_a_backup_follows_from_all_hosts(hosts, expected):
    states = backup_states({str(index): each for index, each in enumerate(hosts)})
    assert [(each["host"], each["failed"], each["overdue"]) for each in states] == expected


ACL = bytes.fromhex("02000000 01000700ffffffff 0200070021000000 04000500ffffffff 10000700ffffffff 20000500ffffffff")


@AS_ROOT
def test_a_copy_has_all_that_the_original_has_and_a_difference_is_found(tmp_path, monkeypatch):
    old, new, archive, programs = tmp_path / "old", tmp_path / "new", str(tmp_path / "archive"), apply_backup.Programs(60)
    (old / "sub").mkdir(parents=True)
    (old / "sub" / "-a\nb").write_text("rows")
    os.link(old / "sub" / "-a\nb", old / "hard")
    (old / "soft").symlink_to("/nonesuch")
    os.mkfifo(old / "pipe")
    os.chown(old / "hard", 999, 998)
    (old / "hard").chmod(0o4750)
    os.setxattr(old / "hard", "user.a", b"\0b")
    os.setxattr(old / "hard", "system.posix_acl_access", ACL)
    os.setxattr(old / "sub", "system.posix_acl_default", ACL)
    origin = apply_backup.origin_of(str(old))
    new.mkdir()
    (new / "earlier").write_text("kept")
    digest = apply_files.pack(programs, str(old), archive)
    apply_files.unpack(programs, archive, str(new), digest)
    (kept,) = apply_files.swap(programs, [str(new)])
    found = (new / "hard").stat()
    assert (found.st_uid, found.st_gid, found.st_mode, found.st_nlink) == (999, 998, (old / "hard").stat().st_mode, 2)
    assert (os.getxattr(new / "hard", "user.a"), apply_backup.origin_of(str(new))) == (b"\0b", origin)
    assert Path(kept, "earlier").read_text() == "kept"
    os.removexattr(old / "hard", "user.a")
    with pytest.raises(apply_backup.Failed, match="differs from the original"):
        apply_files.unpack(programs, archive, str(new), apply_files.digest(str(old)))
    monkeypatch.setattr(apply_files, "stamp", lambda: "later")
    with pytest.raises(FileNotFoundError):
        apply_files.swap(programs, [str(new)])
    assert apply_files.digest(str(new)) == digest
