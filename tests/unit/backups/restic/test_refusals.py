# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A wrong key, a missing bucket, and what the units and the copies of a task need to work later."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import apply_programs, apply_state
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_container import security_options
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Failed
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.schedules import apply
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system import program_copy
from fakes.backup_node import parsed

UNKNOWN_ID = "The Access Key Id you provided does not exist in our records"
# what restic 0.18 and 0.14 do
REPEATS = 'echo "Stat(<config/>) returned error, retrying after 1.1s: Stat: {}." >&2; exec sleep 600'
ENDS = 'echo "Fatal: unable to open config file: Stat: {}." >&2; exit 1'


@pytest.fixture
def restic(tmp_path, monkeypatch):
    """Install a restic whose `cat` runs a script. Returns the file that its `init` creates."""

    def install(script):
        (tmp_path / "restic").write_text(f'#!/bin/sh\n[ "$1" = init ] && exec touch {tmp_path}/created\n{script}\n')
        (tmp_path / "restic").chmod(0o755)
        return tmp_path / "created"

    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    monkeypatch.setattr(apply_programs, "POLL_SECONDS", 0.02)
    monkeypatch.setattr(apply_state, "STATE", str(tmp_path))
    return install


@pytest.mark.parametrize("script", [REPEATS, ENDS])
@pytest.mark.parametrize("answer", [UNKNOWN_ID, "The request signature we calculated does not match the signature you provided"])
def test_a_wrong_key_is_reported_once_at_its_first_answer(restic, script, answer):
    created = restic(script.format(answer))
    with pytest.raises(Failed) as raised:
        apply.open_repository(parsed()[0].settings)
    assert str(raised.value) == f"this host cannot open the repository: {answer}. Check the credentials in env"
    assert not created.exists()


@pytest.mark.parametrize("script", [REPEATS, ENDS])
def test_a_missing_bucket_is_created_unless_the_entry_only_restores(restic, script):
    created = restic(script.format("The specified bucket does not exist"))
    with pytest.raises(Failed, match="Create the bucket"):
        apply.open_repository(parsed(restore_only=True)[0].settings)
    assert not created.exists()
    apply.open_repository(parsed()[0].settings)
    assert created.exists()


def test_a_repeated_error_is_shown_once():
    errors = "".join(f"Stat(<config/>) returned error, retrying after {seconds}s: connection refused\n" for seconds in range(6))
    assert apply_programs.last_lines(errors) == "Stat(<config/>) failed: connection refused"


@pytest.mark.parametrize(("label", "added"), [("system_u:system_r:container_t:s0:c12,c345", ["label=level:s0:c12,c345"]), ("", [])])
def test_the_copy_of_a_task_has_its_level_of_selinux(label, added):
    task = {"ProcessLabel": label, "HostConfig": {"SecurityOpt": ["no-new-privileges"]}}
    assert security_options(task) == ["no-new-privileges", *added]


def test_the_units_name_python_without_its_version(tmp_path, monkeypatch):
    (tmp_path / "python3").symlink_to(tmp_path / "python3.12")
    monkeypatch.setattr(program_copy, "DEFAULT_PYTHON", str(tmp_path / "python3"))
    monkeypatch.setattr(program_copy.sys, "executable", str(tmp_path / "python3.12"))
    work = apply.BackupsWork(type("Module", (), {"params": {"backups": []}}))
    units = [file.text for file in work._outdated_files(parsed()[0].settings) if file.path.endswith(".service")]
    assert f'ExecStart="{tmp_path}/python3" ' in units[0]
