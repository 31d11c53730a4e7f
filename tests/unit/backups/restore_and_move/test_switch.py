# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A copy is identical, and a switch can be reverted at each point, also inside of a mount point."""

import itertools
import os
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_files, apply_state, apply_storage
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_programs import Programs
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_storage import Staging
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_move import (
    digest,
    pack_archive,
    unpack_archive,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.apply_switch import Switcher
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import DataNode, Switch

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="only root can set owners and trusted attributes")
ACL = bytes.fromhex("02000000 01000700ffffffff 0200070021000000 04000500ffffffff 10000700ffffffff 20000500ffffffff")


@pytest.fixture(params=["folder", "mount point"])
def folders(request, tmp_path, monkeypatch):
    folders = [tmp_path / "data", tmp_path / "logs"]
    for folder in folders:
        folder.mkdir(0o750)
        (folder / "rows").write_text("old")
        (folder / "earlier").write_text("old")
    points = list(map(str, folders)) if request.param == "mount point" else []
    for module in (apply_files, apply_storage):
        monkeypatch.setattr(module, "mount_points", lambda: points)
    monkeypatch.setattr(apply_state, "STATE", str(tmp_path / "state"))
    return folders


def switcher(*folders):
    """No container runs, and nothing is synced."""
    made = Switcher(Switch("db", "db", DataNode(), sources=tuple(map(str, folders))), 60)
    made.programs.run = lambda *_argv: ""
    return made


def stage(folders):
    for folder in folders:
        staging = Staging.of(str(folder))
        staging.create()
        for name in ("rows", "later"):
            Path(staging.work, name).write_text("new")
        os.rename(staging.work, staging.ready)


def seen(folders):
    return [(folder.stat().st_mode, {path.name: path.read_text() for path in folder.glob("[a-z]*")}) for folder in folders]


def test_a_copy_has_all_that_the_original_has_and_a_difference_is_found(tmp_path, folders):
    old, new, archive, programs = tmp_path / "old", folders[0], str(tmp_path / "archive"), Programs(60)
    (old / "sub").mkdir(parents=True)
    (old / ".meshwork-swarm/replaced-earlier").mkdir(parents=True)
    (old / "sub" / "-a\nb").write_text("rows")
    os.link(old / "sub" / "-a\nb", old / "hard")
    (old / "soft").symlink_to("/nonesuch")
    os.mkfifo(old / "pipe")
    os.chown(old, 999, 998)
    os.chown(old / "hard", 999, 998)
    (old / "hard").chmod(0o4750)
    os.setxattr(old / "hard", "user.a", b"\0b")
    os.setxattr(old / "hard", "system.posix_acl_access", ACL)
    os.setxattr(old / "sub", "system.posix_acl_default", ACL)
    origin = apply_files.ensure_origin(str(old))
    expected = pack_archive(programs, str(old), archive)
    unpack_archive(programs, archive, str(new), expected)
    (kept,) = switcher(new).forward()
    copy = (new / "hard").stat()
    assert (copy.st_uid, copy.st_gid, copy.st_mode, copy.st_nlink) == (999, 998, (old / "hard").stat().st_mode, 2)
    assert (os.getxattr(new / "hard", "user.a"), apply_files.ensure_origin(str(new))) == (b"\0b", origin)
    assert Path(kept, "earlier").read_text() == "old" and not (new / ".meshwork-swarm/replaced-earlier").exists()
    os.removexattr(old / "hard", "user.a")
    with pytest.raises(Failed, match="differs from the original"):
        unpack_archive(programs, archive, str(new), digest(str(old)))
    with pytest.raises(Failed, match="is gone"):
        switcher(new).forward()
    assert digest(str(new)) == expected


def test_the_way_back_keeps_what_clients_have_written(folders):
    before = seen(folders)
    stage(folders)
    switcher(*folders).forward()
    (folders[0] / "written").write_text("by a client")
    kept = switcher(*folders).back()
    assert seen(folders) == before and Path(kept[0], "written").exists()
    assert switcher(*folders).back() == [] and seen(folders) == before


def test_data_that_was_never_validated_is_not_the_data_of_a_rollback(folders):
    before = seen(folders)
    for _run in range(2):
        switcher(*folders).settle()
        stage(folders)
        switcher(*folders).forward()
    switcher(*folders).back()
    assert seen(folders) == before


def test_the_next_run_takes_back_a_switch_that_has_ended_at_any_rename(folders, monkeypatch):
    before = seen(folders)
    rename = os.rename
    for allowed in itertools.count():
        stage(folders)
        budget = iter(range(allowed))
        with monkeypatch.context() as patch:
            patch.setattr(os, "rename", lambda old, new, budget=budget: (next(budget), rename(old, new)))
            try:
                switcher(*folders).forward()
                break
            except StopIteration:
                pass
        switcher(*folders).settle()
        assert seen(folders) == before, allowed
    switcher(*folders).settle()
    assert allowed >= 4 and [files for _mode, files in seen(folders)] == [{"rows": "new", "later": "new"}] * 2
