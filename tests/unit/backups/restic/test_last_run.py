# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`site` fails for a backup whose last run has failed."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_timer
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from fakes.backup_node import BackupNode, restic_programs

pytestmark = pytest.mark.slow


@pytest.fixture
def node(tmp_path, tmp_path_factory, monkeypatch):
    return BackupNode(tmp_path, monkeypatch, restic_programs()[0], tmp_path_factory.getbasetemp() / "empty-repository")


def faults(node, is_installed=True):
    settings = node.backup.settings
    found, _warnings = apply.judge_health([apply.RequestedBackup(settings, True, "")], {"db": settings} if is_installed else {})
    return [str(fault) for fault in found]


def test_a_failed_run_is_a_fault_until_a_snapshot_is_made(node):
    node.install(folders=[], command=["cat", "rows"], restore_command=["tee", "rows"])
    assert faults(node) == []
    assert apply_timer.main("make", "db")
    (fault,) = faults(node)
    assert "backup db: its last run has failed" in fault and "-e backup_volume_backup=db" in fault
    (node.data / "rows").write_text("3 rows")
    assert apply_timer.main("make", "db") is None
    assert faults(node) == []


def test_a_failed_run_blocks_neither_a_preview_nor_the_run_that_changes_the_entry(node):
    node.install(folders=[], command=["cat", "rows"], restore_command=["tee", "rows"])
    assert apply_timer.main("make", "db")
    settings = node.backup.settings
    found, (warning,) = apply.judge_health([apply.RequestedBackup(settings, True, "")], {"db": settings}, is_preview=True)
    assert found == [] and "backup db: its last run has failed" in warning
    assert faults(node, is_installed=False) == []
    node.install(folders=[], command=["cat", "other"], restore_command=["tee", "other"])
    assert faults(node) == []
    assert apply_timer.main("make", "db")
    assert len(faults(node)) == 1


def test_a_new_backup_of_an_empty_folder_is_no_fault(node):
    node.install()
    assert "is empty" in apply_timer.main("make", "db")
    assert faults(node) == []


def test_a_folder_that_has_become_empty_is_a_fault(node):
    node.install()
    node.save("3 rows")
    (node.data / "rows").unlink()
    assert apply_timer.main("make", "db")
    assert ["is empty" in fault for fault in faults(node)] == [True]
    node.stop()
    assert faults(node) == []
