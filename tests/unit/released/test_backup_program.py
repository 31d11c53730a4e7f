# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backup program of 1.5.0 is replaced on a host while its timers fire, and while a backup runs."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules.model import LAUNCHER
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import WriteFile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system import program_copy
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from fakes.backup_node import BackupNode, restic_programs

ROOT = Path(__file__).resolve().parents[3]
FLAT_PROGRAM = "0ec0ab07:plugins/module_utils/_backup_program"
FLAT_LAUNCHER = """\
# Managed by meshwork.swarm
import os
import sys

sys.dont_write_bytecode = True
sys.path.append(os.path.dirname(__file__))
from meshwork_backup.apply_timer import main

raise SystemExit(main(*sys.argv[1:]))
"""
# Runs the launcher with the folders of the test. It stops after it has read the launcher, and after the imports.
TIMER = """\
import sys

__file__, folder = sys.argv.pop(1), sys.argv.pop(1)
imports, call = open(__file__).read().rstrip().rsplit("\\n", 1)
input("read\\n")
exec(imports)
package = main.__module__.rpartition(".")[0]
for name in ("SETTINGS", "STATE", "CACHE"):
    setattr(sys.modules[f"{package}.apply_state"], name, f"{folder}/{name}")
sys.modules[f"{package}.apply_backup"]._TRANSIENT = ()
input("imported\\n")
exec(call)
"""


class Timer:
    """A start of the launcher, by a Python without Ansible and the Docker SDK."""

    def __init__(self, folder, action):
        argv = [sys.executable, "-IS", "-c", TIMER, apply.PROGRAM, str(folder), action, "db"]
        self.process = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        assert self.process.stdout.readline() == "read\n"

    def load(self):
        self.process.stdin.write("\n")
        self.process.stdin.flush()
        assert self.process.stdout.readline() == "imported\n"

    def errors(self):
        """Let it run to its end, and return its standard error."""
        return self.process.communicate("\n\n", timeout=300)[1]


@pytest.fixture
def flat_program(tmp_path, monkeypatch):
    archive = subprocess.run(["git", "archive", FLAT_PROGRAM], cwd=ROOT, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip("this checkout lacks the history with 1.5.0")
    monkeypatch.setattr(apply, "PROGRAM", str(tmp_path / "lib/backup.py"))
    monkeypatch.setattr(apply, "PACKAGE", str(tmp_path / "lib/meshwork_backup"))
    os.makedirs(apply.PACKAGE)
    subprocess.run(["tar", "-x", "-C", apply.PACKAGE], input=archive.stdout, check=True)
    Path(apply.PACKAGE, "__init__.py").write_text("# Managed by meshwork.swarm\n")
    Path(apply.PROGRAM).write_text(FLAT_LAUNCHER)


def install():
    for path, text in apply.program_files().items():
        Host().write(WriteFile(path, text))


def clean_up():
    program_copy.remove_old_copies(Host(), apply.PACKAGE, apply.program_files(), apply.PROGRAM)


def flat_files():
    return {path.name: path.read_text() for path in Path(apply.PACKAGE).glob("*.py")}


@pytest.mark.usefixtures("flat_program")
def test_an_update_changes_no_flat_file_and_then_removes_all_old_copies():
    before = flat_files()
    Host().write(WriteFile(f"{apply.PACKAGE}/_backups/moved/old.py", ""))
    install()
    assert flat_files() == before
    assert Path(apply.PROGRAM).read_text() == LAUNCHER
    clean_up()
    assert set(map(str, Path(apply.PROGRAM).parent.rglob("*.py"))) == set(apply.program_files())
    assert not Path(apply.PACKAGE, "_backups/moved").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("flat_program")
def test_a_timer_starts_after_each_file_of_the_installation(tmp_path):
    for path, text in apply.program_files().items():
        Host().write(WriteFile(path, text))
        assert "has no settings" in Timer(tmp_path, "make").errors(), path


@pytest.mark.usefixtures("flat_program")
def test_backups_that_began_before_the_installation_save_their_snapshots(tmp_path, tmp_path_factory, monkeypatch):
    node = BackupNode(tmp_path, monkeypatch, restic_programs()[0], tmp_path_factory.getbasetemp() / "empty-repository")
    node.install(keep={"last": 3})
    (node.data / "rows").write_text("rows")
    starting = Timer(tmp_path, "make")
    running = Timer(tmp_path, "make")
    running.load()
    install()
    errors = []

    def load_during_the_wait(has_ended, *_options):
        assert not has_ended()
        errors.append(starting.errors())

    monkeypatch.setattr(program_copy, "look_until", load_during_the_wait)
    clean_up()
    assert errors == [""]
    assert running.errors() == ""
    assert Timer(tmp_path, "finish").errors() == ""
    assert Timer(tmp_path, "make").errors() == ""
    assert len(node.snapshots()) == 3
    assert node.backup.status().error == ""
